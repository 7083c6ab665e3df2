import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { apiForKubectl, hasKubectl, runWithKubectl } from '@/lib/runbook/rainbond/testing/kubectl';
import { scriptFile } from '@/lib/text/script-file';
import { detached, failed, faulted, type Given, type Host, healthy, serveCluster } from './testing';

describe.skipIf(!hasKubectl)('operations on a host with Longhorn', { timeout: 120_000 }, () => {
  let api: Awaited<ReturnType<typeof apiForKubectl>>;
  beforeAll(async () => {
    api = await apiForKubectl();
  });
  afterAll(() => api.close());

  const run = (command: string) =>
    runWithKubectl(api, `${scriptFile('lib/modules/storage/longhorn/operations.sh', { node: 'n0' })}\n${command}`);

  const full = { ...failed, available: 23 };
  const offline = { ...detached, settings: { 'offline-replica-rebuilding': 'true' } };

  test.each<[string, Host[], Given]>([
    ['the recovered host’s replica has not been reused yet', [healthy, { ...failed, scheduled: 70 }], {}],
    ['a rebuild runs on a cluster with fewer hosts than replicas', [healthy, { replica: 'new', scheduled: 70 }], {}],
    ['another host has just enough room', [healthy, { scheduled: 60, available: 31 }], {}],
    ['a stopped application’s volume is rebuilt', [healthy, {}], offline],
  ])('a drain and an install wait while %s', async (_title, hosts, given) => {
    serveCluster(api, hosts, given);
    expect(await run('storage_is_whole || storage_is_settled')).toEqual({
      code: 1,
      out: 'volume data has 1 of 3 replicas\n'.repeat(2),
    });
  });

  test.each<[string, Host[], Given]>([
    ['2 of 3 replicas: free disk space on n2,', [healthy, healthy, full], {}],
    ['1 of 3 replicas: free disk space on n0,n2,', [full, healthy, { scheduled: 61 }], {}],
    ['0 of 3 replicas: free disk space', [{ ...failed, state: 'pressure' }], faulted],
    ['0 of 3 replicas: start any host', [{}, { ...failed, state: 'down' }], faulted],
    ['1 of 3 replicas: it is not rebuilt while unused', [healthy, {}], detached],
    ['2 of 3 replicas: start, uncordon or replace n2', [healthy, healthy, { ...healthy, state: 'down' }], offline],
    ['1 of 3 replicas: start, uncordon or replace n1,n2', [healthy, { state: 'cordoned' }, { state: 'new-disk' }], {}],
    [
      '1 of 3 replicas (claim shop/db)',
      [healthy, full],
      { status: { kubernetesStatus: { namespace: 'shop', pvcName: 'db' } } },
    ],
  ])('a drain waits, but an install can repair a volume with %s', async (text, hosts, given) => {
    serveCluster(api, hosts, given);
    expect(await run('storage_is_settled || exit 2\nstorage_is_whole')).toEqual({
      code: 1,
      out: expect.stringContaining(text),
    });
  });

  test.each<[string, Host[], Given]>([
    ['has all replicas', [healthy, healthy, healthy, {}], {}],
    ['has a replica on each remaining host', [healthy, healthy], {}],
    [
      'has a replica on each host with its tag',
      [{ ...healthy, tags: ['ssd'] }, {}],
      { spec: { nodeSelector: ['ssd'] } },
    ],
    ['lacks only the replica on the drained host’s full disk', [full, healthy, healthy], {}],
    ['was never attached', [{ replica: 'new' }, {}], { status: { ...detached.status, actualSize: 0 } }],
    ['is a backup’s clone', [failed, {}], { ...faulted, name: 'slipway-backup-1' }],
  ])('a drain does not wait for a volume that %s', async (_title, hosts, given) => {
    serveCluster(api, hosts, given);
    expect(await run('storage_is_whole')).toEqual({ code: 0, out: '' });
  });

  test.each([
    [30, [{ spec: { staleReplicaTimeout: 43_200 } }]],
    [600, []],
  ])('an install patches a volume with a stale replica timeout of %i by %j', async (staleReplicaTimeout, patches) => {
    serveCluster(api, [], { spec: { staleReplicaTimeout } });
    api.asked.length = 0;
    const functions = scriptFile('lib/modules/storage/longhorn/replica-timeout.sh', { stale_minutes: 43_200 });
    expect((await runWithKubectl(api, `${functions}\nhas_replica_timeouts || set_replica_timeouts`)).code).toBe(0);
    expect(api.asked.filter(({ method }) => method === 'PATCH').map(({ body }) => body)).toEqual(patches);
  });

  test.each<[string, Host[], number, RegExp]>([
    ['stays while a replica can move', [healthy, healthy, {}], 1, /^volume data still needs its replica on n0/],
    ['leaves when the others have no room', [healthy, healthy, { scheduled: 70 }], 0, /^$/],
    ['stays with the only healthy replica', [healthy, { scheduled: 70 }], 1, /^n0 has the only healthy replica/],
  ])('during removal, a Longhorn host %s', async (_title, hosts, code, said) => {
    serveCluster(api, hosts, { ...detached, spec: { numberOfReplicas: 2 } });
    expect(await run('storage_left_host')).toEqual({ code, out: expect.stringMatching(said) });
  });

  test('cancels a replica eviction that does not finish', async () => {
    serveCluster(api, [healthy, {}], { spec: { numberOfReplicas: 1 } });
    expect(
      await run('wait_for() { shift 2; "$@"; }\nset_eviction() { echo "evict=$1 schedule=$2"; }\nleave_host 1'),
    ).toEqual({
      code: 1,
      out: 'evict=true schedule=false\nvolume data has 0 of 1 replicas\nevict=false schedule=true\n',
    });
  });

  test('an install refuses to change the running Longhorn version', async () => {
    const manager = {
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { name: 'longhorn-manager', namespace: 'longhorn-system' },
      spec: { template: { spec: { containers: [{ image: 'mirror.example:5000/longhorn-manager:v1.12.1' }] } } },
    };
    api.relist('/apis/apps/v1/namespaces/longhorn-system/daemonsets', [manager]);
    const install = (release: string) =>
      runWithKubectl(api, `${scriptFile('lib/modules/storage/longhorn/release.sh', { release })}\nkeeps_release`);
    expect(await install('1.12.1')).toEqual({ code: 0, out: '' });
    expect(await install('1.14.0')).toEqual({ code: 1, out: expect.stringContaining('runs Longhorn v1.12.1') });
  });
});
