import { z } from 'zod';
import { fix } from '@/lib/plan/fixes/fix';
import { registryNameHasFailover } from '@/lib/plan/images/registry-name';
import { hasMutatingPolicies } from '@/lib/plan/kubernetes/failover';
import {
  buildCaOf,
  buildMirrors,
  deploymentMirrors,
  hasRegistrySchemeMismatch,
  hubMirrors,
  registryCaOf,
} from '@/lib/plan/rainbond/build-registries';
import { isRainbondOlderThan } from '@/lib/plan/rainbond/console-setup';
import {
  assumedInternetAccess,
  buildProxyOf,
  downloadProxyOf,
  gitIgnoresProxy,
  internetAccessOf,
  internetAccessPath as path,
  proxyProblem,
} from '@/lib/plan/rainbond/internet-access';
import { packageSharingObstacle } from '@/lib/plan/rainbond/uploaded-packages';
import { type RuleFinding, rule } from '@/lib/plan/rule';
import { hostsWithRole } from '@/lib/plan/schema';
import { dockerHub } from '@/lib/plan/sources/candidates';

/** Sets Rainbond's Internet access mode. The `proxy` mode reuses Slipway's download proxy. */
export const setInternetAccess = fix(
  'set-internet-access',
  z.strictObject({ kind: z.enum(['direct', 'proxy', 'none']) }),
  (plan, { kind }) => {
    const access = kind === 'proxy' ? downloadProxyOf(plan) : { kind };
    if (!access || plan.rainbond.kind !== '6.x' || plan.rainbond.internetAccess?.kind === kind) return false;
    plan.rainbond.internetAccess = access;
    return true;
  },
);

export const planBuildsProxy = rule('plan.builds.proxy', 'rainbond', ({ plan }) => {
  const proxy = buildProxyOf(plan);
  if (!proxy) return [];
  const wrong = proxyProblem(proxy);
  if (wrong) return [{ severity: 'block', path: `${path}.${wrong.field}`, values: { problem: wrong.problem } }];
  const readable: RuleFinding = { severity: 'warn', path: `${path}.credential`, values: { problem: 'readable' } };
  const git: RuleFinding = { severity: 'warn', path, values: { problem: 'git' } };
  return [
    ...(proxy.credential ? [readable] : []),
    ...(gitIgnoresProxy(plan) ? [git] : []),
    { severity: 'info', path, values: { problem: 'scope' } },
  ];
});

/** Reports mirrors that Rainbond can't be configured to use. */
export const planBuildsMirrors = rule('plan.builds.mirrors', 'rainbond', ({ plan }) => {
  const mirrors = buildMirrors(plan);
  const usable = deploymentMirrors(plan).length > 0;
  const ignored = new Set(mirrors.map(({ registry }) => registry).filter((name) => !(usable && name === dockerHub)));
  if (ignored.size === 0) return [];
  // With Internet access, deployments still work, from the upstream registries.
  const severity = internetAccessOf(plan)?.kind === 'none' ? 'warn' : 'info';
  const login = mirrors.some((mirror) => mirror.login) ? 'yes' : 'no';
  return [{ severity, path, values: { registries: [...ignored].join(', '), login } }];
});

/** Only the admission policy gives BuildKit an external registry's scheme and CA. */
export const planBuildsRegistry = rule('plan.builds.registry', 'registry', ({ plan }) => {
  const { rainbond, registry } = plan;
  if (rainbond.kind !== '6.x' || registry.kind !== 'external') return [];
  const policies = hasMutatingPolicies(plan);
  // Earlier releases use plain HTTP, which a registry with a public certificate usually redirects.
  const fails = registryCaOf(plan) !== '' || (registry.scheme === 'http' && hasRegistrySchemeMismatch(plan));
  if (!fails || (policies && rainbond.internetAccess)) return [];
  const values = { problem: policies ? 'unset' : 'policies', address: registry.address };
  const offered = policies ? setInternetAccess.offer({ kind: assumedInternetAccess(plan).kind }) : null;
  return [{ severity: 'warn', path: 'registry.address', values, fix: offered }];
});

/** Without a shared volume, an uploaded archive builds only on the builder that unpacked it. */
export const planBuildsPackages = rule('plan.builds.packages', 'rainbond', ({ plan }) => {
  const builders = hostsWithRole(plan, 'build').length;
  if (plan.rainbond.kind !== '6.x' || builders < 2) return [];
  const problem = packageSharingObstacle(plan);
  return problem ? [{ severity: 'warn', path: 'rainbond.sharedVolumes', values: { problem, builders } }] : [];
});

/** Reports build settings that can't be applied without MutatingAdmissionPolicy. */
export const planBuildsPolicy = rule('plan.builds.policy', 'rainbond', ({ plan }) => {
  if (!internetAccessOf(plan) || hasMutatingPolicies(plan)) return [];
  const passedOn = isRainbondOlderThan(plan, '6.9.1') ? 0 : hubMirrors(plan).length;
  const lacks = {
    gateway:
      plan.registry.kind === 'built-in' && registryNameHasFailover(plan) && hostsWithRole(plan, 'gateway').length > 1,
    proxy: buildProxyOf(plan) !== null,
    mirrors: buildMirrors(plan).length > passedOn || buildCaOf(plan) !== registryCaOf(plan),
  };
  if (!Object.values(lacks).includes(true)) return [];
  const values = Object.fromEntries(Object.entries(lacks).map(([name, lacking]) => [name, lacking ? 'yes' : 'no']));
  return [{ severity: 'warn', path, values }];
});
