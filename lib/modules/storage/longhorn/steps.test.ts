import { execFileSync } from 'node:child_process';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { storageSchema } from '@/lib/plan/schema';
import { compile } from '@/lib/runbook/compile';
import { CompileError } from '@/lib/runbook/compile-error';
import { apiForKubectl, hasKubectl, runWithKubectl } from '@/lib/runbook/rainbond/testing/kubectl';
import { render } from '@/lib/runbook/render';
import { goldenBundle, goldenInput, goldenRunbook } from '@/lib/runbook/testing';
import { scriptFile } from '@/lib/text/script-file';
import { classManifest, settingsManifest } from './manifests';
import { longhornRelease, releaseOf } from './release';

const { images } = releaseOf({});

const golden = 'rainbond-three-hosts';
const functions = scriptFile('lib/modules/storage/longhorn/longhorn.sh');

/** Reference data from github.com/longhorn/longhorn at v1.12.1, which the generated manifests must match. */
const upstream = {
  release: '1.12.1',
  /**
   * The settings that Slipway uses from chart/templates/default-setting.yaml, with the formats from longhorn-manager's
   * `types` package.
   */
  settings: {
    'priority-class': /^longhorn-critical$/,
    'disable-revision-counter': /^\{"v1":"true"\}$/,
    'storage-over-provisioning-percentage': /^\d+$/,
    'storage-minimal-available-percentage': /^\d\d?$/,
    'offline-replica-rebuilding': /^(true|false)$/,
    'rwx-volume-fast-failover': /^(true|false)$/,
    'node-down-pod-deletion-policy':
      /^(do-nothing|delete-(statefulset|deployment|both-statefulset-and-deployment)-pod)$/,
    'upgrade-checker': /^(true|false)$/,
    'allow-collecting-longhorn-usage-metrics': /^(true|false)$/,
  } as Record<string, RegExp>,
  /** Source: the longhorn-storageclass ConfigMap in deploy/longhorn.yaml. */
  storageClass: {
    kind: 'StorageClass',
    apiVersion: 'storage.k8s.io/v1',
    provisioner: 'driver.longhorn.io',
    allowVolumeExpansion: true,
    reclaimPolicy: 'Delete',
    volumeBindingMode: 'Immediate',
    parameters: {
      numberOfReplicas: '3',
      staleReplicaTimeout: '30',
      fromBackup: '',
      fsType: 'ext4',
      dataLocality: 'disabled',
      unmapMarkSnapChainRemoved: 'ignored',
      disableRevisionCounter: 'true',
      dataEngine: 'v1',
      backupTargetName: 'default',
    },
  },
  /** Source: deploy/longhorn-images.txt. */
  images: `longhornio/backing-image-manager:v1.12.1
longhornio/longhorn-engine:v1.12.1
longhornio/longhorn-instance-manager:v1.12.1
longhornio/longhorn-manager:v1.12.1
longhornio/longhorn-share-manager:v1.12.1
longhornio/longhorn-ui:v1.12.1
longhornio/longhorn-cli:v1.12.1
longhornio/csi-attacher:v4.12.0
longhornio/csi-provisioner:v5.3.0
longhornio/csi-resizer:v2.2.1
longhornio/csi-snapshotter:v8.6.0
longhornio/csi-node-driver-registrar:v2.17.0
longhornio/livenessprobe:v2.19.0
longhornio/support-bundle-kit:v0.0.92`.split('\n'),
};

test('the reference data matches the installed release', () => {
  expect(longhornRelease).toBe(upstream.release);
});

test('uses only valid Longhorn settings and values', () => {
  const settings = parseAllDocuments(settingsManifest(1000))
    .map((document) => document.toJS())
    .at(-1);
  expect(settings.metadata).toEqual({ name: 'longhorn-default-setting', namespace: 'longhorn-system' });
  const found: Record<string, string> = parse(settings.data['default-setting.yaml']);
  expect(Object.keys(found).sort()).toEqual(Object.keys(upstream.settings).sort());
  for (const [name, value] of Object.entries(found)) expect(value, name).toMatch(upstream.settings[name] ?? /^$/);
});

test('uses the upstream StorageClass with the plan’s name and replica count, and keeps failed replicas for 30 days', () => {
  const parameters = { ...upstream.storageClass.parameters, staleReplicaTimeout: '43200' };
  expect(parse(classManifest('longhorn', 3))).toEqual({
    ...upstream.storageClass,
    parameters,
    metadata: { name: 'longhorn' },
  });
  expect(parse(classManifest('fast', 2))).toMatchObject({
    metadata: { name: 'fast' },
    parameters: { numberOfReplicas: '2' },
  });
});

test('nodes get all release images except the CLI and the support bundle kit', () => {
  const called = /longhorn-cli|support-bundle-kit/;
  const wanted = upstream.images.filter((name) => !called.test(name)).map((name) => `docker.io/${name}`);
  expect([...images].sort()).toEqual(wanted.sort());
});

test('applies the upstream manifest except for the two replaced ConfigMaps', () => {
  const object = (kind: string, name: string) => `# Source: longhorn/templates/x.yaml
apiVersion: v1
kind: ${kind}
metadata:
  name: ${name}
  namespace: longhorn-system
`;
  const names = ['longhorn-default-resource', 'longhorn-default-setting', 'longhorn-storageclass', 'longhorn-manager'];
  const manifest = `---\n${names.map((name) => object('ConfigMap', name)).join('---\n')}`;
  const out = execFileSync('bash', ['-c', `${functions}\nwithout_replaced`], { input: manifest, encoding: 'utf8' });
  const left = parseAllDocuments(out).flatMap((document) => document.toJS()?.metadata.name ?? []);
  expect(left).toEqual(['longhorn-default-resource', 'longhorn-manager']);
});

test('Rainbond installs after the storage test and uses the class for shared claims', () => {
  const { steps } = goldenRunbook(golden);
  const of = (action: string) => steps.find((step) => step.action === action);
  expect(of('nfs-proof')?.needs).toEqual(['longhorn/node-1']);
  expect(of('longhorn')?.needs).toEqual(expect.arrayContaining(['longhorn-host/node-1', 'longhorn-host/node-3']));
  expect(of('rainbond-claims')?.needs).toContain('nfs-proof/node-1');
  expect(of('storage-test-cleanup')?.needs).toEqual(['nfs-proof/node-1']);
  expect(steps.flatMap(({ needs }) => needs)).not.toContain('storage-test-cleanup/node-1');
  const claims = of('rainbond-claims')?.files[0]?.content ?? '';
  expect(claims.match(/accessModes: \[ReadWriteMany\]\n {2}storageClassName: "longhorn"/g)).toHaveLength(3);
});

test('rejects a bundle without the Longhorn manifest and an unsafe class name', () => {
  const { plan, facts } = goldenInput(golden);
  const bundle = goldenBundle();
  const without = { ...bundle, files: bundle.files.filter(({ path }) => !path.startsWith('longhorn/')) };
  expect(() => compile(plan, facts, without)).toThrow(CompileError);
  const storage = storageSchema.parse({ kind: 'longhorn', storageClass: "x'; reboot" });
  expect(() => compile({ ...plan, storage }, facts, bundle)).toThrow(CompileError);
});

describe.skipIf(!hasKubectl)('Longhorn readiness', () => {
  let api: Awaited<ReturnType<typeof apiForKubectl>>;
  beforeAll(async () => {
    api = await apiForKubectl();
  });
  afterAll(() => api.close());
  beforeEach(() => api.unlistAll());

  const daemons = (ready: number, driver: number | null) =>
    api.relist(
      '/apis/apps/v1/namespaces/longhorn-system/daemonsets',
      Object.entries({ 'longhorn-manager': ready, 'longhorn-csi-plugin': driver }).flatMap(([name, numberReady]) =>
        numberReady === null
          ? []
          : [
              {
                apiVersion: 'apps/v1',
                kind: 'DaemonSet',
                metadata: { name, namespace: 'longhorn-system' },
                status: { numberReady, updatedNumberScheduled: 3, desiredNumberScheduled: 3 },
              },
            ],
      ),
    );
  /** @param messages each host's disk condition message, or '' if the disk is schedulable */
  const disks = (...messages: string[]) =>
    api.relist(
      '/apis/longhorn.io/v1beta2/namespaces/longhorn-system/nodes',
      messages.map((message, at) => ({
        apiVersion: 'longhorn.io/v1beta2',
        kind: 'Node',
        metadata: { name: `node-${at + 1}`, namespace: 'longhorn-system' },
        status: {
          diskStatus: {
            'default-disk-1': {
              conditions: [
                { type: 'Ready', status: 'True', message: '' },
                { type: 'Schedulable', status: message ? 'False' : 'True', message },
              ],
            },
          },
        },
      })),
    );
  const ask = () => runWithKubectl(api, `${functions}\nlonghorn_runs`);

  test('succeeds when the manager and driver run on every node and a disk is schedulable', async () => {
    daemons(3, 3);
    disks('', 'too full', '');
    expect(await ask()).toEqual({ code: 0, out: '' });
  });

  test('reports which component is not ready', async () => {
    daemons(2, null);
    expect((await ask()).out).toContain('longhorn-manager is ready on 2 of 3 nodes');
    daemons(3, null);
    expect((await ask()).out).toContain('longhorn-csi-plugin is ready on 0 of 0 nodes');
    daemons(3, 3);
    disks('too full', 'too full');
    expect(await ask()).toMatchObject({
      code: 1,
      out: expect.stringContaining('no Longhorn disk is schedulable: False too full'),
    });
  });

  describe('a replaced disk', () => {
    const metadata = (name: string) => ({ name, namespace: 'longhorn-system' });
    const list = (kind: string, objects: { metadata: ReturnType<typeof metadata> }[]) =>
      api.relist(
        `/apis/longhorn.io/v1beta2/namespaces/longhorn-system/${kind.toLowerCase()}s`,
        objects.map((each) => ({ apiVersion: 'longhorn.io/v1beta2', kind, ...each })),
      );
    const node = (name: string, disk: object, reason = '', path = '/var/lib/longhorn/') => ({
      metadata: metadata(name),
      spec: { disks: { old: { path, storageReserved: 30 } } },
      status: {
        conditions: [{ type: 'Ready', reason }],
        diskStatus: {
          old: {
            diskUUID: `${name}-uuid`,
            conditions: [
              { type: 'Ready', ...disk },
              { type: 'Schedulable', status: 'True' },
            ],
          },
        },
      },
    });
    const changed = { status: 'False', reason: 'DiskFilesystemChanged', message: 'another UUID' };
    const copy = (on: string, failedAt = '') => ({
      metadata: metadata(`copy-${on}`),
      spec: { volumeName: 'data', diskID: `${on}-uuid`, healthyAt: 'then', failedAt },
    });
    /** The fake API server is read-only, so changes are printed instead. */
    const take = () =>
      runWithKubectl(
        api,
        `eval "real_$(declare -f kubectl)"
kubectl() { case $3 in patch | delete) echo "\${*:3}" | tr -d '\\n' >&2; echo >&2 ;; *) real_kubectl "$@" ;; esac; }
${functions}
${scriptFile('lib/modules/storage/longhorn/new-disks.sh', { folder: '/var/lib/longhorn' })}
take_new_disks`,
      );

    test('a replaced disk fails the readiness check unless its host has left the cluster', async () => {
      daemons(3, 3);
      list('Node', [node('a', { status: 'True' }), node('b', changed)]);
      expect(await ask()).toEqual({ code: 1, out: 'b old False DiskFilesystemChanged another UUID\n' });
      list('Node', [node('a', { status: 'True' }), node('b', changed, 'KubernetesNodeGone')]);
      expect(await ask()).toEqual({ code: 0, out: '' });
    });

    test('registers the new disk and deletes only the old disk’s replicas', async () => {
      list('Node', [node('a', { status: 'True' }), node('b', changed), node('c', changed, '', '/mnt/theirs')]);
      list('Replica', [copy('a'), copy('b', 'now'), copy('c', 'now')]);
      const { code, out } = await take();
      expect(code).toBe(0);
      expect(out.trim().split('\n')).toEqual([
        expect.stringMatching(/^patch nodes.longhorn.io b .*"allowScheduling": false/),
        'delete replicas.longhorn.io copy-b --wait=false',
        expect.stringMatching(
          /^patch nodes.longhorn.io b .*"old": null, +"after-b": \{"path": "\/var\/lib\/longhorn\/".* 30\}/,
        ),
      ]);
    });

    test('does not register the new disk if the old disk had a volume’s last replica', async () => {
      list('Node', [node('a', { status: 'True' }), node('b', changed)]);
      list('Replica', [copy('a', 'before'), copy('b', 'now')]);
      const { code, out } = await take();
      expect(code).toBe(1);
      expect(out).toMatch(/^The disk on b has changed, and no other host has a healthy replica of volume data\..*\n$/);
    });
  });

  test.each([
    ['v1.13.0', true],
    ['v1.12.10@sha256:0a', true],
    ['v1.12.1-hotfix-1', true],
    ['v1.9.2', false],
    ['master-head', false],
  ])('does not overwrite a running Longhorn %s (install continues: %s)', async (tag, continues) => {
    api.relist(
      '/apis/apps/v1/namespaces/longhorn-system/daemonsets',
      ['longhorn-manager', 'longhorn-csi-plugin'].map((name) => ({
        apiVersion: 'apps/v1',
        kind: 'DaemonSet',
        metadata: { name, namespace: 'longhorn-system' },
        spec: { template: { spec: { containers: [{ image: `hub.test:5000/${name}:${tag}` }] } } },
        status: { numberReady: 3, updatedNumberScheduled: 3, desiredNumberScheduled: 3 },
      })),
    );
    disks('');
    api.relist('/apis/longhorn.io/v1beta2/namespaces/longhorn-system/volumes', []);
    const step = goldenRunbook(golden).steps.find(({ action }) => action === 'longhorn');
    const { act = '' } = step ? render(step, { secrets: {}, outputs: {} }) : {};
    const { code, out } = await runWithKubectl(
      api,
      `eval "real_$(declare -f kubectl)"
kubectl() { case " $* " in *' get '*) real_kubectl "$@" ;; *) echo "$*" >&2 ;; esac; }
${act.replace(/^export PATH.*\n/, '')}`,
    );
    expect(code === 0, out).toBe(continues);
    expect(out).toContain(continues ? 'left unchanged' : 'never upgrades');
    expect(out).not.toMatch(/longhorn-settings|-f -|daemonset/);
  });

  test('does not modify another provisioner’s StorageClass', async () => {
    api.relist('/apis/storage.k8s.io/v1/storageclasses', [
      {
        apiVersion: 'storage.k8s.io/v1',
        kind: 'StorageClass',
        metadata: { name: 'longhorn' },
        provisioner: 'rancher.io/local-path',
      },
    ]);
    const step = goldenRunbook(golden).steps.find(({ action }) => action === 'longhorn');
    const { act = '' } = step ? render(step, { secrets: {}, outputs: {} }) : {};
    const { code, out } = await runWithKubectl(api, act.replace(/^export PATH.*\n/, ''));
    expect(code).toBe(1);
    expect(out).toContain('StorageClass longhorn uses a different provisioner: rancher.io/local-path (expected ');
  });
});
