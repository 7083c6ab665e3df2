import type { Evaluation } from '@/lib/plan/finding';
import { dataPaths } from '@/lib/plan/hosts/data-folder';
import { runsRainbond } from '@/lib/plan/hosts/host-needs';
import type { BundleReadResult } from '@/lib/plan/images/bundle-reading';
import { storageEviction } from '@/lib/plan/kubernetes/eviction';
import { overriddenKubelet } from '@/lib/plan/kubernetes/kubeadm-overrides';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import { parseKubernetesQuantity } from '@/lib/quantity';

/** `gb` is the free space required at `path`, in 10⁹ bytes. `why` is an ICU select key. */
type DiskNeed = {
  path: string;
  gb: number;
  severity: 'block' | 'warn';
  risk?: true;
  why: 'rainbond' | 'runtime';
};

/**
 * Rainbond's documentation requires 40 GB free for its folder and the runtime's. Less is a risk: Rainbond starts, but
 * builds fill the disk.
 */
export const rainbondMinFreeGb = 40;
/**
 * kURL requires 30 GiB for the kubelet and containerd folders. Only a warning: without Rainbond the images are unknown,
 * and disk.avail blocks if the install itself doesn't fit. The higher figures of Embedded Cluster (40 GB), Longhorn
 * (50) and OpenShift (100) cover their own components.
 */
const runtimeFree = 30;
/** Allows for the difference between GB and GiB, and for file system overhead. */
const slack = 0.9;

/** Free space needed at runtime, in addition to the bundle. */
export function diskSpaceRequirements(plan: Plan, host: PlanHost): DiskNeed[] {
  if (!runsRainbond(plan, host)) return [{ path: dataPaths.images, gb: runtimeFree, severity: 'warn', why: 'runtime' }];
  return [dataPaths.rainbond, dataPaths.images].map((path) => ({
    path,
    gb: rainbondMinFreeGb,
    severity: 'block',
    risk: true,
    why: 'rainbond',
  }));
}

export function evaluateFreeSpace(availableBytes: number, { gb, path, why, severity, risk }: DiskNeed): Evaluation {
  const values = { path, needed: gb, why };
  return availableBytes >= gb * 10 ** 9 * slack ? { severity: null, values } : { severity, risk, values };
}

/**
 * Multiple of the bundle size needed for archives, unpacked images and binaries, and logs. Embedded Cluster requires
 * twice the extracted bundle on controllers; Slipway copies packed archives to every host.
 */
const unpacked = 2.5;

/**
 * Checks free space for the bundle (`needed` is in GiB). Blocks if the files don't fit; the unpacked size is an
 * estimate, so it is only a risk. Null without a readable bundle.
 */
export function evaluateBundleSpace(
  plan: Plan,
  bundle: BundleReadResult | null,
  availableBytes: number,
): Evaluation<{ needed: number }> | null {
  if (plan.artifacts.kind !== 'bundle' || !bundle?.index) return null;
  const least = bundle.index.files.reduce((sum, file) => sum + file.sizeBytes, 0);
  const values = { needed: (least * unpacked) / 2 ** 30 };
  if (availableBytes >= least * unpacked) return { severity: null, values };
  return { severity: 'block', ...(availableBytes >= least && { risk: true }), values };
}

/** kURL's warning threshold for disk usage, in percent. It leaves space for images and logs. */
const usedWarnAbove = 60;

/** Disk usage in percent from which an installed cluster raises an alert. */
export const diskWarningPercent = 70;

/** Folders that grow after an install. Each may be a separate file system. */
export const growingFolders = ['/', '/var/lib', '/var/lib/containerd', '/var/lib/kubelet', '/var/lib/etcd'];

/** Groups folders by file system. */
export function groupFoldersByMount<Filesystem extends { mount: string }>(
  placed: readonly { folder: string; filesystem: Filesystem }[],
): Map<string, { filesystem: Filesystem; folders: string[] }> {
  const mounts = new Map<string, { filesystem: Filesystem; folders: string[] }>();
  for (const { folder, filesystem } of placed) {
    const known = mounts.get(filesystem.mount);
    if (known) known.folders.push(folder);
    else mounts.set(filesystem.mount, { filesystem, folders: [folder] });
  }
  return mounts;
}

/** Like the kubelet, counts blocks reserved for root as used. Rounded down to a whole percent. */
export function usedPercent({ sizeBytes, availableBytes }: { sizeBytes: number; availableBytes: number }): number {
  return Math.floor((1 - availableBytes / sizeBytes) * 100);
}

/** A disk usage limit: an exclusive (`under`) or inclusive (`upTo`) percentage, or required GiB (`free`). */
type UsedLimit = {
  limit: 'under' | 'upTo' | 'free';
  needed: number;
  /** The overridden evictionHard signal that sets the limit, or 'usual' for the default. */
  by: DiskSignal | 'usual';
};

const signals: Record<string, DiskSignal> = {
  '/var/lib/kubelet': 'nodefs.available',
  '/var/lib/containerd': 'imagefs.available',
};

/**
 * Evaluates the usage of the file system with these folders. Blocks at the kubelet's eviction threshold, where new pods
 * are evicted immediately, and warns above 60 %. kURL and Embedded Cluster block above 80 % to leave space for the
 * install; disk.avail checks that here. On file systems that the kubelet doesn't monitor, its default threshold is only
 * a risk.
 */
export function evaluateDiskUsage(
  plan: Plan,
  folders: readonly string[],
  { sizeBytes, availableBytes }: { sizeBytes: number; availableBytes: number },
): Evaluation<UsedLimit> {
  const asked = folders.flatMap((folder) => signals[folder] ?? []);
  const available = (100 * availableBytes) / sizeBytes;
  for (const signal of asked.length > 0 ? asked : [null]) {
    const threshold = signal ? evictionThreshold(plan, signal) : usualEviction;
    if (!threshold) continue;
    const by = signal && threshold.overridden ? signal : 'usual';
    const stops = { severity: 'block' as const, ...(signal ? {} : { risk: true as const }) };
    if (threshold.unit === 'bytes' && availableBytes < threshold.amount)
      return { ...stops, values: { limit: 'free', needed: threshold.amount / 2 ** 30, by } };
    if (threshold.unit === 'percent' && available <= threshold.amount)
      return { ...stops, values: { limit: 'under', needed: 100 - threshold.amount, by } };
  }
  const isMuch = usedPercent({ sizeBytes, availableBytes }) > usedWarnAbove;
  return { severity: isMuch ? 'warn' : null, values: { limit: 'upTo', needed: usedWarnAbove, by: 'usual' } };
}

/** The kubelet's eviction signals for pod data (/var/lib/kubelet) and images (/var/lib/containerd). */
export type DiskSignal = 'nodefs.available' | 'imagefs.available';

/** The available space below which the kubelet evicts pods. */
export type EvictionThreshold =
  | { unit: 'percent'; amount: number; overridden: boolean }
  | { unit: 'bytes'; amount: number; overridden: boolean };

/**
 * The kubelet's default for `imagefs.available`. Also used for `nodefs.available` (default 10 %), because an install
 * needs space in both, and kURL and Embedded Cluster are stricter still.
 */
const usualEviction: EvictionThreshold = { unit: 'percent', amount: 15, overridden: false };

/**
 * The plan's eviction threshold. A custom `evictionHard` disables the signals that it omits (null), unless
 * `mergeDefaultEvictionSettings` is set. Invalid values are left for the kubelet to reject.
 */
export function evictionThreshold(plan: Plan, signal: DiskSignal): EvictionThreshold | null {
  const lowered = storageEviction(plan)?.[signal];
  // The same five points for the install as in `usualEviction`.
  if (lowered) return { ...usualEviction, amount: Number.parseInt(lowered, 10) + 5 };
  const { evictionHard: hard, mergeDefaultEvictionSettings: merges } = overriddenKubelet(
    plan.kubernetes.overrides.kubeadm,
  );
  if (typeof hard !== 'object' || hard === null || Object.keys(hard).length === 0) return usualEviction;
  const text = signal in hard ? (hard as Record<string, unknown>)[signal] : undefined;
  if (text === undefined || text === null) return merges === true ? usualEviction : null;
  // The kubelet accepts only strings here.
  if (typeof text !== 'string') return usualEviction;
  const percent = /^\s*(\d+(?:\.\d+)?)%\s*$/.exec(text)?.[1];
  const amount = percent === undefined ? parseKubernetesQuantity(text) : Number(percent);
  if (amount === null || amount < 0) return usualEviction;
  // A value of 0 disables the kubelet's threshold.
  if (amount === 0) return null;
  return { unit: percent === undefined ? 'bytes' : 'percent', amount, overridden: true };
}

/** The host's disk-latency-sensitive workload and its data path, or null. */
export function diskSensitiveWorkload({ roles }: PlanHost): { use: 'etcd' | 'build'; path: string } | null {
  if (roles.includes('etcd')) return { use: 'etcd', path: '/var/lib/etcd' };
  return roles.includes('build') ? { use: 'build', path: '/var/lib/containerd' } : null;
}

/** Hypervisors report most disks as rotational, whatever storage is behind them. */
export const isVirtualDisk = ({ name, model }: { name: string; model: string }): boolean =>
  /^x?vd[a-z]+$/.test(name) || /^Virtual[ _][Dd]isk|^(QEMU|VBOX|VMware|PersistentDisk|BlockVolume)/.test(model);
