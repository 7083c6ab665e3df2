import { z } from 'zod';
import { hostId, schedulable } from '@/lib/plan/availability/holders';
import { filesystemOf } from '@/lib/plan/filesystem-of';
import { fix } from '@/lib/plan/fixes/fix';
import { volumeDiskGib } from '@/lib/plan/host-share';
import { type Found, rule } from '@/lib/plan/rule';
import { onExistingCluster } from '../../of-plan';
import { dataFolder, freePercent } from './room';

/** How many copies Longhorn keeps of each volume. */
export const setLonghornReplicas = fix(
  'set-longhorn-replicas',
  z.strictObject({ replicas: z.number().int().min(1).max(5) }),
  ({ storage }, { replicas }) => {
    if (storage.kind !== 'longhorn' || storage.replicas === replicas) return false;
    storage.replicas = replicas;
    return true;
  },
);

/** Longhorn's own default. */
const usualReplicas = 3;

export const planStorageLonghorn = rule('plan.storage.longhorn', 'storage', ({ plan }) => {
  const { storage } = plan;
  if (storage.kind !== 'longhorn') return [];
  const hosts = schedulable(plan).length;
  const found = storage.replicas;
  const needed = Math.min(usualReplicas, hosts);
  const say = (severity: 'block' | 'warn', problem: string, path: string, more: Partial<Found> = {}): Found[] => [
    { severity, path, values: { problem, found, hosts, needed }, ...more },
  ];
  // Longhorn of a cluster that exists is its owner's to install.
  if (onExistingCluster(plan)) return say('block', 'existing', 'storage.kind');
  if (hosts === 0) return [];
  const fix = setLonghornReplicas.offer({ replicas: needed });
  if (found > hosts) return say('warn', 'hosts', 'storage.replicas', { fix });
  return found === 1 && hosts > 1 ? say('warn', 'one', 'storage.replicas', { fix }) : [];
});

/** What Longhorn's scheduler asks of a disk before it puts a copy there. It goes on with fewer copies than wanted: a risk. */
export const planStorageRoom = rule('plan.storage.room', 'storage', ({ plan, facts }) => {
  const { storage } = plan;
  if (storage.kind !== 'longhorn') return [];
  const needed = volumeDiskGib(plan);
  const holders = schedulable(plan);
  return plan.hosts.flatMap((host, index): Found[] => {
    const known = facts[host.name];
    const filesystem = known && filesystemOf(known, dataFolder);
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

export default [planStorageLonghorn, planStorageRoom];
