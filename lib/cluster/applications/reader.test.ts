import { randomUUID } from 'node:crypto';
import { expect, onTestFinished, test } from 'vitest';
import { ApiClient } from '@/lib/kubernetes/api-client';
import { FakeApi } from '@/lib/kubernetes/testing/fake-api';
import { watchObjects } from '@/lib/kubernetes/watch-objects';
import { samplePlan } from '@/lib/plan/samples';
import { fillCluster, paths } from '../testing';
import type { ConsoleNames } from './names';
import { ApplicationReader, runningReader } from './reader';
import { deploy, objectsOf } from './testing';

const plan = samplePlan();
const eventually = <T>(read: () => T) => expect.poll(read, { timeout: 60_000 });
const databaseDown = () => Promise.reject<ConsoleNames>(new Error('ERROR 2002'));

async function start({
  prepare = (_: FakeApi): unknown => null,
  fetchDisplayNames = databaseDown,
  planId = randomUUID(),
} = {}) {
  const fake = await FakeApi.open();
  fillCluster(fake, plan);
  deploy(fake, [{}]);
  prepare(fake);
  const api = await ApiClient.open({ kubeconfig: fake.kubeconfig() });
  const stopping = new AbortController();
  const { signal } = stopping;
  const reader = new ApplicationReader({
    planId,
    plan,
    fetchDisplayNames,
    signal,
    gatewayRetries: true,
    releasesVolumes: true,
    unanswering: () => [],
    changed: () => {},
  });
  const events = new Set<string>();
  const running = Promise.all([
    reader.run(api),
    watchObjects({
      api,
      signal,
      everyMs: 1,
      changed: () => events.add('changed'),
      away: () => events.add('away'),
      workloads: (reading) => reader.update(reading),
    }),
  ]);
  const stop = async () => {
    stopping.abort();
    await running;
    await api.close();
    fake.close();
  };
  onTestFinished(stop);
  const web = async () => (await reader.list(0)).components.find(({ name }) => name === 'web');
  return { fake, reader, planId, events, stop, web };
}

test('updates the application list and marks it as stale while the API is unreachable', async () => {
  const { fake, reader, web } = await start();
  expect((await web())?.state).toBe('running');
  await eventually(() => fake.watches(paths.pods)).toBe(1);
  deploy(fake, [{ crashing: true }]);
  await eventually(() => reader.summary()?.total).toBe(1);
  fake.close();
  await eventually(() => reader.summary()).toBeUndefined();
  expect(await reader.list(0)).toMatchObject({ live: false, at: expect.any(Number), namesMissing: true });
  expect((await web())?.state).toBe('down');
});

test('reads cluster health even without permission to list Deployments', async () => {
  const { reader, events } = await start({
    prepare: (fake) => fake.answer(paths.deployments, { status: 403, message: 'no' }),
  });
  expect(await reader.list(0)).toMatchObject({ live: false, at: null, components: [] });
  await eventually(() => [...events]).toEqual(['changed']);
});

test('reads every page of a paginated Kubernetes list', async () => {
  const prepare = (fake: FakeApi) =>
    fake.answer(paths.deployments, ({ query }) => {
      fake.unanswer(paths.deployments);
      return { items: objectsOf({ name: 'first' }).deployments, metadata: { continue: query.get('limit') } };
    });
  const { components } = await (await start({ prepare })).reader.list(0);
  expect(components.filter(({ kind }) => kind === 'Deployment').map(({ name }) => name)).toEqual(['first', 'web']);
});

test('a new application reader uses cached display names while the database is down', async () => {
  const first = await start({
    fetchDisplayNames: async () => ({ teams: new Map([['shop', '电商']]), components: new Map() }),
  });
  expect((await first.web())?.team).toBe('电商');
  await first.stop();
  expect(runningReader(first.planId)).toBeUndefined();
  const second = await start({ planId: first.planId });
  expect((await second.web())?.team).toBe('电商');
  expect(runningReader(first.planId)).toBe(second.reader);
});

test('finds URLs in gateway routes and Ingresses', async () => {
  const object = (spec: object) => ({ metadata: { namespace: 'shop', name: 'gr1' }, spec });
  const match = { hosts: ['a.example', 'b.safe.example', '*.example'], paths: ['/*'] };
  const http = { paths: [{ path: '/api(/|$)(.*)', backend: { service: { name: 'gr1' } } }] };
  const prepare = (fake: FakeApi) =>
    fake
      .list('/api/v1/services', object({ selector: { name: 'web' } }))
      .list('/apis/apisix.apache.org/v2/apisixtlses', object({ hosts: ['*.safe.example'] }))
      .list(
        '/apis/apisix.apache.org/v2/apisixroutes',
        object({ http: [{ match, backends: [{ serviceName: 'gr1' }] }] }),
      )
      .list('/apis/networking.k8s.io/v1/ingresses', object({ rules: [{ host: 'c.example', http }] }));
  const { web } = await start({ prepare });
  expect((await web())?.urls).toEqual(['http://a.example/', 'https://b.safe.example/', 'http://c.example/api']);
});

test('failed and rebuilding Longhorn replicas don’t count as copies', async () => {
  const states = [{ healthyAt: 'x', failedAt: 'y' }, { healthyAt: 'x' }, { healthyAt: '' }];
  const replicas = states.map((state, index) => ({ spec: { volumeName: 'v', nodeID: `node-${index + 1}`, ...state } }));
  const volume = { csi: { driver: 'driver.longhorn.io', volumeHandle: 'v' } };
  const { web } = await start({
    prepare: (fake) => deploy(fake.list('/apis/longhorn.io/v1beta2/replicas', ...replicas), [{ volume }]),
  });
  expect((await web())?.losses[0]).toMatchObject({ outcome: 'loses-data', hosts: ['node-2'] });
});
