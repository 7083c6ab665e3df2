import { storageClassOf } from '@/lib/plan/kubernetes/storage-class';
import { scriptFile } from '@/lib/text/script-file';
import type { Step } from '../../runbook';
import { clusterStep } from '../cluster-step';
import type { RainbondTarget } from '../target';

/** Rainbond console replicas can run on different hosts only if their volume is shared. */
export function consoleCanSpread({ plan, rainbond }: RainbondTarget): boolean {
  const shared = storageClassOf(plan)?.shared ?? false;
  return shared && (!('sharedVolumes' in rainbond) || rainbond.sharedVolumes);
}

/**
 * Scales up the Rainbond console, which the charts fix at one replica. Waits until the first is Ready, because it
 * creates the database tables. The operator sets no anti-affinity, so a pod is recreated while all are on one host.
 */
export function rainbondConsole(target: RainbondTarget, needs: string[]): Step | null {
  const { rainbond } = target;
  if (!rainbond.console || rainbond.consoleReplicas < 2) return null;
  const replicas = rainbond.consoleReplicas;
  const hosts = consoleCanSpread(target)
    ? Math.min(2, target.nodes.filter(({ images }) => images).length || target.nodes.length)
    : 1;
  const state = scriptFile('lib/runbook/rainbond/console/console-replicas.sh', {
    wanted_replicas: replicas,
    wanted_hosts: hosts,
  });
  return clusterStep(target, {
    action: 'rainbond-console',
    phase: 'rainbond',
    needs,
    reaches: ['platform-ready'],
    observe: `${state}
spread >/dev/null 2>&1 || exit 1`,
    act: scriptFile('lib/runbook/rainbond/console/console-replicas.act.sh', {
      wanted_replicas: replicas,
      wanted_hosts: hosts,
    }),
    verify: `${state}
spread || exit 1
echo '${replicas} console replicas are running on ${hosts === 1 ? 'the host that has their volume' : `at least ${hosts} hosts`}, and the replica count is stable'`,
    deadlineSeconds: { act: 1800, verify: 300 },
    estimateSeconds: 60,
  });
}
