import { randomRouterId } from '@/lib/modules/entry/keepalived/traits';
import { addRainbond } from './rainbond/add-rainbond';
import { defaultKubernetesVersion } from './releases/component-releases';
import { withSafeDefaults } from './safe-defaults';
import {
  type FailureDomain,
  type Plan,
  type PlanHost,
  planSchema,
  planSchemaVersion,
  type Role,
  roles,
} from './schema';

/** Host layouts in display order. As templates, they install only Kubernetes. */
export const hostLayouts = ['three-hosts', 'six-hosts', 'nine-hosts', 'one-host', 'empty'] as const;
export type HostLayout = (typeof hostLayouts)[number];

export const planTemplates = [
  'rainbond-three-hosts',
  'rainbond-six-hosts',
  'rainbond-nine-hosts',
  'rainbond-one-host',
  ...hostLayouts,
] as const;
export type PlanTemplate = (typeof planTemplates)[number];

const controlPlane: Role[] = ['control-plane', 'etcd'];
const load: Role[] = ['worker', 'gateway', 'build'];
const racks: FailureDomain[] = ['A', 'B', 'C'].map((name) => ({ name, kind: 'rack' }));
/**
 * Scripts rely on these templates' example racks. There are three, because with two, one would have the etcd majority.
 */
const templatesWithRacks: PlanTemplate[] = ['rainbond-three-hosts', 'three-hosts', 'six-hosts', 'nine-hosts'];

const threeOf = (...kinds: PlanHost['roles'][]): PlanHost['roles'][] => kinds.flatMap((kind) => [kind, kind, kind]);

/** Roles of node-1, node-2, … */
const hostsOf: Record<HostLayout, PlanHost['roles'][]> = {
  'three-hosts': threeOf([...roles]),
  'six-hosts': threeOf(controlPlane, load),
  'nine-hosts': threeOf(['control-plane'], ['etcd'], load),
  'one-host': [[...roles]],
  empty: [],
};

/**
 * Creates a plan with the default Kubernetes version and artifacts downloaded by Slipway. Empty addresses are reported
 * as findings.
 * @param random returns a number in [0, 1) for the virtual router id. Clusters with the same id on one network
 * conflict, so 51, which most examples use, is never picked.
 */
export function newPlan(name: string, template: PlanTemplate = 'empty', random: () => number = Math.random): Plan {
  const layout = template.replace(/^rainbond-/, '') as HostLayout;
  const domains = templatesWithRacks.includes(template) ? racks : [];
  const routerId = randomRouterId(random);
  const plan = planSchema.parse({
    schemaVersion: planSchemaVersion,
    name,
    domains,
    hosts: hostsOf[layout].map((hostRoles, index) => ({
      name: `node-${index + 1}`,
      address: '',
      failureDomain: domains[index % racks.length]?.name ?? '',
      roles: hostRoles,
    })),
    entry: {
      api: layout === 'one-host' ? { kind: 'host' } : { kind: 'keepalived', virtualRouterId: routerId },
      application: { kind: 'none' },
    },
    kubernetes: { version: defaultKubernetesVersion },
    artifacts: { kind: 'online' },
  });
  return withSafeDefaults(layout === template ? plan : addRainbond(plan, random));
}
