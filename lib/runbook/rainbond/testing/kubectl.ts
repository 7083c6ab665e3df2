import { execFile, execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { FakeApi } from '@/lib/kubernetes/testing/fake-api';

/** Tests that need a real kubectl are skipped if it is missing. */
export const hasKubectl = (() => {
  try {
    execFileSync('kubectl', ['version', '--client'], { stdio: 'ignore' });
    return true;
  } catch {
    return false;
  }
})();

/** A fake API server that a real kubectl can read, for testing output templates. */
export async function apiForKubectl(): Promise<FakeApi> {
  const api = await FakeApi.open();
  const resource = (name: string, kind: string, namespaced = true) => ({
    name,
    kind,
    namespaced,
    verbs: ['get', 'list'],
  });
  const group = (groupVersion: string, resources: object[]) => ({ kind: 'APIResourceList', groupVersion, resources });
  const own = { groupVersion: 'rainbond.io/v1alpha1', version: 'v1alpha1' };
  const groups = [
    { name: 'rainbond.io', versions: [own] },
    { name: 'storage.k8s.io', versions: [{ groupVersion: 'storage.k8s.io/v1', version: 'v1' }] },
    { name: 'longhorn.io', versions: [{ groupVersion: 'longhorn.io/v1beta2', version: 'v1beta2' }] },
    { name: 'apps', versions: [{ groupVersion: 'apps/v1', version: 'v1' }] },
  ];
  return api
    .answer('/api', { kind: 'APIVersions', versions: ['v1'] })
    .answer('/apis', { kind: 'APIGroupList', groups })
    .answer(
      '/apis/storage.k8s.io/v1',
      group('storage.k8s.io/v1', [
        resource('storageclasses', 'StorageClass', false),
        resource('volumeattachments', 'VolumeAttachment', false),
      ]),
    )
    .answer(
      '/apis/longhorn.io/v1beta2',
      group(
        'longhorn.io/v1beta2',
        ['Node', 'Replica', 'Volume', 'Setting', 'Orphan', 'EngineImage', 'InstanceManager'].map((kind) =>
          resource(`${kind.toLowerCase()}s`, kind),
        ),
      ),
    )
    .answer(
      '/apis/apps/v1',
      group('apps/v1', [resource('deployments', 'Deployment'), resource('daemonsets', 'DaemonSet')]),
    )
    .answer(
      '/api/v1',
      group('v1', [
        resource('pods', 'Pod'),
        resource('nodes', 'Node', false),
        resource('persistentvolumes', 'PersistentVolume', false),
        resource('secrets', 'Secret'),
        resource('services', 'Service'),
        resource('configmaps', 'ConfigMap'),
        resource('events', 'Event'),
        resource('persistentvolumeclaims', 'PersistentVolumeClaim'),
      ]),
    )
    .answer(
      `/apis/${own.groupVersion}`,
      group(own.groupVersion, [
        resource('rbdcomponents', 'RbdComponent'),
        resource('rainbondclusters', 'RainbondCluster'),
      ]),
    );
}

/** Runs bash with kubectl configured for this API server. */
export function runWithKubectl(api: FakeApi, script: string): Promise<{ code: number; out: string }> {
  const folder = mkdtempSync(path.join(tmpdir(), 'slipway-kubectl-'));
  const kubeconfig = path.join(folder, 'kubeconfig');
  writeFileSync(kubeconfig, api.kubeconfig());
  const kubectl = `kubectl() { command kubectl --cache-dir ${folder}/cache "$@"; }`;
  return new Promise((resolve) => {
    execFile(
      'bash',
      ['-c', `set -Eeuo pipefail\n${kubectl}\n${script}`],
      { env: { ...process.env, KUBECONFIG: kubeconfig } },
      (error, stdout, stderr) => {
        rmSync(folder, { recursive: true, force: true });
        resolve({ code: error ? Number(error.code ?? -1) : 0, out: stdout + stderr });
      },
    );
  });
}
