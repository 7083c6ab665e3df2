import type { z } from 'zod';
import { readCurrentApplications } from '@/lib/cluster/cluster-now';
import { loadInstalledState } from '@/lib/cluster/installed';
import { distributionOf } from '@/lib/modules/of-plan';
import { etcdHostsOf, isDedicatedEtcdHost, withEtcdTopology } from '@/lib/plan/kubernetes/etcd-layout';
import { isKubeadmCluster } from '@/lib/plan/kubernetes/kubeadm-cluster';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import { CompileError } from '@/lib/runbook/compile-error';
import { factsOf } from '@/lib/store/facts';
import { getPlan } from '@/lib/store/plans';
import { withAffectedApplications } from '../affected-applications';
import { apiPause } from '../api-pause';
import type { PreparedOperation, Section } from '../prepared';
import { compileRemoval } from './compile';
import { existingClusterRemovalRefusal } from './foreign';
import { isNeverEvictable, type PreRemovalState, readRemovalState } from './inspect';
import {
  describeRemovalSteps,
  leavesVipWithoutHost,
  notesOf,
  type Refusal,
  refusalFromClusterState,
  risksOf,
} from './judge';
import type { removeHost } from './operation';
import { refusedByPlan } from './refused-by-plan';

type Form = z.output<typeof removeHost.form>;

/** Uses the installed plan and the current state of the cluster and the host. */
export async function prepareRemoval(planId: string, form: Form): Promise<PreparedOperation> {
  const installed = await loadInstalledState(planId);
  const stored = installed ?? (await newest(planId));
  const { plan: installedPlan, revision } = stored;
  const choices = {
    host: installedPlan.hosts.map(({ name, address }) => ({ value: name, text: `${name} (${address})` })),
  };
  const known = { plan: installedPlan, revision, form, choices, runbook: null };
  const refuse = (why: Refusal): PreparedOperation => ({ ...known, refused: refused(form), why });
  const { made } = distributionOf(installedPlan);
  if (!isKubeadmCluster(installedPlan) || !(made || installed)) return refuse({ code: 'not-ours', values: {} });
  if (!installed) return refuse({ code: 'no-cluster', values: {} });
  const gone = form.gone === 'yes';
  const byPlan = refusedByPlan(installedPlan, form.host, gone);
  const chosen = installedPlan.hosts.find(({ name }) => name === form.host);
  if (byPlan || !chosen) return refuse(byPlan ?? { code: 'no-such-host', values: { host: form.host } });

  const [facts, reading] = await Promise.all([
    factsOf(installedPlan.hosts),
    readRemovalState(planId, installedPlan, chosen),
  ]);
  if (!reading.ok) return refuse({ code: 'unasked', values: { problem: reading.problem } });
  const { foreign } = reading;
  const plan = foreign ? withEtcdTopology(installedPlan, foreign.etcdData === null) : installedPlan;
  const host = plan.hosts.find(({ name }) => name === chosen.name) ?? chosen;
  const byForeign = made ? null : existingClusterRemovalRefusal(plan, host, foreign);
  if (byForeign) return refuse(byForeign);
  const { look, reached } = reading;
  const runner = runnerFor(plan, host, look);
  if (!runner) return refuse({ code: 'no-runner', values: { host: host.name } });
  try {
    if (leavesVipWithoutHost(plan, facts, host)) return refuse({ code: 'last-holder', values: { host: host.name } });
    const away = awayOf(plan, host, look);
    const voter = etcdHostsOf(plan).find((each) => each !== host && look.etcd[each.name]);
    const runbook = compileRemoval({
      ...{
        plan,
        facts,
        host,
        gone,
        runner,
        away,
        alone: look.alone,
        ...(foreign && { foreign }),
        ...(voter && { voter }),
      },
      forced: gone ? [] : look.held.filter(isNeverEvictable).map(({ pod }) => pod),
      volumes: look.volumes.map(({ name, claim }) => (claim ? `${name} (claim ${claim})` : name)),
    });
    const risks = risksOf(plan, host, gone, look);
    const against = refusalFromClusterState(plan, host, gone, look, reached);
    const open: Refusal[] =
      risks.length > 0 && form.accept === 'no' ? [{ code: 'risks', values: { count: risks.length } }] : [];
    const [why] = [...against, ...open];
    return {
      ...known,
      runbook,
      refused: why ? refused(form) : null,
      why: why ?? null,
      sections: async () =>
        withAffectedApplications(
          removalSections(plan, host, gone, look, against),
          await readCurrentApplications(planId),
          'removal',
          [host.name],
        ),
    };
  } catch (error) {
    if (error instanceof CompileError) return refuse({ code: error.code, values: error.values });
    throw error;
  }
}

const refused = ({ host }: Form) => ({ code: 'removal-refused', values: { host: host || '?' } });

async function newest(planId: string) {
  const { document: plan, revision } = await getPlan(planId);
  return { plan, revision };
}

/** The first Ready control plane other than the host being removed. */
const runnerFor = (plan: Plan, host: PlanHost, { nodes }: PreRemovalState): PlanHost | undefined =>
  plan.hosts.find(({ name, roles }) => name !== host.name && roles.includes('control-plane') && nodes[name]);

const awayOf = (plan: Plan, host: PlanHost, { nodes, etcd }: PreRemovalState): string[] =>
  plan.hosts.flatMap((each) => {
    const well = isDedicatedEtcdHost(each) ? etcd[each.name] !== false : nodes[each.name];
    return each === host || well ? [] : [each.name];
  });

/** Review sections: blockers, risks, notes, steps and rollback. */
export function removalSections(
  plan: Plan,
  host: PlanHost,
  gone: boolean,
  look: PreRemovalState,
  against: Refusal[],
): Section[] {
  const pause = gone && !isDedicatedEtcdHost(host) ? [] : apiPause(plan);
  const sections: Section[] = [
    {
      title: { text: 'section.against' },
      lines: against.map(({ code, values }) => ({ text: `refused.${code}`, values })),
    },
    { title: { text: 'section.risks' }, lines: risksOf(plan, host, gone, look) },
    {
      title: { text: 'section.notes' },
      lines: [...pause, ...notesOf(plan, host, gone, look, awayOf(plan, host, look))],
    },
    { title: { text: 'section.happens' }, lines: describeRemovalSteps(plan, host, gone), inOrder: true },
    {
      title: { text: 'section.back' },
      lines: [...(gone ? ['way.never'] : isDedicatedEtcdHost(host) ? [] : ['way.drain', 'way.stays']), 'way.again'].map(
        (text) => ({
          text,
          values: { host: host.name },
        }),
      ),
    },
  ];
  return sections.filter(({ lines }) => lines.length > 0);
}
