import { databaseSecret } from '@/lib/modules/database/external/traits';
import { needsSigningKey, setsUpConsole } from '@/lib/plan/rainbond/console-setup';
import { consoleTlsOf } from '@/lib/plan/rainbond/console-tls';
import { CompileError } from '../compile-error';
import { after } from '../milestones';
import type { SecretSpec, Step } from '../runbook';
import { stepId } from '../step';
import { buildCacheSteps } from './builds/build-cache';
import { buildSecrets, rainbondBuildSettings } from './builds/build-settings';
import { rainbondPackages } from './builds/packages';
import { sourceBuildSteps } from './builds/source-builds';
import { chartSecret, rainbondChart } from './chart/chart';
import { rainbondHelm } from './chart/helm';
import { registrySecret, signingKeySecret } from './chart/values-common';
import { kubeconfigSecret } from './cluster-step';
import { rainbondConsole } from './console/console';
import { consoleHttpsSecrets, rainbondConsoleHttps } from './console/console-https';
import { administratorSecret, consoleSetupSteps } from './console/console-setup';
import { rainbondRegionApi, rainbondRegionConfig } from './console/region';
import { rainbondWebhooks } from './console/webhooks';
import { rainbondGateways } from './gateway/gateway-routes';
import { existingRegistryTrust } from './images/existing-registry-trust';
import { rainbondHubPassword } from './images/hub-password';
import { imageStepIds, rainbondImages } from './images/images';
import { rainbondRegistrySecret } from './images/registry';
import { namespace, testApplicationNamespace } from './names';
import { rainbondComponents, rainbondDomainSuffixStep } from './platform/components';
import { rainbondDns } from './platform/dns';
import { etcdEndpoints, etcdSecrets, needsEtcdSecret } from './platform/etcd';
import { rainbondEtcdSecret } from './platform/etcd-secret';
import { rainbondBudgets } from './platform/failover';
import { rainbondNamespace } from './platform/namespace';
import { rainbondNodes } from './platform/nodes';
import type { RainbondTarget } from './target';
import { rainbondEntryPorts } from './verify/entry-proof';
import { rainbondReady } from './verify/proof';
import { rainbondRegistryTestStep } from './verify/registry-proof';
import { rainbondTestApplication } from './verify/test-application';
import { rainbondSharedClaims } from './volumes/claims';
import { rainbondVolumePolicy } from './volumes/volume-policy';

/** The phases of `rainbondSteps`, in order. */
export const rainbondPhases = ['rainbond', 'proof'];

/** Namespaces whose pods and events are watched during the run. */
export const rainbondNamespaces = [namespace, testApplicationNamespace];

/**
 * Validates values that are interpolated into scripts, in case the plan skipped rule validation.
 * @throws CompileError
 */
function refuseUnsafe(target: RainbondTarget): void {
  const { plan, rainbond } = target;
  const words: [string, string][] = [
    ['entry.application.address', target.entryAddress],
    ['rainbond.domainSuffix', target.domainSuffix],
    ['rainbond.consoleTls.domain', consoleTlsOf(plan)?.domain ?? ''],
    ['rainbond.version', rainbond.version],
    ['rainbond.imageRepository', rainbond.imageRepository],
    ['registry.address', plan.registry.kind === 'external' ? plan.registry.address : ''],
    ['registry.namespace', plan.registry.kind === 'external' && setsUpConsole(plan) ? plan.registry.namespace : ''],
    ...etcdEndpoints(target).map((endpoint): [string, string] => ['etcd.endpoints', endpoint]),
    ...target.nodes.map(({ name }): [string, string] => ['hosts.name', name]),
  ];
  for (const [path, found] of words)
    if (!/^([A-Za-z0-9][A-Za-z0-9._:/-]*)?$/.test(found)) throw new CompileError('value-unusable', { path, found });
}

/** All Rainbond steps, from creating the namespace to the final tests, which need the endpoint address. */
export function rainbondSteps(target: RainbondTarget): Step[] {
  const { host } = target.runner;
  refuseUnsafe(target);
  const prepared = [
    rainbondNamespace(target),
    rainbondEtcdSecret(target),
    rainbondRegistrySecret(target),
    rainbondHubPassword(target),
    rainbondSharedClaims(target),
    rainbondVolumePolicy(target),
    rainbondBuildSettings(target),
    rainbondNodes(target),
    rainbondBudgets(target),
    rainbondDns(target),
    rainbondChart(target),
  ].flatMap((step) => (step ? [step] : []));
  const images = target.nodes.flatMap((node) => rainbondImages(target, node) ?? []);
  // Clusters that Slipway installs already trust the registry.
  const trusts =
    target.runner.kubeconfig === 'admin.conf'
      ? []
      : target.nodes.flatMap((node) => existingRegistryTrust(target, node) ?? []);
  const suffix = rainbondDomainSuffixStep(target);
  const packages = rainbondPackages(target);
  const running = [
    stepId('rainbond-components', { name: host }),
    ...(packages ? [packages.id] : []),
    ...after('entry-ready'),
  ];
  const gateways = rainbondGateways(target, running);
  const made = gateways ? [...running, gateways.id] : running;
  const entryAnswers = [stepId('rainbond-entry-ports', { name: host })];
  const registryProof = rainbondRegistryTestStep(target, [...entryAnswers, ...trusts.map(({ id }) => id)]);
  // The console scales up during the tests that don't use it, but after gateway restarts, which can move a virtual IP.
  const consoleStep = rainbondConsole(target, made);
  const consoleRuns = consoleStep ? [...entryAnswers, consoleStep.id] : entryAnswers;
  const setup = consoleSetupSteps(target, consoleRuns);
  const consoleReady = setup.length > 0 ? setup.map(({ id }) => id) : consoleRuns;
  const https = rainbondConsoleHttps(target, consoleReady);
  const webhooks = rainbondWebhooks(target, consoleReady);
  const proofs = [
    rainbondRegionConfig(target, made),
    rainbondRegionApi(target),
    rainbondEntryPorts(target, made),
    ...(registryProof ? [registryProof] : []),
    ...setup,
    ...sourceBuildSteps(target, registryProof ? [registryProof.id] : entryAnswers),
    ...(https ? [https] : []),
    ...(webhooks ? [webhooks] : []),
    // These tests share a namespace, so they run in sequence.
    rainbondTestApplication(target, registryProof ? [registryProof.id, ...consoleReady] : consoleReady),
  ];
  const caches = buildCacheSteps(target);
  return [
    ...images,
    ...trusts,
    ...prepared,
    rainbondHelm(target, [...target.needs, ...prepared.map(({ id }) => id), ...imageStepIds(target)]),
    ...(suffix ? [suffix] : []),
    rainbondComponents(target),
    ...(packages ? [packages] : []),
    ...(gateways ? [gateways] : []),
    ...(consoleStep ? [consoleStep] : []),
    ...caches,
    ...proofs,
    rainbondReady(
      target,
      [...caches, ...proofs].map(({ id }) => id),
    ),
  ];
}

/** The secrets that the steps' files reference, including fields of the plan's credentials. */
export function rainbondSecrets(target: RainbondTarget): SecretSpec[] {
  const { plan, runner, charts } = target;
  const secrets: SecretSpec[] = [];
  const add = (id: string, credential: string, part: 'password' | 'ca' | 'certificate' | 'key' | 'kubeconfig') =>
    secrets.push({ id, scope: 'credential', credential, part });
  if (plan.database.kind === 'external' && plan.database.credential)
    add(databaseSecret, plan.database.credential, 'password');
  if (plan.registry.kind === 'external' && plan.registry.credential)
    add(registrySecret, plan.registry.credential, 'password');
  if (plan.etcd.kind === 'external' && needsEtcdSecret(target)) {
    add(etcdSecrets.ca, plan.etcd.credential, 'ca');
    add(etcdSecrets.certificate, plan.etcd.credential, 'certificate');
    add(etcdSecrets.key, plan.etcd.credential, 'key');
  }
  if (charts.kind === 'repository' && charts.source.credential) add(chartSecret, charts.source.credential, 'password');
  if (runner.kubeconfig === 'secret') add(kubeconfigSecret, plan.kubernetes.kubeconfig, 'kubeconfig');
  if (setsUpConsole(plan)) secrets.push(administratorSecret);
  if (needsSigningKey(plan)) secrets.push({ id: signingKeySecret, scope: 'plan', kind: 'hex-32' });
  return [...secrets, ...consoleHttpsSecrets(target), ...buildSecrets(target)];
}
