import { onExistingCluster } from '@/lib/modules/of-plan';
import type { Plan } from '@/lib/plan/schema';
import { clusterScript } from '@/lib/runbook/rainbond/cluster-step';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import type { ControlPlaneRoute } from '../control-plane-route';
import { type ConsoleNames, namesQuery, parseNames } from './names';

/** Queries the console's database from the console's pod, which works with every kind of MySQL and needs no login. */
export async function fetchDisplayNames(
  route: Pick<ControlPlaneRoute, 'use'>,
  { plan, kubeconfig }: { plan: Plan; kubeconfig: string },
  signal: AbortSignal,
): Promise<ConsoleNames> {
  // Without its kubeconfig, kubectl would try localhost:8080.
  const body = `[ -f "$KUBECONFIG" ] || exit 1
${scriptFile('lib/runbook/rainbond/console/console-sql.sh')}
console_sql ${quote(namesQuery)}`;
  const script = clusterScript(body, onExistingCluster(plan) ? kubeconfig : null);
  return parseNames(await route.use((host) => host.must(script, { deadlineMs: 20_000, signal })));
}
