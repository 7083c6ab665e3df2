import { z } from 'zod';
import { fix } from '@/lib/plan/fixes/fix';
import { storageClassOf } from '@/lib/plan/kubernetes/storage-class';
import { usesSingleNodeVolumes } from '@/lib/plan/rainbond/attached-volumes';
import { rainbondClaims } from '@/lib/plan/rainbond/rainbond-claims';
import { rule } from '@/lib/plan/rule';
import { hostsWithRole } from '@/lib/plan/schema';
import {
  planBuildsMirrors,
  planBuildsPackages,
  planBuildsPolicy,
  planBuildsProxy,
  planBuildsRegistry,
} from './build-rules';
import { planRainbondHttps, planRainbondReports, planRainbondSetup, planRainbondWebhooks } from './console-rules';
import { planRainbondPreload, planRainbondPreloaded, planRainbondRuntimes } from './preload-rules';

/** Selects whether Rainbond 6.x stores its own volumes in the plan's StorageClass or on a local disk. */
export const setSharedVolumes = fix(
  'set-shared-volumes',
  z.strictObject({ shared: z.enum(['yes', 'no']) }),
  ({ rainbond }, { shared }) => {
    if (rainbond.kind !== '6.x' || rainbond.sharedVolumes === (shared === 'yes')) return false;
    rainbond.sharedVolumes = shared === 'yes';
    return true;
  },
);

/** Sets the Rainbond chart value `Cluster.replicas`. */
export const setReplicas = fix(
  'set-replicas',
  z.strictObject({ replicas: z.number().int().min(1).max(9) }),
  ({ rainbond }, { replicas }) => {
    if (rainbond.kind === 'none' || rainbond.replicas === replicas) return false;
    rainbond.replicas = replicas;
    return true;
  },
);

/**
 * Checks the operator's STORAGE_CLASS_NAME. A nonexistent class leaves all claims pending; if unset, volumes use
 * local-path.
 */
export const planRainbondVolumes = rule('plan.rainbond.volumes', 'rainbond', ({ plan }) => {
  const { rainbond } = plan;
  if (rainbond.kind !== '6.x') return [];
  const path = 'rainbond.sharedVolumes';
  const storage = storageClassOf(plan);
  if (rainbond.sharedVolumes && !storage) {
    const fix = setSharedVolumes.offer({ shared: 'no' });
    return [{ severity: 'block', path, values: { problem: 'noClass', name: '' }, fix }];
  }
  if (rainbond.sharedVolumes || !storage) return [];
  // A second Rainbond console pod can't start on such a class, so the replica count must be decided first.
  const attached = usesSingleNodeVolumes({ ...plan, rainbond: { ...rainbond, sharedVolumes: true } });
  const several = rainbond.console && rainbond.consoleReplicas > 1;
  const fix = attached && several ? null : setSharedVolumes.offer({ shared: 'yes' });
  return [{ severity: 'warn', path, values: { problem: 'local', name: storage.name }, fix }];
});

/**
 * Validates `Cluster.replicas`, the replica count of the 6.x worker and built-in registry. Gateways and builders
 * run one pod per host with their role. The operator still compares the gateway pod count with this value, so the
 * gateway never becomes Ready if the value exceeds the number of gateway hosts.
 */
export const planRainbondReplicas = rule('plan.rainbond.replicas', 'rainbond', ({ plan }) => {
  const { rainbond } = plan;
  if (rainbond.kind !== '6.x') return [];
  const gateways = hostsWithRole(plan, 'gateway').length;
  const found = rainbond.replicas;
  const say = (severity: 'block' | 'warn', problem: string, needed: number) => [
    {
      severity,
      path: 'rainbond.replicas',
      values: { problem, found, gateways, needed },
      fix: setReplicas.offer({ replicas: needed }),
    },
  ];
  if (gateways === 0) return [];
  if (found > gateways) return say('block', 'more', gateways);
  return found === 1 && gateways > 1 ? say('warn', 'fewer', 2) : [];
});

/**
 * A class that allocates the requested size (cloud disks) needs that capacity. NFS and CephFS don't allocate it, and
 * Longhorn can over-provision.
 */
export const planRainbondClaims = rule('plan.rainbond.claims', 'storage', ({ plan, facts }) => {
  const { rainbond, storage } = plan;
  if (rainbond.kind !== '6.x' || !rainbond.sharedVolumes) return [];
  if (storage.kind !== 'storage-class') return [];
  const claims = rainbondClaims(plan, facts);
  const values = {
    total: claims.reduce((sum, { gib }) => sum + gib, 0),
    claims: claims.map(({ component, gib }) => `${component} ${gib}`).join(', '),
    variable: claims[0]?.variable ?? '',
  };
  return [{ severity: 'info', path: 'storage.kind', values }];
});

export default [
  planRainbondSetup,
  planRainbondHttps,
  planRainbondWebhooks,
  planRainbondReports,
  planRainbondVolumes,
  planRainbondReplicas,
  planRainbondClaims,
  planRainbondPreload,
  planRainbondRuntimes,
  planRainbondPreloaded,
  planBuildsProxy,
  planBuildsMirrors,
  planBuildsRegistry,
  planBuildsPolicy,
  planBuildsPackages,
];
