import { stringify } from 'yaml';
import { hasMutatingPolicies } from '@/lib/plan/kubernetes/failover';
import { deploymentMirrors, mirrorUrl } from '@/lib/plan/rainbond/build-registries';
import { buildProxyOf, internetAccessOf, internetAccessPath, proxyProblem } from '@/lib/plan/rainbond/internet-access';
import type { Plan } from '@/lib/plan/schema';
import { quoteAll } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import { CompileError } from '../../compile-error';
import type { SecretSpec, Step, StepFile } from '../../runbook';
import { sha256 } from '../../sha256';
import { file, stepId, waitFor } from '../../step';
import { clusterStep } from '../cluster-step';
import { namespace } from '../names';
import type { RainbondTarget } from '../target';
import { buildPolicy } from './build-policy';
import { proxySecretName } from './builder-variables';

const action = 'rainbond-build-settings';
const label = 'slipway.io/build-settings';
const manifestPath = `/run/slipway/${action}/settings.yaml`;
const passwordSecret = 'build-proxy-password';
const mirrorListName = 'rbd-dynamic-mirrors';

export function buildSecrets({ plan }: RainbondTarget): SecretSpec[] {
  const credential = buildProxyOf(plan)?.credential;
  return credential ? [{ id: passwordSecret, scope: 'credential', credential, part: 'password' }] : [];
}

/** @throws CompileError for invalid proxy settings */
function proxyFile(plan: Plan): StepFile | null {
  const proxy = buildProxyOf(plan);
  if (!proxy) return null;
  const wrong = proxyProblem(proxy);
  if (wrong) throw new CompileError('value-unusable', { path: `${internetAccessPath}.${wrong.field}`, found: '…' });
  const { hostname, port } = new URL(proxy.url);
  // Without a port, curl in a build would assume 1080.
  const url = `http://${hostname}:${port || 80}`;
  const login = proxy.credential ? ` ${encodeURIComponent(proxy.user)} @{secret:${passwordSecret}|base64}` : '';
  return file(`/run/slipway/${action}/proxy`, '0600', `${url}${login}\n`);
}

/**
 * The mirror list ConfigMap is immutable, because a builder with outdated environment variables would overwrite it with
 * public mirrors.
 */
function mirrorList(plan: Plan) {
  const mirrors = deploymentMirrors(plan).map(mirrorUrl);
  if (mirrors.length === 0) return [];
  const metadata = { name: mirrorListName, namespace };
  return [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata, immutable: true, data: { mirrors: JSON.stringify(mirrors) } },
  ];
}

/** Applies the configuration for rbd-chaos and its build pods, and deletes obsolete objects. Rainbond 6.x only. */
export function rainbondBuildSettings(target: RainbondTarget): Step | null {
  const { plan, rainbond } = target;
  const policies = hasMutatingPolicies(plan);
  if (!('sharedVolumes' in rainbond) || !(policies || internetAccessOf(plan))) return null;
  const proxy = proxyFile(plan);
  const mirrors = mirrorList(plan);
  const policy = policies ? buildPolicy(plan) : { objects: [], expected: [] };
  const objects = [...mirrors, ...policy.objects];
  const digest = sha256(JSON.stringify([objects, !proxy])).slice(0, 16);
  const manifest = objects
    .map((each) =>
      stringify({ ...each, metadata: { ...each.metadata, labels: { [label]: digest } } }, { lineWidth: 0 }),
    )
    .join('---\n');
  const kinds = `configmaps,secrets${policies ? ',mutatingadmissionpolicybindings,mutatingadmissionpolicies' : ''}`;
  const checks = [
    `has_objects ${objects.length + (proxy ? 1 : 0)}`,
    ...(proxy ? [`has_proxy @{sha256:${proxy.path}}`] : []),
    ...(policy.expected.length > 0 ? [`build_pod_has ${quoteAll(policy.expected)}`] : []),
  ];
  const functions = `${scriptFile('lib/runbook/rainbond/builds/build-settings.sh', { kinds, label, digest, proxy_secret: proxySecretName })}
is_applied() { ${checks.join(' && ')}; }`;
  return clusterStep(target, {
    action,
    phase: 'rainbond',
    needs: [stepId('rainbond-namespace', { name: target.runner.host })],
    files: [...(manifest ? [file(manifestPath, '0600', manifest)] : []), ...(proxy ? [proxy] : [])],
    observe: `${functions}\nis_applied > /dev/null 2>&1 || exit 1`,
    act: [
      functions,
      ...mirrors.map(() => `kubectl -n ${namespace} delete configmap ${mirrorListName} --ignore-not-found`),
      ...(manifest ? [`kubectl apply --server-side --force-conflicts -f ${manifestPath}`] : []),
      ...(proxy ? [`set_proxy ${proxy.path}`] : []),
      'remove_outdated',
    ].join('\n'),
    verify: `${functions}
${waitFor}
wait_for 90 'the build settings' is_applied
echo 'The build settings match the plan'`,
    deadlineSeconds: { act: 180 },
    estimateSeconds: 2,
  });
}
