import { expect, test } from '@playwright/test';
import { newModuleSettings } from '@/lib/plan/new-choice';
import { scriptFile } from '@/lib/text/script-file';
import { type Application, loginOf, signIn } from './smoke/ready';
import { lab } from './testing/lab';
import { becomesHealthy, deleteReplica, longhorn, volumeOf, workers } from './testing/longhorn';
import { installMixedCluster, type MixedCluster, planMixedCluster, startMixedHosts } from './testing/mixed-cluster';
import { applicationVip } from './testing/rainbond';
import { slowPollOptions } from './testing/volume-writer';

/**
 * Tests Rainbond on real Longhorn. Two emulated workers run Longhorn and the pods that mount its volumes. Everything
 * else runs in containers (lab/overrides/mixed-cluster.yaml).
 */
test.describe.configure({ mode: 'serial', timeout: 120 * 60_000 });
test.skip(!process.env.LAB_LONGHORN, 'runs as a scenario: see e2e/scenarios.ts');

const word = `written-${Date.now()}`;
let cluster: MixedCluster;
let planId = '';
let shop: Application;
let volume = '';

test.beforeAll(async ({ browser }) => {
  test.setTimeout(15 * 60_000);
  cluster = await startMixedHosts(browser, 'longhorn', workers);
});
test.afterAll(() => lab.end(cluster?.running, cluster?.page));

test('one run installs and verifies Longhorn and Rainbond', async () => {
  const storage = Object.assign(newModuleSettings('storage', 'longhorn'), { replicas: 2 });
  planId = (await planMixedCluster(cluster, storage)).split('/').at(-1) ?? '';
  await installMixedCluster(cluster, 'longhorn');
});

test('Rainbond’s claims are on Longhorn, sized by the plan’s values or from the disks', async () => {
  const fields = '{.metadata.name} {.spec.storageClassName} {.status.accessModes[*]} {.status.capacity.storage}';
  const claims = await lab.kubectl(
    'node1',
    `-n rbd-system get pvc -o 'jsonpath={range .items[*]}${fields}{"\\n"}{end}'`,
  );
  expect(claims.trim().split('\n')).toEqual([
    'data-rbd-monitor-0 longhorn ReadWriteOnce 2Gi',
    'minio-data-minio-0 longhorn ReadWriteOnce 1Gi',
    'rbd-app-ui-data longhorn ReadWriteMany 2Gi',
    'rbd-hub longhorn ReadWriteMany 1Gi',
  ]);
});

test('an application writes to a volume that has a replica on each worker', async () => {
  const { facts, page, running } = cluster;
  const rainbond = await signIn(applicationVip(facts), await loginOf(page, running.url, planId));
  shop = await rainbond.deploy('shop', { timeoutMs: slowPollOptions.timeout });
  await expect(() => shop.write(word)).toPass(slowPollOptions);
  volume = await volumeOf(`-l service_alias=${shop.alias}`);
  await becomesHealthy(volume);
  for (const node of workers)
    expect(await lab.ssh(node, `ls /var/lib/longhorn/replicas/${volume}-*`)).toContain('volume-head-');
});

test('the trim job reaches Longhorn’s API and trims that volume', async () => {
  await longhorn('create job trim-now --from=cronjob/slipway-trim');
  await longhorn('wait --for=condition=Complete job/trim-now --timeout=10m');
  expect(await longhorn('logs job/trim-now')).toMatch(new RegExp(`Finished recurring filesystem trim.*${volume}`));
});

test('the pre-drain health check fails until a lost replica is rebuilt', async () => {
  const functions = scriptFile('lib/modules/storage/longhorn/operations.sh', { node: 'node2' });
  const gate = () => lab.ssh('node1', `export KUBECONFIG=/etc/kubernetes/admin.conf\n${functions}\nstorage_is_whole`);
  await deleteReplica(volume, 'node3');
  await expect(gate()).rejects.toThrow(`volume ${volume} has 1 of 2 replicas`);
  await expect(gate).toPass(slowPollOptions);
});

test('the application keeps its data after moving to the other worker', async () => {
  const pods = `pods -l service_alias=${shop.alias}`;
  const host = () => lab.kubectl('node1', `get ${pods} -o 'jsonpath={.items[*].spec.nodeName}'`);
  const first = await host();
  await lab.kubectl('node1', `cordon ${first}`);
  await lab.kubectl('node1', `delete ${pods} --grace-period=1`);
  await expect.poll(host, slowPollOptions).toBe(workers.find((node) => node !== first));
  await lab.kubectl('node1', `uncordon ${first}`);
  await expect.poll(() => shop.read().catch(String), slowPollOptions).toBe(word);
});
