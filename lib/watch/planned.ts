import { explainedBy } from '@/lib/cluster/health/explained-by';
import type { Health } from '@/lib/cluster/health/health';
import type { Problem } from '@/lib/cluster/health/problem';
import { installedModel } from '@/lib/cluster/installed-model';
import { failsOnlyOn } from '@/lib/cluster/members';
import { isGatewayFaultOn } from '@/lib/cluster/now/entry';
import type { CapabilityStatus, ClusterView } from '@/lib/cluster/view';
import type { OperationName } from '@/lib/operations/registry';
import { assess } from '@/lib/plan/availability/assess';
import { failureOf } from '@/lib/plan/availability/failure';
import { type CapabilityId, capabilityIds } from '@/lib/plan/availability/requirement';
import type { Plan } from '@/lib/plan/schema';

/** An operation that is running, or has just ended. */
export type PlannedWork = {
  kind: string;
  /** The hosts that the operation is currently draining, restarting, isolating or removing. */
  hosts: string[];
  /** The most recently disrupted host, whose replicas may need much longer to catch up. */
  recovering: string[];
};

/** Maps a problem ID to the number of seconds, from the problem's start, that it is attributed to planned work. */
export type Planned = Record<string, number>;

const throughout = Number.POSITIVE_INFINITY;
const restartSeconds = 300;

const rainbond: CapabilityId[] = ['application-entry', 'builds', 'registry', 'rainbond-console'];
const database: CapabilityId[] = ['database', 'builds', 'rainbond-console'];

type Effect = { stops?: readonly CapabilityId[]; restarts?: readonly CapabilityId[] };
/** The expected disruption of each operation, in addition to the hosts that it acts on. */
const effects: Record<string, Effect | undefined> = {
  install: { restarts: capabilityIds },
  'add-hosts': { restarts: capabilityIds },
  'remove-host': { restarts: rainbond },
  'upgrade-rainbond': { stops: ['builds', 'rainbond-console'], restarts: [...rainbond, 'database'] },
  'upgrade-longhorn': { restarts: ['storage-io'] },
  'uninstall-rainbond': { stops: [...rainbond, 'database', 'storage-io'] },
  'migrate-console': { stops: ['rainbond-console'] },
  'restore-mysql': { stops: database },
  'recover-mysql': { stops: database },
  'switch-mysql': { stops: database },
  'switch-nfs': { stops: ['storage-io'], restarts: [...rainbond, 'database'] },
} satisfies Partial<Record<OperationName, Effect>>;
const stopEverything: string[] = ['reset', 'restore-etcd', 'restore-platform'] satisfies OperationName[];

const listOf = (value: unknown) => String(value).split(', ');

/** The gateway closes connections to the ports of the console and the region API while those have no ready pod. */
const lacksOnlyRainbondPorts = ({ key, values }: CapabilityStatus['detail']) =>
  key === 'entrySome' && !listOf(values.ports).some((port) => port === '80' || port === '443');

/** Finds the problems that are expected during the running operation or host maintenance. */
export function plannedProblems(plan: Plan, view: ClusterView, health: Health, work: PlannedWork | null): Planned {
  const { kind = '', hosts = [], recovering = [] } = work ?? {};
  const disrupted = [...hosts, ...recovering];
  const away = [...disrupted, ...(health.maintenance ?? [])];
  if (!work && away.length === 0) return {};
  const model = installedModel(plan);
  const everything = stopEverything.includes(kind);
  const { stops = [], restarts = [] } = effects[kind] ?? {};

  const ofOperation = (id: CapabilityId) =>
    everything || stops.includes(id) ? throughout : restarts.includes(id) ? restartSeconds : 0;

  // Assess each host separately: operations disrupt one host at a time, so quorum loss is never expected.
  const ofOutage = (id: CapabilityId) =>
    model.hosts
      .filter(({ name }) => hosts.includes(name))
      .flatMap((host) => assess(model, failureOf(model, [host.id])).filter(({ capability }) => capability === id))
      .map(({ back }) => (back.kind === 'none' ? 0 : back.kind === 'seconds' ? back.to + restartSeconds : throughout));

  function lacksOnlyAwayHosts(id: CapabilityId): boolean {
    const now = view.capabilities.find((each) => each.id === id);
    if (!now) return false;
    if (isGatewayFaultOn(away, now.detail))
      return (now.otherFaults ?? []).every(
        (each) => isGatewayFaultOn(away, each) || (disrupted.length > 0 && lacksOnlyRainbondPorts(each)),
      );
    if (now.detail.key === 'nodes') return failsOnlyOn(away, now.members ?? []);
    // While an operation drains a host, replacement pods are expected to be starting, as after a failure.
    const maintenance = away.filter((host) => !disrupted.includes(host));
    const causes = explainedBy(model, { ...view, maintenance }, now, [...disrupted, ...health.hostsDown]);
    return causes.some((host) => away.includes(host));
  }

  function secondsOf({ kind: what, values, capability, topic }: Problem): number {
    // The plan's Rainbond version is updated only at the end of the upgrade.
    if (what === 'rainbond-upgraded') return everything || kind === 'upgrade-rainbond' ? throughout : 0;
    if (what === 'host-down' || what === 'ssh' || what === 'pressure') {
      const joins =
        (kind === 'install' || kind === 'add-hosts') && !plan.hosts.some(({ name }) => name === values.host);
      return everything || joins || hosts.includes(String(values.host)) ? throughout : 0;
    }
    const id = what === 'unreachable' ? 'kubernetes-api' : capability?.id;
    if (!id || topic === 'disks') return 0;
    if (capability && lacksOnlyRainbondPorts(capability.detail))
      return Math.max(ofOperation('rainbond-console'), ...ofOutage('rainbond-console'));
    if (what === 'capability-degraded') return lacksOnlyAwayHosts(id) ? throughout : ofOperation(id);
    return Math.max(ofOperation(id), ...ofOutage(id));
  }

  return Object.fromEntries(health.problems.map((problem) => [problem.id, secondsOf(problem)]));
}
