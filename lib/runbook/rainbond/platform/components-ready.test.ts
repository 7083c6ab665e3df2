import type { V1Pod } from '@kubernetes/client-node';
import { describe, expect, test } from 'vitest';
import { emptyRainbondObjects } from '@/lib/kubernetes/rainbond/objects';
import { rainbondState } from '@/lib/kubernetes/rainbond/rainbond-state';
import { registrySchema } from '@/lib/plan/schema';
import { unusedComponentsOf } from '../chart/values';
import { planWith, targetOf } from '../testing';
import { hasKubectl } from '../testing/kubectl';
import { component, componentStatus, ns, pod, rainbondApi } from '../testing/rainbond-api';
import { componentsReady } from './components-ready';

describe.skipIf(!hasKubectl)('components_ready', () => {
  const { run, relist, components } = rainbondApi();
  const podsOf = (...names: string[]) =>
    relist(
      `/api/v1${ns}/pods`,
      names.map((name) => pod(name, 'node-1')),
    );
  const ready = () => run(`${componentsReady(['rbd-api', 'rbd-mq'])}\ncomponents_ready`);

  test('succeeds when all replicas of all components are Ready', async () => {
    components(
      component('rbd-api', 2, componentStatus(2)),
      component('rbd-mq', undefined, componentStatus(1)),
      component('metrics', 1, componentStatus(1)),
    );
    podsOf('rbd-api-a', 'rbd-api-b', 'rbd-mq-0');
    expect(await ready()).toEqual({ code: 0, out: '' });
  });

  test('lists components that are missing, lack replicas or are not Ready', async () => {
    components(
      component('rbd-api', 2, { ...componentStatus(1), replicas: 2 }),
      component('minio', 1, componentStatus(1, 'False')),
      component('rbd-db', 1),
    );
    podsOf('rbd-api-a', 'minio-0');
    const { code, out } = await ready();
    expect(code).toBe(1);
    expect(out.trim()).toBe('not Ready: rbd-mq (not created yet) rbd-api (1 of 2) minio (1 of 1) rbd-db (0 of 1)');
  });

  test('ignores a stale Ready status when pods are not ready', async () => {
    components(
      component('rbd-api', 2, componentStatus(2)),
      component('rbd-mq', 1, componentStatus(1)),
      component('minio', 1, componentStatus(1)),
    );
    relist(`/api/v1${ns}/pods`, [
      pod('minio-0', 'node-1', 'False'),
      pod('rbd-api-a', 'node-1'),
      pod('rbd-api-b', 'node-2', 'False'),
    ]);
    const { code, out } = await ready();
    expect(code).toBe(1);
    expect(out.trim()).toBe('not Ready: rbd-api (1 of 2) rbd-mq (0 of 1) minio (0 of 1)');
  });

  test('uses the operator’s replica count rather than the chart’s', async () => {
    // rbd-chaos runs once per build node, so it has one pod although `replicas` is 3.
    components(
      component('rbd-api', 1, componentStatus(1)),
      component('rbd-mq', 1, componentStatus(1)),
      component('rbd-chaos', 3, { ...componentStatus(1), replicas: 1 }),
    );
    podsOf('rbd-api-a', 'rbd-mq-0', 'rbd-chaos-a');
    expect(await ready()).toEqual({ code: 0, out: '' });
  });

  test('does not wait for components that the plan disables', async () => {
    const never = {
      replicas: 0,
      conditions: [{ type: 'Ready', status: 'False', reason: 'PrerequisitesFailed' }],
    };
    components(
      component('rbd-api', 1, componentStatus(1)),
      component('rbd-mq', 1, componentStatus(1)),
      component('rbd-hub', 3, never),
    );
    podsOf('rbd-api-a', 'rbd-mq-0');
    const { out } = await ready();
    expect(out.trim()).toBe('not Ready: rbd-hub (0 of 3)');
    const registry = registrySchema.parse({ kind: 'external', address: 'registry.corp.example' });
    const idle = unusedComponentsOf(targetOf(planWith({ registry })));
    expect(await run(`${componentsReady(['rbd-api', 'rbd-mq'], idle)}\ncomponents_ready`)).toEqual({
      code: 0,
      out: '',
    });
  });

  test('a component is not ready during a rollout, even if its running pods are', async () => {
    components(component('rbd-api', 1, componentStatus(1)), component('rbd-mq', 1, componentStatus(1)));
    podsOf('rbd-api-a', 'rbd-mq-0');
    const deployment = (updatedReplicas: number) => ({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'rbd-api', namespace: 'rbd-system', generation: 2 },
      status: { observedGeneration: 2, replicas: 2, updatedReplicas },
    });
    relist(`/apis/apps/v1${ns}/deployments`, [deployment(1)]);
    expect(await ready()).toMatchObject({ code: 1, out: 'pods are being replaced: rbd-api\n' });
    relist(`/apis/apps/v1${ns}/deployments`, [deployment(2)]);
    expect(await ready()).toMatchObject({ code: 0 });
  });

  test('reports the same readiness as the cluster watch', async () => {
    const cases: [string, object[], object[]][] = [
      [
        'all well',
        [component('rbd-api', 2, componentStatus(2)), component('rbd-mq', 1, componentStatus(1))],
        ['rbd-api-a', 'rbd-api-b', 'rbd-mq-0'].map((name) => pod(name, 'node-1')),
      ],
      [
        'one pod short',
        [component('rbd-api', 2, { ...componentStatus(1), replicas: 2 }), component('rbd-mq', 1, componentStatus(1))],
        ['rbd-api-a', 'rbd-mq-0'].map((name) => pod(name, 'node-1')),
      ],
      [
        'a status of before',
        [component('rbd-api', 2, componentStatus(2)), component('rbd-mq', 1, componentStatus(1))],
        [pod('rbd-api-a', 'node-1'), pod('rbd-api-b', 'node-1', 'False'), pod('rbd-mq-0', 'node-1')],
      ],
      [
        'nothing of one',
        [component('rbd-api', 2, componentStatus(2)), component('rbd-mq', 1)],
        ['rbd-api-a', 'rbd-api-b'].map((name) => pod(name, 'node-1')),
      ],
      [
        'a pod that goes',
        [component('rbd-api', 2, componentStatus(2)), component('rbd-mq', 1, componentStatus(1))],
        [
          pod('rbd-api-a', 'node-1'),
          pod('rbd-api-b', 'node-1', 'True', { deletionTimestamp: '2026-11-01T00:00:00Z' }),
          pod('rbd-mq-0', 'node-1'),
        ],
      ],
    ];
    const cluster = { metadata: { name: 'rainbondcluster', namespace: 'rbd-system' } };
    // The watch maps pods to components by this operator label.
    const labelled = (object: V1Pod): V1Pod => ({
      ...object,
      spec: { ...object.spec, containers: [{ name: 'main', image: 'r/it:1' }] },
      metadata: { ...object.metadata, labels: { name: object.metadata?.name?.replace(/-[^-]+$/, '') ?? '' } },
    });
    for (const [name, all, pods] of cases) {
      components(...all);
      relist(`/api/v1${ns}/pods`, pods);
      const seen = rainbondState(
        { ...emptyRainbondObjects, cluster, components: all, pods: (pods as V1Pod[]).map(labelled) },
        Date.now(),
      );
      const watched = seen?.components
        .filter(({ name }) => name !== 'rainbond-operator')
        .every(({ ready, wanted }) => ready >= wanted);
      expect({ name, ready: (await ready()).code === 0 }).toEqual({ name, ready: watched });
    }
  });
});
