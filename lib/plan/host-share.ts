import { traitsOf } from '@/lib/modules/of-plan';
import { schedulable } from './availability/holders';
import { freeForPods, podRequests } from './pod-requests';
import { rainbondClaims } from './rainbond-claims';
import type { Plan } from './schema';

/** What each of a plan's hosts needs at least, when they are alike: CPUs and GiB. `diskGib` is the size of the disk with volumes, 0 where none counts it. */
export type HostShare = { cpus: number; memoryGib: number; diskGib: number };

/** GiB that the disk with volumes has to have on each host, so that the storage takes Rainbond's claims. */
export function volumeDiskGib(plan: Plan): number {
  const { rainbond, storage } = plan;
  const hosts = schedulable(plan).length;
  if (!('sharedVolumes' in rainbond && rainbond.sharedVolumes) || hosts === 0) return 0;
  const claimed = rainbondClaims(plan).reduce((sum, { gib }) => sum + gib, 0);
  return traitsOf('storage', storage.kind).diskGib?.(storage, claimed, hosts) ?? 0;
}

export function hostShare(plan: Plan): HostShare {
  const hosts = Math.max(1, plan.hosts.length);
  const { cpu, memory } = podRequests(plan);
  const free = freeForPods(plan, { cpu: 1000, memory: 0 });
  return {
    cpus: cpu / hosts / free.cpu,
    memoryGib: (memory / hosts - free.memory) / 1024,
    diskGib: volumeDiskGib(plan),
  };
}
