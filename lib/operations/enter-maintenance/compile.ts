import { releaseVipSteps } from '@/lib/modules/entry/keepalived/maintenance';
import type { Layout } from '@/lib/runbook/context';
import { healthGate } from '@/lib/runbook/rolling/health-gate';
import { delegatedHostStep } from '@/lib/runbook/rolling/in-turn';
import type { Runbook } from '@/lib/runbook/runbook';
import { recheckWithRetry } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import { type AcceptedPods, drain } from '../drain';
import { hostRunbook, rollingTargetOf } from '../host-runbook';
import { demoteDatabaseSteps } from './database';

const kind = 'enter-maintenance';

type Order = {
  name: string;
  /** A host that is already down is only cordoned. */
  down: boolean;
  /** Slipway can't log in to the host, so its virtual IPs stay. */
  unreachable?: boolean;
  /** Pods that the drain may delete; undefined if the node is not drained. */
  pods: AcceptedPods | undefined;
  /** Hosts that may be off. */
  out: string[];
};

export function compileMaintenance(layout: Layout, { name, down, unreachable, pods, out }: Order): Runbook {
  const turn = rollingTargetOf(layout, kind, name, out);
  const functions = scriptFile('lib/operations/enter-maintenance/cordon.sh', { node: name });
  // `hostsInMaintenance` reads this step's ID.
  const cordon = delegatedHostStep(turn, {
    action: kind,
    observe: `${functions}\ncordoned > /dev/null || exit 1`,
    act: `${functions}\nwait_for 60 'the node to be cordoned' cordon`,
    verify: `${functions}\n${recheckWithRetry('cordoned')}`,
    estimateSeconds: 2,
  });
  if (down) return hostRunbook(layout, kind, [cordon]);
  const gate = healthGate(layout, turn);
  // Before the drain, which loads the hosts and may take an hour.
  const moves = [...(unreachable ? [] : releaseVipSteps(layout, turn)), ...demoteDatabaseSteps(layout.plan, turn)];
  const drains = pods
    ? [delegatedHostStep(turn, { ...drain(name, layout.plan.kubernetes.version, pods), observe: 'exit 1' })]
    : [];
  return hostRunbook(layout, kind, [
    gate,
    ...[cordon, ...moves, ...drains].map((each) => ({ ...each, renews: [gate.id] })),
  ]);
}
