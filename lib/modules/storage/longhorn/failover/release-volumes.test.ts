import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { apiForKubectl, hasKubectl, runWithKubectl } from '@/lib/runbook/rainbond/testing/kubectl';
import { scriptFile } from '@/lib/text/script-file';

const longhorn = 'driver.longhorn.io';
const claims = {
  data: { driver: longhorn, mode: 'ReadWriteOnce' },
  wal: { driver: longhorn, mode: 'ReadWriteOncePod' },
  shared: { driver: longhorn, mode: 'ReadWriteMany' },
  foreign: { driver: 'rbd.csi.ceph.com', mode: 'ReadWriteOnce' },
};
type Claim = keyof typeof claims;
type Pod = { claims: Claim[]; owner?: string; evicted?: boolean; inline?: object };
type Replica = { nodeID: string; volumeName?: string; healthyAt?: string; failedAt?: string };
type Cluster = {
  replicas?: Replica[];
  pods: Pod[];
  mounted?: Claim[];
  attached?: Claim[];
  attachedTo?: string;
  ready?: string;
};
const replicasPath = '/apis/longhorn.io/v1beta2/namespaces/longhorn-system/replicas';
const earlier = '2026-01-01T00:00:00Z';
const inUse = (claim: Claim) => `kubernetes.io/csi/${claims[claim].driver}^handle-${claim}`;

describe.skipIf(!hasKubectl)('releasing the volumes of an unreachable node', () => {
  let api: Awaited<ReturnType<typeof apiForKubectl>>;
  beforeAll(async () => {
    api = await apiForKubectl();
  });
  afterAll(() => api.close());

  async function release(cluster: Cluster) {
    const { pods, mounted, attached = [], attachedTo = 'lost', ready = 'Unknown', replicas = [] } = cluster;
    const node = {
      ...{ apiVersion: 'v1', kind: 'Node', metadata: { name: 'lost' } },
      status: {
        conditions: [{ type: 'Ready', status: ready }],
        volumesInUse: (mounted ?? [...new Set(pods.flatMap((pod) => pod.claims))]).map(inUse),
      },
    };
    const podObjects = pods.map(({ claims, owner = 'StatefulSet', evicted = true, inline }, index) => ({
      ...{ apiVersion: 'v1', kind: 'Pod' },
      metadata: {
        ...{ name: `db-${index}`, namespace: 'shop', uid: `uid-${index}` },
        ownerReferences: [{ kind: owner, controller: true }],
        ...(evicted && { deletionGracePeriodSeconds: 30 }),
      },
      spec: {
        volumes: [...claims.map((claimName) => ({ persistentVolumeClaim: { claimName } })), inline ?? { emptyDir: {} }],
      },
    }));
    const volumes = Object.entries(claims).map(([name, { driver, mode }]) => ({
      ...{ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: `pv-${name}` } },
      spec: {
        accessModes: [mode],
        csi: { driver, volumeHandle: `handle-${name}` },
        claimRef: { namespace: 'shop', name },
      },
    }));
    const attachments = attached.map((name) => ({
      ...{ apiVersion: 'storage.k8s.io/v1', kind: 'VolumeAttachment', metadata: { name } },
      spec: { nodeName: attachedTo, source: { persistentVolumeName: `pv-${name}` } },
    }));
    const others = Object.entries({ other: 'True', down: 'Unknown' }).map(([name, status]) => ({
      ...{ apiVersion: 'v1', kind: 'Node', metadata: { name } },
      status: { conditions: [{ type: 'Ready', status }] },
    }));
    const replicaObjects = replicas.map((spec, index) => ({
      ...{ apiVersion: 'longhorn.io/v1beta2', kind: 'Replica' },
      metadata: { name: `r-${index}`, namespace: 'longhorn-system' },
      spec: { volumeName: 'handle-data', healthyAt: earlier, failedAt: '', ...spec },
    }));
    api.relist(replicasPath, replicaObjects);
    api.relist('/api/v1/nodes', [node, ...others]).answer('/api/v1/nodes/lost/status', node);
    api.relist('/api/v1/pods', podObjects).relist('/api/v1/namespaces/shop/pods', podObjects);
    api.relist('/api/v1/persistentvolumes', volumes).relist('/apis/storage.k8s.io/v1/volumeattachments', attachments);
    api.asked.length = 0;
    const script = scriptFile('lib/modules/storage/longhorn/failover/release-volumes.sh');
    const { code, out } = await runWithKubectl(api, `${script}\npause=\nrelease_volumes lost\necho "pause=$pause"`);
    const changes = api.asked
      .filter(({ method }) => method !== 'GET')
      .map(({ method, path, body }) => [method, path, body]);
    return { code, changes, pause: /pause=(\d*)/.exec(out)?.[1] };
  }
  const podPath = '/api/v1/namespaces/shop/pods/db-0';
  const deletion = ['DELETE', podPath, { gracePeriodSeconds: 0, preconditions: { uid: 'uid-0' } }];
  const leavingMounted = (...left: Claim[]) => [
    'PATCH',
    '/api/v1/nodes/lost/status',
    { metadata: { resourceVersion: expect.stringMatching(/^\d+$/) }, status: { volumesInUse: left.map(inUse) } },
  ];

  test.each(['StatefulSet', 'ReplicaSet'])('deletes the evicted pod of a %s after the detach', async (owner) => {
    const result = await release({ pods: [{ claims: ['data', 'wal'], owner }], mounted: ['data', 'foreign', 'wal'] });
    expect(result).toMatchObject({ code: 0, changes: [deletion, leavingMounted('foreign')], pause: '' });
  });

  test('only reminds Longhorn while one of the volumes is attached', async () => {
    expect(await release({ pods: [{ claims: ['data', 'wal'] }], attached: ['wal'] })).toMatchObject({
      changes: [['PATCH', podPath, { metadata: { uid: 'uid-0' } }]],
      pause: '1',
    });
  });

  test('releases a volume whose pod Longhorn has deleted, even if it is attached to another node', async () => {
    const { changes } = await release({ pods: [], mounted: ['shared'], attached: ['shared'], attachedTo: 'other' });
    expect(changes).toMatchObject([leavingMounted()]);
  });

  test.each([
    ['DaemonSet', ''],
    ['ReplicaSet', '5'],
  ])('with only the shared volume of a %s left, sets the pause to "%s"', async (owner, pause) => {
    const result = await release({ pods: [{ claims: ['shared'], owner, evicted: false }], attached: ['shared'] });
    expect(result).toEqual({ code: 0, changes: [], pause });
  });

  test('keeps a volume that a tolerating pod also uses', async () => {
    const { changes } = await release({ pods: [{ claims: ['data'] }, { claims: ['data'], evicted: false }] });
    expect(changes).toMatchObject([deletion]);
  });

  test.each<[string, Cluster]>([
    ['the node has returned', { pods: [{ claims: ['data'] }], ready: 'True' }],
    ['the kubelet reports NotReady', { pods: [{ claims: ['data'] }], ready: 'False' }],
    ['the pod is not evicted', { pods: [{ claims: ['data'], evicted: false }] }],
    ['an operator owns the pod', { pods: [{ claims: ['data'], owner: 'Cluster' }] }],
    ['the pod has no claim', { pods: [{ claims: [] }] }],
    ['the pod also has a shared volume', { pods: [{ claims: ['data', 'shared'] }] }],
    ['the pod also has other storage', { pods: [{ claims: ['data', 'foreign'] }] }],
    ['the pod also mounts NFS directly', { pods: [{ claims: ['data'], inline: { nfs: { server: 'nas' } } }] }],
  ])('changes nothing if %s', async (_, cluster) => {
    expect(await release(cluster)).toMatchObject({ code: 0, changes: [] });
  });

  describe('the replica that a disconnected engine may have written to', () => {
    const [local, remote] = [{ nodeID: 'lost' }, { nodeID: 'other' }];
    const replicas = [local, remote];
    const of = (claim: Claim) => replicas.map((replica) => ({ ...replica, volumeName: `handle-${claim}` }));
    const time = expect.stringMatching(/^[\d-]{10}T[\d:]{8}Z$/);
    const failing = [
      'PATCH',
      `${replicasPath}/r-0`,
      { metadata: { resourceVersion: expect.stringMatching(/^\d+$/) }, spec: { failedAt: time, lastFailedAt: time } },
    ];

    test('is marked as failed before the volume is released', async () => {
      const result = await release({ pods: [{ claims: ['data'] }], replicas: [...replicas, ...of('wal')] });
      expect(result).toMatchObject({ code: 0, changes: [deletion, failing, leavingMounted()] });
    });

    test('is marked as failed while its pod keeps the grace period', async () => {
      const result = await release({
        pods: [{ claims: ['data', 'shared'] }],
        replicas: [...replicas, ...of('shared')],
      });
      expect(result).toMatchObject({ code: 0, changes: [failing] });
    });

    test.each<[string, Partial<Cluster>]>([
      ['the volume is still attached', { attached: ['data'] }],
      ['it has already failed', { replicas: [{ ...local, failedAt: earlier }, remote] }],
      [
        'no other replica is usable',
        { replicas: [local, { ...remote, failedAt: earlier }, { ...remote, healthyAt: '' }, { nodeID: 'down' }] },
      ],
    ])('is left alone if %s', async (_, cluster) => {
      const result = await release({ pods: [{ claims: ['data'], evicted: false }], replicas, ...cluster });
      expect(result).toMatchObject({ code: 0, changes: [] });
    });

    test("keeps the volume in use if it can't be marked", async () => {
      api.answer(`${replicasPath}/r-0`, { status: 500, message: 'failed calling webhook' });
      const { code, changes } = await release({ pods: [], mounted: ['data'], replicas });
      api.unanswer(`${replicasPath}/r-0`);
      expect(code).toBe(1);
      expect(changes.map(([, path]) => path)).not.toContain('/api/v1/nodes/lost/status');
    });
  });

  test("changes nothing if the attachments can't be read", async () => {
    const path = '/apis/storage.k8s.io/v1/volumeattachments';
    api.answer(path, { status: 500, message: 'etcdserver: leader changed' });
    const result = await release({ pods: [{ claims: ['data'] }] });
    api.unanswer(path);
    expect(result).toMatchObject({ code: 1, changes: [] });
  });
});
