import type { Evaluation } from '@/lib/plan/finding';
import { dataFilesystem, dataPaths } from '@/lib/plan/hosts/data-folder';
import {
  diskSensitiveWorkload,
  diskSpaceRequirements,
  evaluateBundleSpace,
  evaluateDiskUsage,
  evaluateFreeSpace,
  groupFoldersByMount,
  growingFolders,
  isVirtualDisk,
  usedPercent,
} from '@/lib/plan/hosts/disk-needs';
import { hostRule } from '@/lib/plan/rule';

/** Checks free space for the bundle and its unpacked contents. */
export const planDiskSpace = hostRule('plan.disk.space', (facts, host, { plan, bundle }) => {
  const filesystem = dataFilesystem(plan, host, facts, dataPaths.uploads);
  const judgement = filesystem && evaluateBundleSpace(plan, bundle, filesystem.availableBytes);
  if (!judgement) return [];
  const found = (filesystem.availableBytes / 2 ** 30).toFixed(2);
  return [{ ...judgement, values: { mount: filesystem.mount, found, needed: judgement.values.needed.toFixed(2) } }];
});

/** Checks free space for runtime data (plan.disk.space covers the bundle). One finding per file system. */
export const planDiskSize = hostRule('plan.disk.size', (facts, host, { plan }) => {
  const said = new Set<string>();
  return diskSpaceRequirements(plan, host).flatMap((need): Evaluation[] => {
    const filesystem = dataFilesystem(plan, host, facts, need.path);
    if (!filesystem || said.has(filesystem.mount)) return [];
    const { mount, availableBytes } = filesystem;
    said.add(mount);
    const judgement = evaluateFreeSpace(availableBytes, need);
    return [{ ...judgement, values: { mount, found: (availableBytes / 10 ** 9).toFixed(1), ...judgement.values } }];
  });
});

export const planDiskUsed = hostRule('plan.disk.used', (facts, host, { plan }) => {
  const placed = growingFolders.flatMap((folder) => {
    const filesystem = dataFilesystem(plan, host, facts, folder);
    return filesystem && filesystem.sizeBytes > 0 ? [{ folder, filesystem }] : [];
  });
  return [...groupFoldersByMount(placed).values()].map(({ filesystem, folders }) => {
    const judgement = evaluateDiskUsage(plan, folders, filesystem);
    return { ...judgement, values: { mount: filesystem.mount, found: usedPercent(filesystem), ...judgement.values } };
  });
});

/**
 * etcd waits for every write, and builds unpack many small files. Facts don't show which disk they use, so this warns
 * only if all disks are known to be rotational.
 */
export const planDiskRotational = hostRule('plan.disk.rotational', ({ disks }, host) => {
  const waiting = diskSensitiveWorkload(host);
  if (!waiting || disks.length === 0 || !disks.every((disk) => disk.rotational && !isVirtualDisk(disk))) return [];
  return [{ severity: 'warn', values: { use: waiting.use, found: disks.map(({ name }) => name).join(', ') } }];
});

export default [planDiskSpace, planDiskSize, planDiskUsed, planDiskRotational];
