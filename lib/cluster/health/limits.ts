import { diskWarningPercent } from '@/lib/plan/hosts/disk-needs';
import type { DiskUse } from '../readings';
import type { ClusterView } from '../view';
import { type Cluster, freeSpace, operationAction } from './actions';
import { certificateCriticalDays, certificateWarningDays } from './certificate-days';
import { type Findings, openCluster, type Problem, type ProblemAction } from './problem';

const dayMs = 86_400_000;
/** Disk usage thresholds in percent. By default, the kubelet evicts pods at 85%. Longhorn stops rebuilding at 90%. */
const limits = { host: { warning: diskWarningPercent, critical: 85 }, volume: { warning: 80, critical: 95 } };
/** Percentage points that usage must fall below the threshold to resolve a disk problem. Prevents flapping alerts. */
const hysteresis = 3;

const idOf = ({ kind, host, name }: DiskUse) =>
  `${kind === 'volume' ? 'volume' : `disk/${host}`}/${encodeURIComponent(name)}`;

const storageSettings = ({ planId }: Cluster): ProblemAction => ({
  name: 'storage-settings',
  href: `/plans/${planId}?section=storage`,
});

function remedyOf(cluster: Cluster, { volumeRoom }: ClusterView, { expandable, name }: DiskUse): ProblemAction {
  if (!expandable) return freeSpace;
  if (volumeRoom?.reserved && volumeRoom.left < 2 ** 30)
    return volumeRoom.disksFull ? freeSpace : storageSettings(cluster);
  return operationAction(cluster, 'expand-volume', 'expand-volume', { volume: name }) ?? freeSpace;
}

/** Volumes that reserve their full size can exhaust storage capacity while the disks are nearly empty. */
export function volumeCapacityProblems(cluster: Cluster, { volumeRoom }: ClusterView): Findings {
  const kind = 'volume-room';
  if (!volumeRoom) return { problems: [], undecided: volumeRoom === null ? [`${kind}/`] : [] };
  const { left, of, reserved, disksFull, unplaced } = volumeRoom;
  const percent = Math.floor((100 * (of - left)) / of);
  const undecided = percent >= limits.volume.warning - hysteresis ? [`${kind}/low`] : [];
  const count = unplaced.length;
  if (count === 0 && percent < limits.volume.warning) return { problems: [], undecided };
  const found = [...unplaced.slice(0, 5), ...(count > 5 ? ['…'] : [])].join(', ');
  const advice = disksFull ? 'full' : reserved ? 'yes' : 'no';
  const problem: Problem = {
    // Use separate IDs, so that an unschedulable volume raises a new alert after the low capacity warning.
    id: `${kind}/${count > 0 ? 'none' : 'low'}`,
    topic: 'disks',
    kind,
    severity: 'warning',
    values: { free: Math.floor(left / 2 ** 30), percent, count, found, reserved: advice },
    action: disksFull ? freeSpace : storageSettings(cluster),
    holdSeconds: count > 0 ? 60 : 600,
  };
  return { problems: [problem], undecided };
}

export function diskProblems(cluster: Cluster, view: ClusterView): Findings {
  const unread = cluster.plan.hosts.filter(({ name }) => !view.disks.some(({ host }) => host === name));
  const undecided = unread.flatMap(({ name }) => [`disk/${name}/`, 'volume/']);
  const problems = view.disks.flatMap((disk): Problem[] => {
    const { kind, host, name, used, of, inodes } = disk;
    const id = idOf(disk);
    const { warning, critical } = kind === 'volume' ? limits.volume : limits.host;
    const bytes = used / of;
    const percent = Math.floor(100 * Math.max(bytes, inodes ?? 0));
    if (percent < warning) {
      if (percent >= warning - hysteresis) undecided.push(id);
      return [];
    }
    const what = (inodes ?? 0) > bytes ? 'inodes' : 'bytes';
    const values = { kind, host, name, percent, what, free: Math.round(((of - used) / 2 ** 30) * 10) / 10 };
    const severity = percent >= critical ? 'critical' : 'warning';
    const holdSeconds = severity === 'critical' ? 60 : 300;
    return [{ id, topic: 'disks', kind: 'disk', severity, values, holdSeconds, action: remedyOf(cluster, view, disk) }];
  });
  return { problems, undecided };
}

export function certificateProblems(cluster: Cluster, { certificates }: ClusterView, now: number): Findings {
  const id = 'certificates';
  const days = Math.ceil((Math.min(...certificates.map(({ endsAt }) => endsAt)) - now) / dayMs);
  if (days > certificateWarningDays)
    return { problems: [], undecided: certificates.some(({ kind }) => kind === 'api') ? [] : [id] };
  const action = operationAction(cluster, 'renew-certificates', 'renew-certificates') ?? openCluster(cluster.planId);
  const severity = days <= certificateCriticalDays ? 'critical' : 'warning';
  const values = { days: Math.max(0, days) };
  return { problems: [{ id, topic: id, kind: id, severity, values, action, holdSeconds: 0 }], undecided: [] };
}

/** A full etcd database is reported separately, as an outage of `etcd-quorum`. */
export function etcdSpaceProblems(cluster: Cluster, { etcdSpace }: ClusterView): Findings {
  const id = 'etcd-space';
  if (!etcdSpace || etcdSpace.full) return { problems: [], undecided: [id] };
  const percent = Math.floor((100 * etcdSpace.bytes) / etcdSpace.of);
  if (percent < 80) return { problems: [], undecided: [] };
  const action = operationAction(cluster, 'defragment-etcd', 'defragment-etcd') ?? openCluster(cluster.planId);
  const values = { percent };
  return {
    problems: [{ id, topic: id, kind: id, severity: 'warning', values, action, holdSeconds: 0 }],
    undecided: [],
  };
}

/**
 * A full Longhorn disk is seen by `df`, by Longhorn, and as a lack of room for volumes. This reports it once, as the
 * host's disk problem with Longhorn's limit.
 */
export function mergeDiskProblems(problems: Problem[], { nodes, disks, volumeRoom }: ClusterView): Problem[] {
  const full = nodes.flatMap(({ name, volumeDisk }) =>
    volumeDisk && 100 * volumeDisk.used >= diskWarningPercent * volumeDisk.of
      ? [{ host: name, size: volumeDisk.of }]
      : [],
  );
  // Longhorn doesn't name the mount point. The sizes differ by the filesystem's reserved blocks.
  const reported = full.map(({ host, size }) => {
    const same = disks.filter(
      (disk) => disk.kind !== 'volume' && disk.host === host && Math.abs(disk.of / size - 1) < 0.1,
    );
    return problems.find(({ id }) => same.some((disk) => idOf(disk) === id));
  });
  if (reported.length === 0 || reported.includes(undefined)) return problems;
  const longhorn = problems.find((each) => each.capability?.detail.key === 'volumeDisksFull');
  const capability = longhorn?.capability;
  return problems
    .filter((each) => each !== longhorn && !(each.id === 'volume-room/low' && volumeRoom?.disksFull))
    .map((each) =>
      capability && reported.includes(each)
        ? { ...each, capability, values: { ...each.values, limit: Number(capability.detail.values.limit) } }
        : each,
    );
}
