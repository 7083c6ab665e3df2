import { hostService } from '@/lib/runbook/host-service';
import { after } from '@/lib/runbook/milestones';
import type { Step } from '@/lib/runbook/runbook';
import type { ServiceTarget } from '@/lib/runbook/service-target';
import { step } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import { podSettingsSteps } from './pod-settings';

/** In system.slice, the service would compete with the kubelet and containerd just when they start the moved pods. */
const priority = ['Slice=-.slice', 'CPUWeight=200'];

/** Runs on the control planes, so that volumes move while Slipway is down. */
function failoverServices({ plan }: ServiceTarget): Step[] {
  const script = `${scriptFile('lib/modules/storage/longhorn/failover/release-volumes.sh')}\nwatch_nodes`;
  return plan.hosts
    .filter(({ roles }) => roles.includes('control-plane'))
    .map(({ name }) =>
      step({
        action: 'volume-failover',
        host: name,
        phase: 'storage',
        needs: after('cluster-ready'),
        reloads: true,
        ...hostService('volume-failover', 'Release Longhorn volumes of pods on unreachable nodes', script, priority),
      }),
    );
}

/** Steps that shorten a volume's move after a host failure. See docs/develop/decisions/011-longhorn.md. */
export const failoverSteps = (target: ServiceTarget): Step[] => [
  ...podSettingsSteps(target),
  ...failoverServices(target),
];
