import { expect, test } from '@playwright/test';
import { scriptFile } from '@/lib/text/script-file';
import { templateCluster } from './template/cluster';
import { waitUntilWhole } from './template/hosts';
import { moveVolumesTo, underWrites } from './template/workloads';
import { lab } from './testing/lab';
import { deleteReplica, longhorn, volumeOf } from './testing/longhorn';
import { livePods } from './testing/placement';
import { slowPollOptions } from './testing/volume-writer';

/** Tests routine storage work on the template cluster, without host failures. */
const cluster = templateCluster();
const sharedVolume = () => volumeOf(`-l ${cluster.apps.files.pods}`);

test('Rainbond’s claims are on Longhorn', { tag: '@claims' }, async () => {
  const fields = '{.metadata.name} {.spec.storageClassName} {.status.accessModes[*]}';
  const claims = await lab.kubectl(
    'node1',
    `-n rbd-system get pvc -o 'jsonpath={range .items[*]}${fields}{"\\n"}{end}'`,
  );
  expect(claims.trim().split('\n')).toEqual([
    'data-rbd-monitor-0 longhorn ReadWriteOnce',
    'minio-data-minio-0 longhorn ReadWriteOnce',
    'rbd-app-ui-data longhorn ReadWriteMany',
    'rbd-hub longhorn ReadWriteMany',
    'rbd-packages longhorn ReadWriteMany',
  ]);
});

test('the trim job reaches Longhorn’s API and trims a shared volume', { tag: '@trim' }, async () => {
  const volume = await sharedVolume();
  await longhorn('delete job trim-now --ignore-not-found');
  await longhorn('create job trim-now --from=cronjob/slipway-trim');
  await longhorn('wait --for=condition=Complete job/trim-now --timeout=10m');
  expect(await longhorn('logs job/trim-now')).toMatch(new RegExp(`Finished recurring filesystem trim.*${volume}`));
});

test('the pre-drain health check fails until a lost replica is rebuilt', { tag: '@gate' }, async () => {
  const volume = await sharedVolume();
  const functions = scriptFile('lib/modules/storage/longhorn/operations.sh', { node: 'node2' });
  const gate = () => lab.ssh('node1', `export KUBECONFIG=/etc/kubernetes/admin.conf\n${functions}\nstorage_is_whole`);
  await deleteReplica(volume, 'node3');
  await expect(gate()).rejects.toThrow(`volume ${volume} has 2 of 3 replicas`);
  await expect(gate).toPass(slowPollOptions);
});

test('the applications keep their data when their volumes move to another host', { tag: '@move' }, async () => {
  const [database] = await livePods('node1', cluster.apps.orders.database);
  await underWrites(cluster, () => moveVolumesTo(cluster, database?.host === 'node1' ? 'node2' : 'node1'));
  await waitUntilWhole(cluster.facts);
});
