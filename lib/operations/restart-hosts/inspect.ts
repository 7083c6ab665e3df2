import { loadInstalledState } from '@/lib/cluster/installed';
import { askCluster } from '@/lib/cluster/open-reader';
import { HostError } from '@/lib/hosts/error';
import { distributionOf } from '@/lib/modules/of-plan';
import { etcdHostsOf } from '@/lib/plan/kubernetes/etcd-layout';
import type { PlanHost } from '@/lib/plan/schema';
import { CompileError } from '@/lib/runbook/compile-error';
import { type Layout, layoutOf } from '@/lib/runbook/context';
import { factsOf } from '@/lib/store/facts';
import { getPlan } from '@/lib/store/plans';
import type { Form } from '../operation';
import { type PreparedOperation, refusal } from '../prepared';
import { problemOf } from '../problem-of';
import { type PreUpgradeState, readEtcdMemberOnHost, readPreUpgradeState } from '../upgrade-kubernetes/inspect';

export type CurrentHostState = Pick<PreUpgradeState, 'ill' | 'drains' | 'running'> & {
  layout: Layout;
  maintenance: string[];
  /** See `Installed`. */
  demoted?: string[];
  /** Hosts that are unhealthy or in maintenance. */
  out: string[];
};
export type Decision = Omit<PreparedOperation, 'plan' | 'revision' | 'form'>;

const member = (host: PlanHost) =>
  readEtcdMemberOnHost(host).catch((error: unknown) => {
    if (error instanceof HostError) return { name: host.name, version: '' };
    throw error;
  });

/**
 * Prepares an operation on the hosts of a cluster that Slipway created, some of which may be down.
 * Refuses with `not-ours`, `no-cluster`, `unasked` or a compile error.
 */
export async function prepareHostOperation(
  planId: string,
  form: Form,
  decide: (now: CurrentHostState) => Decision | Promise<Decision>,
): Promise<PreparedOperation> {
  const [newest, installed] = await Promise.all([getPlan(planId), loadInstalledState(planId)]);
  const { plan, revision } = installed ?? { plan: newest.document, revision: newest.revision };
  const known = { plan, revision, form };
  if (!distributionOf(plan).made) return { ...known, ...refusal('not-ours') };
  const look = await askCluster(planId, async (api) =>
    readPreUpgradeState(api, plan, [], await Promise.all(etcdHostsOf(plan).map(member))),
  ).catch(problemOf);
  if (look === null) return { ...known, ...refusal('no-cluster') };
  if (typeof look === 'string') return { ...known, ...refusal('unasked', { problem: look }) };
  const maintenance = installed?.maintenance ?? [];
  const out = [...new Set([...look.ill, ...maintenance])];
  try {
    const layout = layoutOf(plan, await factsOf(plan.hosts));
    return { ...known, ...(await decide({ ...look, layout, maintenance, demoted: installed?.demoted, out })) };
  } catch (error) {
    if (error instanceof CompileError) return { ...known, ...refusal(error.code, error.values) };
    throw error;
  }
}

/** Whether the host's node isn't Ready, so that a drain would never finish. For a dedicated etcd host: its member is down. */
export const isDown = ({ ill, drains }: CurrentHostState, name: string): boolean =>
  ill.includes(name) && !drains[name]?.nodes[name];
