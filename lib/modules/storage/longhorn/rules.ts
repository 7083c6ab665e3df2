import { z } from 'zod';
import { hostId, schedulable } from '@/lib/plan/availability/holders';
import { fix } from '@/lib/plan/fixes/fix';
import { dataFilesystem } from '@/lib/plan/hosts/data-folder';
import { minimumHost } from '@/lib/plan/hosts/host-needs';
import { volumeDiskGib } from '@/lib/plan/hosts/host-share';
import { managesClaimSizes } from '@/lib/plan/rainbond/rainbond-claims';
import { kubernetesMinor } from '@/lib/plan/releases/version';
import { type RuleFinding, rule } from '@/lib/plan/rule';
import { onExistingCluster } from '../../of-plan';
import { plannedCapacity, plannedDisks } from './capacity';
import { releaseOf } from './release';
import { dataFolder, freePercent, legacyOverProvisioningPercent } from './room';

/** Sets the number of replicas per Longhorn volume. */
export const setLonghornReplicas = fix(
  'set-longhorn-replicas',
  z.strictObject({ replicas: z.number().int().min(1).max(5) }),
  ({ storage }, { replicas }) => {
    if (storage.kind !== 'longhorn' || storage.replicas === replicas) return false;
    storage.replicas = replicas;
    return true;
  },
);

/** Longhorn's default replica count. */
const usualReplicas = 3;

export const planStorageLonghorn = rule('plan.storage.longhorn', 'storage', ({ plan }) => {
  const { storage } = plan;
  if (storage.kind !== 'longhorn') return [];
  const hosts = schedulable(plan).length;
  const found = storage.replicas;
  const needed = Math.min(usualReplicas, hosts);
  const say = (
    severity: 'block' | 'warn',
    problem: string,
    path: string,
    more: Partial<RuleFinding> = {},
  ): RuleFinding[] => [{ severity, path, values: { problem, found, hosts, needed }, ...more }];
  // Slipway doesn't install Longhorn on an existing cluster.
  if (onExistingCluster(plan)) return say('block', 'existing', 'storage.kind');
  if (hosts === 0) return [];
  const fix = setLonghornReplicas.offer({ replicas: needed });
  if (found > hosts) return say('warn', 'hosts', 'storage.replicas', { fix });
  return found === 1 && hosts > 1 ? say('warn', 'one', 'storage.replicas', { fix }) : [];
});

/** Checks the disk space that Longhorn's scheduler requires. With too little, Longhorn runs with fewer replicas. */
export const planStorageRoom = rule('plan.storage.room', 'storage', ({ plan, facts }) => {
  const { storage } = plan;
  if (storage.kind !== 'longhorn') return [];
  // Rainbond's own volumes do fill up, so they must fit without the default over-provisioning.
  const overProvisioningPercent = storage.overProvisioningPercent ?? (storage.productionSettings ? 100 : undefined);
  const needed = volumeDiskGib({ ...plan, storage: { ...storage, overProvisioningPercent } });
  const holders = schedulable(plan);
  return plan.hosts.flatMap((host, index): RuleFinding[] => {
    const known = facts[host.name];
    const filesystem = known && dataFilesystem(plan, host, known, dataFolder);
    if (!filesystem || !holders.includes(hostId(index))) return [];
    const size = filesystem.sizeBytes / 2 ** 30;
    const free = filesystem.availableBytes / 2 ** 30;
    const leastFree = (size * freePercent) / 100;
    const problem = size < needed ? 'size' : free <= leastFree ? 'free' : null;
    if (!problem) return [];
    const values = {
      problem,
      host: host.name,
      mount: filesystem.mount,
      found: (problem === 'size' ? size : free).toFixed(1),
      needed: Math.ceil(problem === 'size' ? needed : leastFree),
    };
    return [{ severity: 'block', risk: true, hosts: [host.name], path: 'storage.kind', values }];
  });
});

/** The part of the minimum disk that remains if it is sold in GB and has boot and swap partitions. */
const minimumFilesystemGib = minimumHost.diskGib * 0.8;
/** The number of default volumes that the minimum disk is documented to hold. */
const minimumVolumes = 10;

/** Warns about disks below the documented size, and about settings that leave room for few volumes. */
export const planStorageCapacity = rule('plan.storage.capacity', 'storage', ({ plan, facts, installed }) => {
  const { storage } = plan;
  if (storage.kind !== 'longhorn' || plan.rainbond.kind === 'none') return [];
  // Alerts cover the hosts that Longhorn already runs on.
  const running = installed?.storage.kind === 'longhorn' ? installed.hosts.map(({ name }) => name) : [];
  const small = plannedDisks(plan, facts).flatMap((disk) =>
    disk && disk.sizeGib < minimumFilesystemGib && !running.includes(disk.host) ? [disk] : [],
  );
  const capacity = running.length === 0 ? plannedCapacity(plan, facts) : null;
  const few = storage.productionSettings && capacity && capacity.volumes < minimumVolumes;
  const [smallest] = small.toSorted((a, b) => a.sizeGib - b.sizeGib);
  if (!smallest && !few) return [];
  const values = {
    problem: smallest ? 'disk' : 'settings',
    ...(smallest && { mount: smallest.mount, found: Math.floor(smallest.sizeGib), needed: minimumHost.diskGib }),
    estimated: capacity ? 'yes' : 'no',
    ...(capacity && { volumes: capacity.volumes, volumeGib: capacity.volumeGib, dataGib: capacity.dataGib }),
  };
  return [{ severity: 'warn', hosts: small.map(({ host }) => host), path: 'storage.kind', values }];
});

/** Enables production settings. Existing claims with the upstream sizes still need their original over-provisioning. */
const useProductionSettings = fix('longhorn-production-settings', z.strictObject({}), (plan) => {
  const { storage } = plan;
  if (storage.kind !== 'longhorn' || storage.productionSettings) return false;
  if (!managesClaimSizes(plan)) storage.overProvisioningPercent ??= legacyOverProvisioningPercent;
  storage.productionSettings = true;
  return true;
});

/** Longhorn's "Best practices": these Ubuntu kernels can't mount ReadWriteMany volumes. */
const brokenKernel = /^(5\.15\.0-94-|6\.5\.0-21-|6\.5\.0-1014-aws)/;

export const planStorageSupport = rule('plan.storage.support', 'storage', ({ plan, facts }) => {
  const { storage } = plan;
  if (storage.kind !== 'longhorn') return [];
  const holders = schedulable(plan);
  const ofHosts = plan.hosts.flatMap((planned, index): RuleFinding[] => {
    const host = planned.name;
    const known = facts[host];
    if (!known || !holders.includes(hostId(index))) return [];
    const say = (problem: string, found: string): RuleFinding[] => [
      // Only warn for a plan without a release, because it may already be installed.
      {
        ...(storage.release ? { severity: 'block', risk: true } : { severity: 'warn' }),
        hosts: [host],
        values: { problem, host, found },
      },
    ];
    const type = dataFilesystem(plan, planned, known, dataFolder)?.type ?? 'ext4';
    return [
      ...(known.os.id === 'ubuntu' && brokenKernel.test(known.kernel) ? say('kernel', known.kernel) : []),
      ...(['ext4', 'xfs'].includes(type) ? [] : say('filesystem', type)),
    ];
  });
  const { oldestKubernetes, kubernetes } = releaseOf(storage);
  const minor = kubernetesMinor(plan.kubernetes.version) ?? kubernetes;
  const warn = (problem: string, found = ''): RuleFinding => ({
    severity: 'warn',
    values: { problem, host: '', found },
  });
  return [
    ...ofHosts,
    ...(minor < oldestKubernetes ? [{ ...warn('older', `1.${oldestKubernetes}`), severity: 'block' as const }] : []),
    ...(minor > kubernetes ? [warn('version', `1.${kubernetes}`)] : []),
    ...(storage.productionSettings ? [] : [{ ...warn('settings'), fix: useProductionSettings.offer({}) }]),
  ];
});

export default [planStorageLonghorn, planStorageRoom, planStorageCapacity, planStorageSupport];
