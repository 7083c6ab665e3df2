import { consoleTlsOf } from '@/lib/plan/rainbond/console-tls';
import { webhookNetworksOf } from '@/lib/plan/rainbond/webhooks';
import { hostsWithRole, internalAddressOf, type Plan, type PlanHost } from '@/lib/plan/schema';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import type { Step } from '../../runbook';
import { step, waitFor } from '../../step';
import { consoleClientsOf, webhookClientsOf } from '../console/console-clients';
import { consoleRoute } from '../console/console-https';
import { webhookRoute } from '../console/webhooks';
import type { RainbondTarget } from '../target';

/**
 * Removes new hosts from the Rainbond console's allowlists before they join, because pod traffic will use the hosts'
 * addresses. The step runs on every control plane, since any of them may have been reinstalled.
 */
export function excludeNewHosts(target: RainbondTarget, before: Plan): Step[] {
  const known = new Set(before.hosts.map(internalAddressOf));
  const isInstalled = (host: PlanHost) => known.has(internalAddressOf(host));
  const routes = [
    ...(consoleTlsOf(before) ? [[consoleRoute, consoleClientsOf(target).join(' '), 'secrets']] : []),
    ...(webhookNetworksOf(before).length > 0
      ? [[webhookRoute, webhookClientsOf(target).join(' '), 'apisixroutes.apisix.apache.org']]
      : []),
  ].map((words) => words.map(quote).join(' '));
  if (routes.length === 0 || target.plan.hosts.every(isInstalled)) return [];
  const functions = `[ -f "$KUBECONFIG" ] || exit 0
${scriptFile('lib/runbook/rainbond/gateway/exclude-hosts.sh')}
each_route() { ${routes.map((route) => `"$1" ${route}`).join(' && ')}; }`;
  return hostsWithRole(target.plan, 'control-plane')
    .filter(isInstalled)
    .map(({ name }) =>
      step({
        action: 'rainbond-exclude-hosts',
        host: name,
        phase: 'prepare',
        needs: [],
        reaches: ['firewall-ready'],
        observe: `${functions}\neach_route has_clients 2>/dev/null || exit 1`,
        act: `${functions}\n${waitFor}\nwait_for 180 "the console's routes to be updated" each_route set_clients`,
        verify: `${functions}
${waitFor}
wait_for 60 "the console's routes to exclude the new hosts" each_route has_clients
echo "The console's routes exclude the new hosts"`,
        estimateSeconds: 1,
      }),
    );
}
