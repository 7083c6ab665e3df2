import type { V1Namespace, V1NetworkPolicy } from '@kubernetes/client-node';
import { z } from 'zod';
import type { ApiClient } from '@/lib/kubernetes/api-client';
import { privateNamespacesOf, privatePolicyName } from '@/lib/plan/network/port-access';
import type { Plan } from '@/lib/plan/schema';
import { enforcerFunctions } from '@/lib/runbook/firewall/enforcer';
import { firewallProgram } from '@/lib/runbook/firewall/firewall';
import { scriptHead } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import { queryEachHost } from './ask-each';
import type { ControlPlaneRoute } from './control-plane-route';
import { enforcerStates, firewallStates, type HostProtection } from './readings';

const script = `${scriptHead}${enforcerFunctions}
${scriptFile('lib/cluster/ask-protection.sh', { program: firewallProgram })}`;
const states = z.tuple([z.enum(firewallStates), z.enum(enforcerStates)]);

/**
 * Reads the state of each host's firewall and NetworkPolicy controller.
 * @param watched whether automatic rule repair is installed. If false, only the firewall rules are evaluated.
 * @throws if no host responds
 */
export function fetchFirewallStates(
  route: Pick<ControlPlaneRoute, 'on'>,
  hosts: string[],
  watched: boolean,
  signal: AbortSignal,
): Promise<HostProtection[]> {
  return queryEachHost<HostProtection>(hosts, signal, async (host) => {
    const output = await route.on(host, (connection) => connection.must(script, { deadlineMs: 30_000, signal }));
    const [firewall, enforcer] = states.parse(output.trim().split('\n'));
    if (watched) return [{ host, firewall, enforcer }];
    return [{ host, firewall: firewall === 'unwatched' ? 'working' : firewall, enforcer: null }];
  });
}

/** The plan's private namespaces that exist and lack their NetworkPolicy. */
export async function findUnprotectedNamespaces(api: Pick<ApiClient, 'list'>, plan: Plan): Promise<string[]> {
  const open: string[] = [];
  for (const { name } of privateNamespacesOf(plan)) {
    const policies = await api.list<V1NetworkPolicy>(`/apis/networking.k8s.io/v1/namespaces/${name}/networkpolicies`);
    if (!policies.some(({ metadata }) => metadata?.name === privatePolicyName)) open.push(name);
  }
  if (open.length === 0) return [];
  const active = (await api.list<V1Namespace>('/api/v1/namespaces')).filter(({ status }) => status?.phase === 'Active');
  return open.filter((name) => active.some(({ metadata }) => metadata?.name === name));
}
