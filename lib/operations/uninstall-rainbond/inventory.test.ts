import { afterEach, beforeEach, expect, it } from 'vitest';
import { fillCluster } from '@/lib/cluster/testing';
import { ApiClient } from '@/lib/kubernetes/api-client';
import { FakeApi } from '@/lib/kubernetes/testing/fake-api';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import { createdCrdLabel } from '@/lib/runbook/rainbond/chart/crds';
import { inventoryOf } from './inventory';

let api: FakeApi;
let client: ApiClient;
beforeEach(async () => {
  api = await FakeApi.open();
  client = await ApiClient.open({ kubeconfig: api.kubeconfig() });
});
afterEach(async () => {
  await client.close();
  api.close();
});

it('lists only resources that belong to Rainbond', async () => {
  fillCluster(
    api,
    samplePlan((plan) => withRainbond(plan)),
  );
  const hooks = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations';
  const hook = (name: string, namespace: string) => ({
    metadata: { name },
    webhooks: [{ clientConfig: { service: { namespace } } }],
  });
  api.list(hooks, hook('rainbond', 'rbd-system'), hook('cert-manager', 'cert-manager'));
  const role = (name: string, release: string) => ({
    metadata: {
      name,
      annotations: { 'meta.helm.sh/release-name': release, 'meta.helm.sh/release-namespace': 'rbd-system' },
    },
  });
  api.list('/apis/rbac.authorization.k8s.io/v1/clusterroles', role('operator', 'rainbond'), role('other', 'other'));
  const Corefile = '# slipway begin\n# slipway: *.apps.example -> 10.0.0.1\n# slipway end\n';
  api.answer('/api/v1/namespaces/kube-system/configmaps/coredns', { data: { Corefile } });
  api.list('/api/v1/namespaces/rbd-system/persistentvolumeclaims', {
    metadata: { name: 'sized', namespace: 'rbd-system' },
    spec: { resources: { requests: { storage: '10Gi' } } },
  });
  const crds = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
  api.show(crds, { metadata: { name: 'apisixtlses.apisix.apache.org', labels: { [createdCrdLabel]: 'true' } } });
  api.show(crds, { metadata: { name: 'apisixroutes.apisix.apache.org' } });
  api.show(crds, {
    metadata: { name: 'servicemonitors.monitoring.coreos.com', labels: { [createdCrdLabel]: 'true' } },
  });
  const classes = '/apis/storage.k8s.io/v1/storageclasses';
  const localPath = { provisioner: 'rancher.io/local-path' };
  api.show(classes, { metadata: { name: 'local-path', labels: { accessModes: 'rwo' } }, ...localPath });
  api.show(classes, { metadata: { name: 'local-path-of-k3s' }, ...localPath });
  api.list('/apis/apiregistration.k8s.io/v1/apiservices', {
    metadata: { name: 'v1beta1.metrics.k8s.io' },
    spec: { service: { namespace: 'rbd-system' } },
  });
  const found = await inventoryOf(client);
  expect(found).toMatchObject({
    namespace: true,
    crds: ['apisixtlses.apisix.apache.org', 'rainbondclusters.rainbond.io', 'rbdcomponents.rainbond.io'],
    keptCrds: ['apisixroutes.apisix.apache.org', 'servicemonitors.monitoring.coreos.com'],
    webhooks: ['rainbond', 'v1beta1.metrics.k8s.io'],
    storageClasses: ['local-path'],
    clusterRoles: ['operator'],
    dns: ['*.apps.example'],
  });
  expect(found.claims.map(({ name, bytes }) => ({ name, bytes }))).toEqual([
    { name: 'rbd-app-ui-data', bytes: null },
    { name: 'rbd-monitor', bytes: null },
    { name: 'sized', bytes: 10 * 2 ** 30 },
  ]);
});

it('returns an empty inventory if Rainbond is not installed', async () => {
  fillCluster(api, samplePlan());
  expect(await inventoryOf(client)).toMatchObject({ namespace: false, release: '', crds: [], claims: [], marks: [] });
});

it('throws on a forbidden request instead of returning an empty list', async () => {
  fillCluster(api, samplePlan());
  api.answer('/api/v1/persistentvolumes', { status: 403, message: 'persistentvolumes is forbidden' });
  await expect(inventoryOf(client)).rejects.toMatchObject({
    code: 'forbidden',
    message: expect.stringContaining('/api/v1/persistentvolumes'),
  });
});
