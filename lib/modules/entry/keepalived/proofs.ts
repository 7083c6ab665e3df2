import type { Context, Target } from '@/lib/runbook/context';
import { after } from '@/lib/runbook/milestones';
import type { Step } from '@/lib/runbook/runbook';
import { recheckWithRetry, step, stepId, waitFor } from '@/lib/runbook/step';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import type { EntryContext } from '../../module';
import { instancesOf, peerAddressesOf } from './host';
import type { Vip } from './schema';

export const answers = scriptFile('lib/modules/entry/keepalived/answers.sh');

/**
 * Tests the VIP before `kubeadm init` writes it into certificates. Cloud networks route only addresses that they
 * assigned.
 */
export function verifyVipReachable({ first, vipHolders, hosts }: Context, { address }: Vip): Step[] {
  const other = [...vipHolders, ...hosts].find((host) => host !== first);
  if (!other) return [];
  const reached = `${answers}\nreached() { answers ${address} || { echo '${address} is unreachable'; return 1; }; }`;
  const advice = `${address} is assigned to ${first.name}, but the network drops its traffic. Register it with your cloud provider as a high-availability virtual IP, or choose the node balancer or a load balancer for the API`;
  return [
    step({
      action: 'reach-vip',
      host: other.name,
      phase: 'entry',
      reaches: ['api-address-held'],
      needs: [stepId('hold-vip', first), ...after('firewall-ready')],
      observe: `${reached}\nreached >/dev/null || exit 1`,
      act: `${reached}\n${waitFor}\nwait_for 45 'the virtual IP' reached || { echo ${quote(advice)} >&2; exit 1; }`,
      verify: `${reached}\n${recheckWithRetry('reached', 30)}\necho '${address} is reachable from another host'`,
      deadlineSeconds: { act: 120 },
      estimateSeconds: 1,
    }),
  ];
}

/** Detects a split brain: if VRRP is blocked, every host claims the VIP and all other steps still succeed. */
export function verifySingleVipOwner(context: EntryContext, needs: string[]): Step[] {
  const sharedBy = (host: Target) => instancesOf(context, host).filter(({ members }) => members.length > 1);
  return [...new Set([...context.vipHolders, ...context.gateways])].flatMap((host) => {
    const instances = sharedBy(host);
    if (instances.length === 0) return [];
    const questions = instances.map((instance) =>
      ['one_holder', instance.vip.address, ...peerAddressesOf(instance, host)].join(' '),
    );
    const proved = `${scriptFile('lib/modules/entry/keepalived/one-holder.sh')}\nproved() { ${questions.join(' && ')}; }`;
    // After startup, Keepalived waits three advertisement intervals before it claims an address.
    const settled = `[ -z "$(find /run/keepalived.pid -newermt '-5 seconds' 2>/dev/null)" ] || sleep 5`;
    return step({
      action: 'verify-vip',
      host: host.name,
      phase: 'verify',
      needs: [...needs, ...instances.flatMap(({ members }) => members.map((each) => stepId('keepalived', each)))],
      observe: `${proved}\n${settled}\nproved >/dev/null || exit 1`,
      act: `${proved}\n${waitFor}\nwait_for 60 'each virtual IP to be assigned to exactly one host' proved`,
      verify: `${proved}\n${recheckWithRetry('proved', 60)}`,
      deadlineSeconds: { act: 180 },
      estimateSeconds: 1,
    });
  });
}
