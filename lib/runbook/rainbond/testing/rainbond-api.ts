import { afterAll, beforeAll, beforeEach } from 'vitest';
import type { FakeApi } from '@/lib/kubernetes/testing/fake-api';
import { apiForKubectl, runWithKubectl } from './kubectl';

export const ns = '/namespaces/rbd-system';

export const component = (name: string, replicas: number | undefined, status?: object) => ({
  apiVersion: 'rainbond.io/v1alpha1',
  kind: 'RbdComponent',
  metadata: { name, namespace: 'rbd-system' },
  spec: replicas === undefined ? {} : { replicas },
  ...(status ? { status } : {}),
});

export const componentStatus = (readyReplicas: number, Ready = 'True') => ({
  replicas: readyReplicas,
  readyReplicas,
  conditions: [
    { type: 'PodReady', status: 'True' },
    { type: 'Ready', status: Ready },
  ],
});

export const pod = (name: string, nodeName: string, Ready = 'True', metadata = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'rbd-system', ...metadata },
  spec: { nodeName },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: Ready }] },
});

/** Starts a fake API server for the enclosing suite, and removes its objects before each test. */
export function rainbondApi() {
  let api: FakeApi;
  beforeAll(async () => {
    api = await apiForKubectl();
  });
  afterAll(() => api.close());
  beforeEach(() => {
    api.unlistAll();
    api.relist(`/apis/apps/v1${ns}/deployments`, []);
  });
  return {
    run: (script: string) => runWithKubectl(api, script),
    relist: (path: string, objects: object[]) => api.relist(path, objects),
    components: (...objects: object[]) => api.relist(`/apis/rainbond.io/v1alpha1${ns}/rbdcomponents`, objects),
  };
}
