import { vipSchema } from '@/lib/modules/entry/keepalived/schema';
import { randomRouterId } from '@/lib/modules/entry/keepalived/traits';
import { type Entry, isVirtual } from '@/lib/modules/entry/of-plan';
import { onExistingCluster } from '@/lib/modules/of-plan';
import { completeRoles, redundantHosts } from '../assign/complete-roles';
import { diffPlans } from '../document/diff-plans';
import { newModuleSettings } from '../new-choice';
import type { Plan } from '../schema';
import { newRainbond } from './new-rainbond';

/** The modules of a new, highly available plan. */
const defaults = { rainbond: '6.x', storage: 'longhorn', database: 'mysql-group' } as const;

/** Adds Rainbond to a new plan, with the roles, entries, storage and database that suit its number of hosts. */
export function addRainbond(plan: Plan, random = Math.random): Plan {
  if (plan.rainbond.kind !== 'none') return plan;
  return fitToHosts({ ...plan, rainbond: newRainbond(defaults.rainbond, null) }, random);
}

/**
 * Adapts a Rainbond plan that isn't installed to added hosts. Does nothing if the user has chosen roles or services
 * that this would overwrite.
 */
export function fitToAddedHosts(before: Plan, after: Plan): Plan {
  if (before.rainbond.kind !== defaults.rainbond || onExistingCluster(before)) return after;
  return diffPlans(before, fitToHosts(before)).length === 0 ? fitToHosts(after) : after;
}

function fitToHosts(plan: Plan, random = Math.random): Plan {
  const few = plan.hosts.length > 0 && plan.hosts.length < redundantHosts;
  return completeRoles(few ? withSingleServices(plan) : withReplicatedServices(plan, random));
}

function withReplicatedServices(plan: Plan, random: () => number): Plan {
  const { entry, storage, database, rainbond } = plan;
  // VRRP instances on one network need different router ids.
  const vipBeside = (other: Entry) => {
    const id = isVirtual(other) ? other.virtualRouterId + 1 : randomRouterId(random);
    return vipSchema.parse({ kind: 'keepalived', virtualRouterId: id > 255 ? 52 : id });
  };
  const api = entry.api.kind === 'host' ? vipBeside(entry.application) : entry.api;
  return {
    ...plan,
    entry: { api, application: entry.application.kind === 'none' ? vipBeside(api) : entry.application },
    storage: ['none', 'built-in'].includes(storage.kind) ? newModuleSettings('storage', defaults.storage) : storage,
    database: database.kind === 'built-in' ? newModuleSettings('database', defaults.database) : database,
    rainbond:
      'sharedVolumes' in rainbond
        ? {
            ...rainbond,
            replicas: Math.max(rainbond.replicas, 2),
            consoleReplicas: Math.max(rainbond.consoleReplicas, 2),
            sharedVolumes: true,
          }
        : rainbond,
  };
}

function withSingleServices(plan: Plan): Plan {
  const { entry, storage, database, rainbond } = plan;
  const isUnset = (each: Entry) => isVirtual(each) && each.address === '';
  const local = ['none', 'built-in', defaults.storage].includes(storage.kind);
  return {
    ...plan,
    entry: {
      api: isUnset(entry.api) ? { kind: 'host' } : entry.api,
      application:
        isUnset(entry.application) && entry.api.kind !== 'application-entry' ? { kind: 'none' } : entry.application,
    },
    storage: local ? newModuleSettings('storage', 'built-in') : storage,
    database: database.kind === defaults.database ? newModuleSettings('database', 'built-in') : database,
    rainbond:
      'sharedVolumes' in rainbond ? { ...rainbond, replicas: 1, consoleReplicas: 1, sharedVolumes: !local } : rainbond,
  };
}
