import { z } from 'zod';
import { hasManagedMysql } from '@/lib/modules/database/in-cluster';
import { secondaryVrrpAddresses } from '@/lib/modules/entry/of-plan';
import { distributionOf, rainbondOf, traitsOf } from '@/lib/modules/of-plan';
import { rainbondImageRepository } from '@/lib/modules/rainbond/common';
import { hasSingleApi, rainbondReplicas } from '../availability/requirements/replicas';
import type { FactsByHost } from '../facts';
import { fix } from '../fixes/fix';
import { preloadOf } from '../images/preloaded-images';
import { newApplicationFailoverSeconds, supportsApplicationFailover } from '../kubernetes/failover';
import { restrictsAdminAccess } from '../network/admin-networks';
import { redirectedClassOf } from '../rainbond/application-volumes';
import { limitsBuildCache } from '../rainbond/build-cache';
import { consoleTlsOf } from '../rainbond/console-tls';
import { assumedInternetAccess, internetAccessOf } from '../rainbond/internet-access';
import { sharesPackages } from '../rainbond/uploaded-packages';
import { type InstallFix, installFixes, stateKeyOf } from '../releases/install-fixes';
import { type RuleContext, rule } from '../rule';
import { type Plan, rainbondSchema } from '../schema';

type Scope = {
  affects: (plan: Plan, facts: FactsByHost) => boolean;
  /** Sets the plan field that the fix requires. Returns false if the field was already set. */
  enable?: (plan: Plan) => boolean;
};

/** A bundle or private repository may lack the BuildKit image, which must not delay the other fixes. */
const canAddBuildKit = (plan: Plan): boolean =>
  preloadOf(plan) === 'images' &&
  plan.artifacts.kind === 'online' &&
  'imageRepository' in plan.rainbond &&
  plan.rainbond.imageRepository === rainbondImageRepository;

const usesLonghorn = ({ storage }: Plan): boolean => traitsOf('storage', storage.kind).freesPods === true;

const scopes: Record<InstallFix, Scope> = {
  'ipv6-isolation': { affects: restrictsAdminAccess },
  'protection-watch': { affects: restrictsAdminAccess },
  'rainbond-plugins': { affects: (plan) => restrictsAdminAccess(plan) && Boolean(rainbondOf(plan).privateNamespace) },
  'build-cache': { affects: limitsBuildCache },
  'single-api': { affects: (plan) => hasSingleApi(plan) && rainbondReplicas(plan) > 1 },
  'shared-packages': { affects: sharesPackages },
  'volume-capacity': {
    affects: ({ storage }) =>
      'productionSettings' in storage && storage.productionSettings === true && !storage.overProvisioningPercent,
  },
  'longhorn-memory': {
    affects: ({ storage }) => 'productionSettings' in storage && storage.productionSettings === true,
  },
  'volume-recovery': { affects: usesLonghorn },
  'console-https': { affects: (plan) => consoleTlsOf(plan) !== null },
  'new-volumes': { affects: (plan) => redirectedClassOf(plan) !== null },
  'open-files': { affects: (plan) => distributionOf(plan).made },
  'host-network': { affects: (plan) => distributionOf(plan).made },
  'vip-network': {
    affects: (plan, facts) => plan.hosts.some((host) => secondaryVrrpAddresses(plan, host, facts).length > 0),
  },
  'mysql-image': { affects: hasManagedMysql },
  'mysql-stop': { affects: hasManagedMysql },
  'gateway-failover': { affects: (plan) => Boolean(rainbondOf(plan).apisix) },
  'volume-failover': { affects: usesLonghorn },
  'application-failover': {
    affects: supportsApplicationFailover,
    enable: ({ kubernetes }) => {
      if (kubernetes.applicationFailoverSeconds !== undefined) return false;
      kubernetes.applicationFailoverSeconds = newApplicationFailoverSeconds;
      return true;
    },
  },
  builds: {
    affects: ({ rainbond }) =>
      rainbondSchema.options.some(({ shape }) => shape.kind.value === rainbond.kind && 'internetAccess' in shape),
    enable: (plan) => {
      if (internetAccessOf(plan)) return false;
      Object.assign(plan.rainbond, { internetAccess: assumedInternetAccess(plan) });
      if (canAddBuildKit(plan)) Object.assign(plan.rainbond, { preload: 'dockerfile' });
      return true;
    },
  },
};

type Cluster = Pick<RuleContext, 'plan' | 'installed' | 'installedFixes'> & { facts?: FactsByHost };

function missingFixes({ plan, installed, installedFixes, facts = {} }: Cluster): InstallFix[] {
  if (!installed || !installedFixes) return [];
  return installFixes.filter(
    (id) => !installedFixes.includes(id) && [installed, plan].every((each) => scopes[id].affects(each, facts)),
  );
}

const lacksField = (plan: Plan, id: InstallFix): boolean => scopes[id].enable?.(structuredClone(plan)) ?? false;

/** The fixes that installing the current plan would apply. */
export const fixesOfNextInstall = (cluster: Cluster): InstallFix[] =>
  missingFixes(cluster).filter((id) => !lacksField(cluster.plan, id));

/**
 * The fixes that an install records. A fix whose field is unset stays available, even after an install that only adds a
 * host.
 */
export function fixesAfterInstall(cluster: Cluster): InstallFix[] {
  const missing = missingFixes(cluster);
  return installFixes.filter((id) => !(missing.includes(id) && lacksField(cluster.plan, id)));
}

const enableFixes = fix('enable-fixes', z.strictObject({ fixes: z.string() }), (plan, { fixes }) =>
  installFixes
    .filter((id) => fixes.split(',').includes(id) && scopes[id].affects(plan, {}))
    .map((id) => scopes[id].enable?.(plan))
    .includes(true),
);

/** One finding for all fixes that the cluster lacks. Its values are `yes`, `no` or `unset` for each fix. */
export const planUpdate = rule('plan.update', 'kubernetes', (context) => {
  const missing = missingFixes(context);
  if (missing.length === 0) return [];
  const unset = missing.filter((id) => lacksField(context.plan, id));
  const stateOf = (id: InstallFix) => (unset.includes(id) ? 'unset' : missing.includes(id) ? 'yes' : 'no');
  const states = Object.fromEntries(installFixes.map((id) => [stateKeyOf(id), stateOf(id)]));
  const added = unset.includes('builds') && canAddBuildKit(context.plan);
  const buildkit = !added && (preloadOf(context.plan) ?? 'images') === 'images' ? 'missing' : 'preloaded';
  return [
    {
      severity: 'warn',
      values: { count: missing.length, unset: unset.length, buildkit, ...states },
      fix: unset.length > 0 ? enableFixes.offer({ fixes: unset.join() }) : null,
    },
  ];
});
