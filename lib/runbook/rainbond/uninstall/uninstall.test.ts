import { execFile, execFileSync } from 'node:child_process';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { ApiClient } from '@/lib/kubernetes/api-client';
import { inventoryOf } from '@/lib/operations/uninstall-rainbond/inventory';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import { scriptFile } from '@/lib/text/script-file';
import { createdCrdLabel } from '../chart/crds';
import { hasKubectl } from '../testing/kubectl';
import { compileUninstall } from './uninstall';
import { registryHostsEntryFilter } from './uninstall-hosts';

const plan = samplePlan((each) => withRainbond(each));
const runner = { host: 'node-1', kubeconfig: 'admin.conf' as const, zstd: false };
const target = { plan, runner, hostNames: [] };

describe('the uninstall runbook', () => {
  it('lists resources first, stops the operator before deleting them, and verifies at the end', () => {
    const { kind, steps } = compileUninstall({ ...target, hostFiles: [] });
    expect(kind).toBe('uninstall-rainbond');
    expect(steps.map(({ action }) => action)).toEqual([
      'uninstall-look',
      'back-up-etcd',
      'uninstall-operator',
      'uninstall-release',
      'uninstall-namespace',
      'uninstall-marks',
      'uninstall-verify',
    ]);
    const own = steps.filter(({ precedes }) => !precedes);
    for (const [index, step] of own.entries()) if (index > 0) expect(step.needs).toContain(own[index - 1]?.id);
  });

  it('deletes host files only on request and verifies their removal', () => {
    const without = compileUninstall({ ...target, hostFiles: [] });
    expect(JSON.stringify(without)).not.toContain('/opt/rainbond');
    expect(without.hosts.map(({ name }) => name)).toEqual(['node-1']);
    const hosts = ['node-1', 'node-3'];
    const { steps } = compileUninstall({ ...target, hostFiles: hosts });
    const files = steps.filter(({ action }) => action === 'uninstall-host-files');
    expect(files.map(({ host }) => host)).toEqual(hosts);
    expect(steps.at(-1)?.needs).toEqual(expect.arrayContaining(files.map(({ id }) => id)));
  });

  it('removes goodrain.me from /etc/hosts after the operator has stopped', () => {
    const { steps } = compileUninstall({ ...target, hostNames: ['node-1', 'node-2'], hostFiles: [] });
    const names = steps.filter(({ action }) => action === 'uninstall-host-names');
    expect(names.map(({ host, needs }) => [host, needs])).toEqual([
      ['node-1', ['uninstall-namespace/node-1']],
      ['node-2', ['uninstall-namespace/node-1']],
    ]);
    expect(steps.at(-1)?.needs).toEqual(expect.arrayContaining(names.map(({ id }) => id)));
  });

  it('leaves external services, images and Kubernetes intact', () => {
    const acts = compileUninstall({ ...target, hostFiles: ['node-1'] }).steps.map(({ act }) => act);
    const text = acts.join('\n');
    expect(text).not.toMatch(/DROP |mysql|ctr |crictl|kubeadm|delete (node|storageclass|pv|persistentvolumes )/i);
  });
});

it('removes only the registry’s names from /etc/hosts, in the formats of both Rainbond series', () => {
  const clean = (input: string) => execFileSync('awk', [registryHostsEntryFilter], { input, encoding: 'utf8' });
  const others = '127.0.0.1 localhost\n# goodrain.me\n\n10.0.0.9 registry.goodrain.me.example\n# End of Section\n';
  expect(clean(`${others}10.0.0.11 goodrain.me\n10.0.0.12 goodrain.me\n`)).toBe(others);
  const section =
    '# Mirror repository and IP mapping\n10.0.0.11 goodrain.me\n10.0.0.11 region.goodrain.me\n# End of Section\n';
  expect(clean(`${others}${section}`)).toBe(others);
  expect(clean('10.0.0.11 node-1 goodrain.me hub # ours\n')).toBe('10.0.0.11 node-1 hub # ours\n');
});

/** A minimal API server from which a real kubectl can read the objects. */
describe.runIf(hasKubectl)('resource discovery', () => {
  const lists = new Map<string, object[]>();
  const kinds: Record<string, [string, string, boolean][]> = {
    '/api/v1': [
      ['namespaces', 'Namespace', false],
      ['nodes', 'Node', false],
      ['configmaps', 'ConfigMap', true],
      ['pods', 'Pod', true],
    ],
    '/apis/apiextensions.k8s.io/v1': [['customresourcedefinitions', 'CustomResourceDefinition', false]],
    '/apis/rbac.authorization.k8s.io/v1': [
      ['clusterroles', 'ClusterRole', false],
      ['clusterrolebindings', 'ClusterRoleBinding', false],
    ],
    '/apis/apiregistration.k8s.io/v1': [['apiservices', 'APIService', false]],
    '/apis/storage.k8s.io/v1': [['storageclasses', 'StorageClass', false]],
    '/apis/scheduling.k8s.io/v1': [['priorityclasses', 'PriorityClass', false]],
    '/apis/admissionregistration.k8s.io/v1': [
      ['validatingwebhookconfigurations', 'ValidatingWebhookConfiguration', false],
      ['mutatingwebhookconfigurations', 'MutatingWebhookConfiguration', false],
    ],
  };
  const groupVersion = (path: string) => path.replace(/^\/apis?\//, '');
  let server: Server;
  beforeAll(async () => {
    server = createServer((request, response) => {
      const { pathname } = new URL(request.url ?? '/', 'http://x');
      const answer = answerTo(pathname);
      response.writeHead(answer ? 200 : 404, { 'content-type': 'application/json' });
      const missing = { kind: 'Status', apiVersion: 'v1', status: 'Failure', reason: 'NotFound', code: 404 };
      response.end(JSON.stringify(answer ?? missing));
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  });
  afterAll(() => {
    server.closeAllConnections();
    server.close();
  });
  beforeEach(() => lists.clear());

  function answerTo(path: string): object | undefined {
    if (path === '/api') return { kind: 'APIVersions', versions: ['v1'] };
    if (path === '/apis') {
      const groups = Object.keys(kinds).filter((each) => each.startsWith('/apis/'));
      const version = (each: string) => ({ groupVersion: groupVersion(each), version: 'v1' });
      return {
        kind: 'APIGroupList',
        groups: groups.map((each) => ({ name: each.split('/')[2], versions: [version(each)] })),
      };
    }
    const resources = kinds[path];
    if (resources) {
      const verbs = ['get', 'list'];
      return {
        kind: 'APIResourceList',
        groupVersion: groupVersion(path),
        resources: resources.map(([name, kind, namespaced]) => ({ name, kind, namespaced, verbs })),
      };
    }
    const [folder = '', name = ''] = [path.slice(0, path.lastIndexOf('/')), path.slice(path.lastIndexOf('/') + 1)];
    const one = lists.get(folder)?.find((each) => (each as { metadata: { name: string } }).metadata.name === name);
    if (one) return one;
    const known = Object.entries(kinds).some(([base, list]) => list.some(([plural]) => path === `${base}/${plural}`));
    return known ? { kind: 'List', apiVersion: 'v1', metadata: {}, items: lists.get(path) ?? [] } : undefined;
  }

  const run = (script: string) =>
    new Promise<{ code: number; out: string }>((resolve) => {
      const { port } = server.address() as AddressInfo;
      const kubectl = `kubectl() { command kubectl --server http://127.0.0.1:${port} --cache-dir "$(mktemp -d)" "$@"; }`;
      execFile(
        'bash',
        ['-c', `set -Eeuo pipefail\n${kubectl}\n${script}`],
        { env: { ...process.env, KUBECONFIG: '/dev/null' } },
        (error, stdout, stderr) => resolve({ code: error ? Number(error.code ?? -1) : 0, out: stdout + stderr }),
      );
    });
  const object = (path: string, apiVersion: string, kind: string, name: string, rest: object = {}) => {
    const made = { apiVersion, kind, metadata: { name, ...('metadata' in rest ? (rest.metadata as object) : {}) } };
    lists.set(path, [...(lists.get(path) ?? []), { ...rest, ...made }]);
  };
  const released = (release: string) => ({
    metadata: {
      annotations: { 'meta.helm.sh/release-name': release, 'meta.helm.sh/release-namespace': 'rbd-system' },
    },
  });

  /**
   * Converts script output (`kind/name`, `annotate node key`, `# slipway: name -> address`) to the name shown on the
   * page.
   */
  const nameIn = (line: string) =>
    line
      .replace(/^[a-z0-9.]+\//, '')
      .replace(/^(annotate|label) /, '')
      .replace(/^# slipway: (\S+) .*/, '$1');
  const namesIn = (out: string) => out.trim().split('\n').map(nameIn).sort();
  /** The resources that the page lists for the same cluster. */
  async function announced(): Promise<string[]> {
    const api = {
      list: async (path: string) => lists.get(path) ?? [],
      find: async (path: string) => answerTo(path) ?? null,
    } as unknown as ApiClient;
    const { namespace, crds, webhooks, clusterRoles, storageClasses, marks, dns } = await inventoryOf(api);
    const objects = [...crds, ...webhooks, ...clusterRoles, ...storageClasses];
    return [...(namespace ? ['rbd-system'] : []), ...objects, ...marks, ...dns].sort();
  }

  it('finds only Rainbond’s resources and matches the preview page', {
    timeout: 60_000,
  }, async () => {
    object('/api/v1/namespaces', 'v1', 'Namespace', 'rbd-system');
    const crds = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
    for (const name of ['rbdcomponents.rainbond.io', 'notrainbond.io', 'apisixroutes.apisix.apache.org'])
      object(crds, 'apiextensions.k8s.io/v1', 'CustomResourceDefinition', name);
    const made = { metadata: { labels: { [createdCrdLabel]: 'true' } } };
    for (const name of ['apisixtlses.apisix.apache.org', 'servicemonitors.monitoring.coreos.com'])
      object(crds, 'apiextensions.k8s.io/v1', 'CustomResourceDefinition', name, made);
    const classes = '/apis/storage.k8s.io/v1/storageclasses';
    const localPath = { provisioner: 'rancher.io/local-path' };
    const ofOperator = { ...localPath, metadata: { labels: { accessModes: 'rwo' } } };
    object(classes, 'storage.k8s.io/v1', 'StorageClass', 'local-path', ofOperator);
    object(classes, 'storage.k8s.io/v1', 'StorageClass', 'local-path-of-k3s', localPath);
    object(classes, 'storage.k8s.io/v1', 'StorageClass', 'shared', { provisioner: 'rainbond.io/provisioner-sssc' });
    const services = '/apis/apiregistration.k8s.io/v1/apiservices';
    const leads = (namespace: string) => ({ spec: { service: { name: 'metrics-server', namespace } } });
    object(services, 'apiregistration.k8s.io/v1', 'APIService', 'v1beta1.metrics.k8s.io', leads('rbd-system'));
    object(services, 'apiregistration.k8s.io/v1', 'APIService', 'v1beta1.custom.k8s.io', leads('kube-system'));
    object(services, 'apiregistration.k8s.io/v1', 'APIService', 'v1.apps', { spec: {} });
    const rbac = '/apis/rbac.authorization.k8s.io/v1';
    object(`${rbac}/clusterroles`, 'rbac.authorization.k8s.io/v1', 'ClusterRole', 'operator', released('rainbond'));
    object(`${rbac}/clusterroles`, 'rbac.authorization.k8s.io/v1', 'ClusterRole', 'other', released('other'));
    object(`${rbac}/clusterroles`, 'rbac.authorization.k8s.io/v1', 'ClusterRole', 'bare');
    object(
      `${rbac}/clusterrolebindings`,
      'rbac.authorization.k8s.io/v1',
      'ClusterRoleBinding',
      'local-path-provisioner-bind',
      {
        subjects: [{ kind: 'ServiceAccount', name: 'a', namespace: 'rbd-system' }],
      },
    );
    const hooks = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations';
    const hook = (namespace: string) => ({ webhooks: [{ name: 'h', clientConfig: { service: { namespace } } }] });
    const kind = 'ValidatingWebhookConfiguration';
    object(hooks, 'admissionregistration.k8s.io/v1', kind, 'ours', hook('rbd-system'));
    object(hooks, 'admissionregistration.k8s.io/v1', kind, 'theirs', hook('cert-manager'));
    object('/api/v1/nodes', 'v1', 'Node', 'node-1', {
      metadata: { annotations: { 'rainbond.io/gateway-node': 'true', note: 'rainbond.io/x' }, labels: { a: 'b' } },
    });
    const Corefile = '.:53 {\n}\n# slipway begin: x\n# slipway: *.apps.example -> 10.0.0.1\n# slipway end\n';
    object('/api/v1/namespaces/kube-system/configmaps', 'v1', 'ConfigMap', 'coredns', { data: { Corefile } });

    const { code, out } = await run(`${scriptFile('lib/runbook/rainbond/uninstall/find-objects.sh')}\nfound_all`);
    expect(out.trim().split('\n')).toEqual([
      'namespace/rbd-system',
      'customresourcedefinition.apiextensions.k8s.io/rbdcomponents.rainbond.io',
      'customresourcedefinition.apiextensions.k8s.io/apisixtlses.apisix.apache.org',
      'clusterrole/operator',
      'storageclass/local-path',
      'storageclass/shared',
      'clusterrole/local-path-provisioner-role',
      'clusterrolebinding/local-path-provisioner-bind',
      'validatingwebhookconfiguration/ours',
      'apiservice/v1beta1.metrics.k8s.io',
      'annotate node-1 rainbond.io/gateway-node',
      '# slipway: *.apps.example -> 10.0.0.1',
    ]);
    expect(code).toBe(0);
    expect(await announced()).toEqual(namesIn(out));

    // Another APISIX was installed later, so its CRDs must not be deleted.
    object('/api/v1/pods', 'v1', 'Pod', 'apisix', {
      metadata: { namespace: 'ingress' },
      spec: { containers: [{ name: 'a', image: 'apache/apisix-ingress-controller:1.8.3' }] },
    });
    const later = await run(`${scriptFile('lib/runbook/rainbond/uninstall/find-objects.sh')}\nfound_all`);
    expect(later.out).not.toContain('apisix.apache.org');
    expect(await announced()).toEqual(namesIn(later.out));
  });

  it('distinguishes a cluster without Rainbond from an unreachable API', {
    timeout: 60_000,
  }, async () => {
    object('/api/v1/nodes', 'v1', 'Node', 'node-1');
    expect(await run(`${scriptFile('lib/runbook/rainbond/uninstall/find-objects.sh')}\nfound_all`)).toEqual({
      code: 0,
      out: '',
    });
    const deaf = (script: string) =>
      run(
        `kubectl() { echo refused >&2; return 1; }\n${script.replace(/^export .*\n/, '').replace('wait_for 60', 'wait_for 0')}`,
      );
    for (const { action, observe, verify, precedes } of compileUninstall({ ...target, hostFiles: [] }).steps) {
      if (precedes) continue;
      if (action !== 'uninstall-verify') expect((await deaf(observe)).code, `observe of ${action}`).toBe(3);
      expect((await deaf(verify)).code, `verify of ${action}`).not.toBe(0);
    }
  });
});
