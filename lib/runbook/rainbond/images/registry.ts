import { containerdHosts } from '@/lib/plan/sources/containerd-hosts';
import { certificatesPem } from '@/lib/text/pem';
import type { Step, StepFile } from '../../runbook';
import { file, step, stepId, verifyFilesScript } from '../../step';
import { registrySecret } from '../chart/values-common';
import { clusterStep } from '../cluster-step';
import { namespace } from '../names';
import type { RainbondTarget } from '../target';

export const pullSecretName = 'slipway-registry';

/** Host name of Rainbond's built-in registry. */
export const builtInRegistry = 'goodrain.me';

/** Returns containerd's hosts.toml and CA file for the registry, or null if hosts trust it by default. */
export function trustFiles(
  { registry, rainbond }: RainbondTarget['plan'],
  registries = '/etc/containerd/certs.d',
): { address: string; files: StepFile[] } | null {
  const of = (address: string, url: string, trust: { ca?: string; skipVerify?: boolean }, ca = '') => {
    const folder = `${registries}/${address}`;
    const hosts = containerdHosts(url, [{ url, capabilities: ['pull', 'resolve', 'push'], ...trust }]);
    const files = [file(`${folder}/hosts.toml`, '0644', hosts)];
    return { address, files: ca === '' ? files : [...files, file(`${folder}/ca.crt`, '0644', `${ca}\n`)] };
  };
  if (registry.kind !== 'external')
    // The certificate is self-signed and differs in each installation.
    return rainbond.kind === 'none' ? null : of(builtInRegistry, `https://${builtInRegistry}`, { skipVerify: true });
  const { address, scheme } = registry;
  const ca = certificatesPem(registry.ca).trim();
  if (scheme === 'https' && ca === '') return null;
  const trust = scheme === 'https' ? { ca: `${registries}/${address}/ca.crt` } : {};
  return of(address, `${scheme}://${address}`, trust, scheme === 'https' ? ca : '');
}

/**
 * Configures containerd for the application registry: plain HTTP, a custom CA, or no verification for the built-in one.
 * No restart is needed, since it is read on every pull. Null if already trusted.
 */
export function registryTrust(plan: RainbondTarget['plan'], host: string, after: string[]): Step | null {
  const trust = trustFiles(plan);
  if (!trust) return null;
  const { address, files } = trust;
  return step({
    action: 'registry-trust',
    host,
    phase: 'runtime',
    needs: after,
    files,
    observe: verifyFilesScript(files),
    act: `echo 'containerd is configured for registry ${address}'`,
    verify: `${verifyFilesScript(files)}
grep -q 'config_path.*/etc/containerd/certs.d' /etc/containerd/config.toml || { echo 'containerd does not read /etc/containerd/certs.d: config_path is not set in /etc/containerd/config.toml' >&2; exit 1; }`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  });
}

/**
 * Creates the pull Secret for pods in rbd-system. Returns null if the registry has no credentials. Applications get
 * their credentials from `imageHub`.
 */
export function rainbondRegistrySecret(target: RainbondTarget): Step | null {
  const { registry } = target.plan;
  if (registry.kind !== 'external' || registry.credential === '') return null;
  const path = '/run/slipway/rainbond-registry-secret/config.json';
  const login = { auths: { [registry.address]: { username: registry.user, password: '@secret@' } } };
  const content = `${JSON.stringify(login).replace('@secret@', `@{secret:${registrySecret}|json}`)}\n`;
  const same = `same() {
  local have
  have=$(kubectl -n ${namespace} get secret ${pullSecretName} --ignore-not-found -o 'jsonpath={.data.\\.dockerconfigjson}' | base64 -d | sha256sum | cut -c1-64) || return 1
  [ "$have" = @{sha256:${path}} ] || { echo 'Secret ${namespace}/${pullSecretName} does not match the registry credential'; return 1; }
}`;
  return clusterStep(target, {
    action: 'rainbond-registry-secret',
    phase: 'rainbond',
    needs: [stepId('rainbond-namespace', { name: target.runner.host })],
    files: [file(path, '0600', content)],
    observe: `${same}
same >/dev/null 2>&1 || exit 1`,
    act: `kubectl -n ${namespace} create secret generic ${pullSecretName} --type=kubernetes.io/dockerconfigjson --from-file=.dockerconfigjson=${path} --dry-run=client -o yaml |
  kubectl apply --server-side --force-conflicts -f -`,
    verify: `${same}
same || exit 1
echo 'Pods in ${namespace} have an image pull secret for ${registry.address}'`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  });
}
