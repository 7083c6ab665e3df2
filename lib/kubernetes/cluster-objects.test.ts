import type { V1Node, V1PersistentVolumeClaim, V1Pod } from '@kubernetes/client-node';
import { describe, expect, it } from 'vitest';
import { ClusterObjects } from './cluster-objects';
import { podRequests, quantityToNumber } from './pod-requests';

const node = (change: Partial<V1Node['spec']> = {}): V1Node => ({
  metadata: { name: 'n1' },
  spec: change,
  status: { allocatable: { cpu: '3500m', memory: '8Gi' }, conditions: [{ type: 'Ready', status: 'True' }] },
});
const pod = (name: string, change: Partial<V1Pod['spec']> = {}, phase = 'Running'): V1Pod => ({
  metadata: { name, namespace: 'a' },
  spec: {
    nodeName: 'n1',
    containers: [{ name: 'c', resources: { requests: { cpu: '250m', memory: '64Mi' } } }],
    ...change,
  },
  status: { phase, conditions: [{ type: 'Ready', status: 'True' }] },
});

it.each([
  ['100m', 0.1],
  ['2', 2],
  ['1Gi', 2 ** 30],
  ['500M', 5e8],
  ['1e3', 1000],
  ['1500000n', 0.0015],
  ['lots', 0],
  [undefined, 0],
])('parses the quantity %s as %d', (text, expected) => {
  expect(quantityToNumber(text)).toBeCloseTo(expected);
});

it('pod requests are the larger of the container total and the init container requests', () => {
  const ask = (cpu: string) => ({ resources: { requests: { cpu } } });
  const containers = [
    { name: 'a', ...ask('200m') },
    { name: 'b', ...ask('300m') },
  ];
  expect(podRequests(pod('p', { containers })).cpu).toBeCloseTo(0.5);
  expect(podRequests(pod('p', { containers, initContainers: [{ name: 'i', ...ask('2') }] })).cpu).toBe(2);
  const sidecar = { name: 's', restartPolicy: 'Always', ...ask('1') };
  expect(podRequests(pod('p', { containers, initContainers: [sidecar] })).cpu).toBeCloseTo(1.5);
  expect(podRequests(pod('p', { containers, overhead: { cpu: '100m' } })).cpu).toBeCloseTo(0.6);
});

describe('ClusterObjects', () => {
  it('sums pod requests per node, excluding finished and deleted pods', () => {
    const objects = new ClusterObjects();
    objects.node(node());
    for (const name of ['p1', 'p2', 'p3']) objects.pod(pod(name));
    objects.pod(pod('job', {}, 'Succeeded'));
    objects.podGone(pod('p3'));
    expect(objects.reading().nodes).toMatchObject([
      { name: 'n1', ready: 'ready', cpu: { asked: 0.5, of: 3.5 }, memory: { asked: 2 ** 27, of: 2 ** 33 }, pods: 2 },
    ]);
  });

  it('cordons and taints make a node unschedulable, except the unreachable taint', () => {
    const schedulable = (spec: Partial<V1Node['spec']>) => {
      const objects = new ClusterObjects();
      objects.node(node(spec));
      return objects.reading().nodes[0]?.schedulable;
    };
    expect(schedulable({})).toBe(true);
    expect(schedulable({ unschedulable: true })).toBe(false);
    expect(schedulable({ taints: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }] })).toBe(
      false,
    );
    expect(schedulable({ taints: [{ key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' }] })).toBe(true);
  });

  it('marks an unbound claim as needed only when a pod uses it', () => {
    const objects = new ClusterObjects();
    const claim = (name: string): V1PersistentVolumeClaim => ({
      metadata: { name, namespace: 'a' },
      spec: { storageClassName: 'x' },
      status: { phase: 'Pending' },
    });
    objects.claim(claim('wanted'));
    objects.claim(claim('idle'));
    objects.pod(pod('p', { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'wanted' } }] }, 'Pending'));
    expect(objects.reading().claims.map(({ name, wanted }) => [name, wanted])).toEqual([
      ['wanted', true],
      ['idle', false],
    ]);
  });
});

it('lists the StatefulSet pods that are stuck on an unreachable node', () => {
  const objects = new ClusterObjects();
  const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db', uid: '1', controller: true }];
  const specs = {
    movable: {},
    tolerating: { tolerations: [{ operator: 'Exists' }] },
    local: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
  };
  for (const [name, spec] of Object.entries(specs))
    objects.pod({ ...pod(name, spec), metadata: { namespace: 'a', name, ownerReferences } });
  objects.pod(pod('web'));
  objects.claim({ metadata: { namespace: 'a', name: 'data' }, spec: { storageClassName: 'local-path' } });
  objects.node(node());
  expect(objects.reading().nodes[0]?.stuckPods).toBeUndefined();
  objects.node({ ...node(), status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } });
  expect(objects.reading().nodes[0]?.stuckPods).toEqual(['a/movable']);
});

it.each([
  [true, ['a/nfs', 'a/staying']],
  [false, ['a/longhorn', 'a/nfs', 'a/staying']],
])('if Longhorn deletes evicted pods (%s), the stuck pods are %j', (freesPods, stuck) => {
  const objects = new ClusterObjects(freesPods);
  const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db', uid: '1', controller: true }];
  objects.storageClass({ metadata: { name: 'fast' }, provisioner: 'driver.longhorn.io' });
  for (const [name, storageClassName] of Object.entries({ longhorn: 'fast', staying: 'fast', nfs: 'nfs' })) {
    const volumes = [{ name, persistentVolumeClaim: { claimName: name } }];
    const tolerations = name === 'staying' ? [{ key: 'node.kubernetes.io/unreachable', operator: 'Exists' }] : [];
    objects.pod({ ...pod(name, { volumes, tolerations }), metadata: { namespace: 'a', name, ownerReferences } });
    objects.claim({ metadata: { namespace: 'a', name }, spec: { storageClassName } });
  }
  objects.node({ ...node(), status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } });
  expect(objects.reading().nodes[0]?.stuckPods).toEqual(stuck);
});

it.each([
  ['a backup’s pod', { 'slipway.io/volume-pod': 'true' }, 0],
  ['another platform pod', {}, 1],
])('%s with labels %o counts as %i waiting for storage', (_title, labels, waiting) => {
  const cluster = new ClusterObjects();
  const metadata = { namespace: 'slipway-storage', name: 'clone' };
  cluster.claim({ metadata, status: { phase: 'Pending' } });
  cluster.pod({
    metadata: { ...metadata, labels },
    spec: { containers: [], volumes: [{ name: 'v0', persistentVolumeClaim: { claimName: 'clone' } }] },
  });
  const { claims, withClaims } = cluster.reading();
  expect([claims.filter(({ wanted }) => wanted).length, withClaims.of]).toEqual([waiting, waiting]);
});
