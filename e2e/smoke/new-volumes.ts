import type { V1Pod } from '@kubernetes/client-node';
import { expect } from '@playwright/test';
import { prepareContainer } from '@/lib/runbook/rainbond/volumes/prepare-volumes';
import { quote } from '@/lib/text/quote';
import { lab } from '../testing/lab';

const claim = (name: string, more = {}) => ({ name, persistentVolumeClaim: { claimName: name, ...more } });
const mount = (name: string, more = {}) => ({ name, mountPath: `/${name}`, ...more });
const container = (name: string, more = {}) => ({ name, image: 'test', volumeMounts: [mount('a')], ...more });
const resources = { requests: { cpu: '1', memory: '1Gi' }, limits: { cpu: '1', memory: '1Gi' } };
const unprivileged = {
  runAsNonRoot: true,
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'] },
  seccompProfile: { type: 'RuntimeDefault' },
};

/** Tests the installed admission policy with dry runs of pods like those that Helm charts create. */
export async function expectVolumePreparation(node = 'node1'): Promise<void> {
  const namespace = 'volume-policy-test';
  const create = async (object: object, flags = '') =>
    JSON.parse(await lab.kubectl(node, `create -o json ${flags} -f - <<< ${quote(JSON.stringify(object))}`));
  const admitted = async (spec: object, labels = {}) => {
    const whole = { volumes: [claim('a')], containers: [container('main')], ...spec };
    const pod: V1Pod = await create(
      { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'test', namespace, labels }, spec: whole },
      '--dry-run=server --validate=false',
    );
    return pod.spec?.initContainers ?? [];
  };
  const labels = { 'app.kubernetes.io/managed-by': 'rainbond' };
  await create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace, labels } });
  try {
    // Pods need the namespace's ServiceAccount, which appears a moment later.
    await expect(async () => expect(await admitted({})).toMatchObject([{ args: ['/volumes/a:0'] }])).toPass({
      timeout: 30_000,
    });
    const several = await admitted({
      securityContext: { runAsUser: 26, runAsNonRoot: true },
      volumes: [claim('a'), claim('b'), claim('c'), claim('locked', { readOnly: true }), claim('raw'), { name: 'tmp' }],
      initContainers: [container('own', { volumeMounts: [mount('c')] })],
      containers: [
        container('main', { resources, volumeDevices: [{ name: 'raw', devicePath: '/dev/raw' }] }),
        container('second', {
          securityContext: { runAsUser: 999 },
          volumeMounts: ['b', 'locked', 'tmp'].map((name) => mount(name)),
        }),
      ],
    });
    expect(several).toMatchObject([
      {
        name: prepareContainer,
        resources,
        args: ['/volumes/a:26', '/volumes/b:999', '/volumes/c:26'],
        securityContext: { runAsUser: 0, runAsNonRoot: false },
      },
      { name: 'own' },
    ]);
    expect(await admitted({ initContainers: [container(prepareContainer)] })).toHaveLength(1);
    expect(
      await admitted({ containers: [container('main', { volumeMounts: [mount('a', { readOnly: true })] })] }),
    ).toEqual([]);
    expect(await admitted({}, { 'slipway.io/volume-pod': 'true' })).toEqual([]);
    expect(await admitted({}, { 'slipway.io/local-volumes': 'true' })).toEqual([]);
    await lab.kubectl(node, `label namespace ${namespace} pod-security.kubernetes.io/enforce=restricted`);
    expect(await admitted({ containers: [container('main', { securityContext: unprivileged })] })).toMatchObject([
      { securityContext: unprivileged },
    ]);
  } finally {
    await lab.kubectl(node, `delete namespace ${namespace} --wait=false`);
  }
}
