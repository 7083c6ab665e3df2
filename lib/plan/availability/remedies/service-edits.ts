import { choices, type EntrySlot } from '@/lib/modules/choices';
import { isVirtual } from '@/lib/modules/entry/of-plan';
import { onExistingCluster, rainbondOf } from '@/lib/modules/of-plan';
import { newModuleSettings } from '@/lib/plan/new-choice';
import { newEntry, withChoice } from '../../edits/services';
import type { Plan } from '../../schema';
import { assignRolesRemedy, type Edit, type RemedyId, step } from './edit';

/** An edit that switches a section's option. It returns null if that is already selected or doesn't apply. */
function choose(id: RemedyId, change: (plan: Plan) => Plan | null, values: Record<string, string | number> = {}): Edit {
  return (plan) => {
    const changed = change(plan);
    return changed && { plan: changed, step: step(id, { values }) };
  };
}

/** The user must still enter an address, and change the virtual router id if it is in use. */
const withVip = (plan: Plan, slot: EntrySlot, offset: number): Plan => {
  const draw = () => ((plan.name.length * 7 + offset) % 204) / 204;
  return { ...plan, entry: { ...plan.entry, ...newEntry(plan, slot, choices['entry.api'][0], draw) } };
};

export const apiVip = choose('api-vip', (plan) => (isVirtual(plan.entry.api) ? null : withVip(plan, 'entry.api', 0)));
export const entryVip = choose('entry-vip', (plan) =>
  isVirtual(plan.entry.application) ? null : withVip(plan, 'entry.application', 1),
);

const rainbondUses = ({ rainbond }: Plan): boolean => rainbond.kind !== 'none';

/** Switches the storage to Longhorn. Not available for existing clusters. */
export const longhorn: Edit = (plan) => {
  if (plan.storage.kind === 'longhorn' || onExistingCluster(plan)) return null;
  const storage = newModuleSettings('storage', 'longhorn');
  return { plan: withChoice(plan, 'storage', storage), step: step('longhorn', { values: { copies: 3 } }) };
};
export const externalNfs = choose('external-nfs', (plan) =>
  plan.storage.kind === 'external-nfs' && plan.storage.server === ''
    ? null
    : {
        ...plan,
        storage: {
          kind: 'external-nfs',
          server: '',
          path: '',
          version: '4.1',
          storageClass: 'nfs-client',
          provisionerImage: '',
          declared: '',
        },
      },
);
export const externalRegistry = choose('external-registry', (plan) =>
  !rainbondUses(plan) || (plan.registry.kind === 'external' && plan.registry.address === '')
    ? null
    : {
        ...plan,
        registry: {
          kind: 'external',
          address: '',
          namespace: '',
          scheme: 'https',
          ca: '',
          user: '',
          credential: '',
          declared: '',
        },
      },
);
export const externalDatabase = choose('external-database', (plan) =>
  !rainbondUses(plan) || (plan.database.kind === 'external' && plan.database.host === '')
    ? null
    : {
        ...plan,
        database: {
          kind: 'external',
          host: '',
          port: 3306,
          version: '8.0',
          consoleDatabase: 'console',
          regionDatabase: 'region',
          user: '',
          credential: '',
          declared: '',
        },
      },
);
export const kubernetesEtcd = choose('kubernetes-etcd', (plan) =>
  !rainbondOf(plan).etcd || plan.etcd.kind === 'kubernetes' ? null : { ...plan, etcd: { kind: 'kubernetes' } },
);
export const sharedVolumes = choose('shared-volumes', (plan) =>
  'sharedVolumes' in plan.rainbond && !plan.rainbond.sharedVolumes
    ? { ...plan, rainbond: { ...plan.rainbond, sharedVolumes: true } }
    : null,
);

/** Adds a replica. Replicas are spread across hosts, so this tolerates one more failure. */
export const consoleReplicas: Edit = (plan) => {
  const { rainbond } = plan;
  if (rainbond.kind === 'none' || rainbond.consoleReplicas >= 9 || rainbondOf(plan).singleConsole) return null;
  const count = Math.min(9, Math.max(2, rainbond.consoleReplicas + 1));
  return {
    plan: { ...plan, rainbond: { ...rainbond, consoleReplicas: count } },
    step: step('console-replicas', { values: { count } }),
  };
};

/** Places three MySQL group members. Failed hosts are eligible too, because the group should tolerate their failure. */
export const mysqlGroup: Edit = (plan, failure) => {
  if (!rainbondUses(plan) || plan.database.kind === 'mysql-group') return null;
  const given = assignRolesRemedy(plan, { ...failure, hosts: {} }, ['mysql'], 3);
  if (!given) return null;
  const { hosts, added } = given;
  const database = { kind: 'mysql-group' as const, port: 3306 };
  const values = { hosts: hosts.join(', '), added };
  return { plan: { ...given.plan, database }, step: step('mysql-group', { hosts, added, values }) };
};
