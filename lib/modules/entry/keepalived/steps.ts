import { hostsWithRole } from '@/lib/plan/schema';
import { type Context, type Target, targetOf } from '@/lib/runbook/context';
import { keepalivedPackage, keepalivedPackageOnExistingNode } from '@/lib/runbook/kubernetes/packages';
import { markOwner } from '@/lib/runbook/owner';
import type { SecretSpec, Step } from '@/lib/runbook/runbook';
import { stampPath, step, stepId, waitFor } from '@/lib/runbook/step';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import type { EntryContext, EntrySteps } from '../../module';
import { distributionOf } from '../../of-plan';
import { apiPassword, applicationPassword, hasVipCondition, instancesOf, keepalived, linkOf } from './host';
import { answers, verifySingleVipOwner, verifyVipReachable } from './proofs';
import type { Vip } from './schema';

/**
 * Keepalived assigns the VIP only when an API server is healthy. For `kubeadm init`, this step adds it directly to the
 * first control plane; Keepalived takes it over once the API responds.
 */
function holdVip(context: Context, vip: Vip): Step {
  const { first, plan } = context;
  const ca = `${distributionOf(plan).paths.pki}/ca.crt`;
  const device = linkOf(vip, first).interface;
  const held = `held() { ${hasVipCondition(vip, quote(device))}; }`;
  const served = `${held}
# The virtual IP is on this host, or leads to an API server of this cluster, even an unready one.
served() { held || { [ -f ${ca} ] && curl -s --noproxy '*' -o /dev/null --connect-timeout "$1" -m 15 --cacert ${ca} https://${vip.address}:6443/readyz; }; }`;
  return step({
    action: 'hold-vip',
    host: first.name,
    phase: 'entry',
    reaches: ['api-address-held'],
    needs: [stepId('packages', first)],
    observe: `${served}
served 3 2>/dev/null || exit 1`,
    act: `${served}
${answers}
mark_owner() { ${markOwner(context.owner, stampPath('hold-vip'))}; }
${scriptFile('lib/modules/entry/keepalived/hold-vip.act.sh', { vip: vip.address, device, cluster_ca: ca })}`,
    verify: `${served}
${waitFor}
wait_for 30 '${vip.address} to be assigned to a cluster host' served 15`,
    deadlineSeconds: { act: 150 },
    estimateSeconds: 1,
  });
}

/** Verifies that the application VIP is reachable. @param needs steps after which it should be assigned */
function verifyApplicationEntry({ first }: EntryContext, vip: Vip, needs: string[]): Step {
  const held = `${answers}
entry_held() { answers ${vip.address} || { echo '${vip.address} is unreachable'; return 1; }; }`;
  return step({
    action: 'verify-application-entry',
    reaches: ['entry-ready'],
    host: first.name,
    phase: 'verify',
    needs,
    observe: `${held}
entry_held >/dev/null || exit 1`,
    act: `${held}
${waitFor}
wait_for 60 'the application VIP' entry_held`,
    verify: `${held}
entry_held || exit 1
echo '${vip.address} is assigned to a gateway'`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 2,
  });
}

/**
 * Stops the run before any write if Keepalived runs with a configuration that Slipway didn't create. An existing
 * cluster may use it for its API, and replacing the single configuration file would remove that VIP.
 */
function keepalivedFree(host: Target): Step {
  const free = `free() {
  [ -f /etc/keepalived/keepalived.conf ] || return 0
  # Accept only Slipway's gateway configuration. One with an API instance belongs to another plan's cluster.
  grep -q 'script /etc/keepalived/check-gateway.sh' /etc/keepalived/keepalived.conf && ! grep -q 'vrrp_instance kubernetes ' /etc/keepalived/keepalived.conf && return 0
  ! systemctl is-active --quiet keepalived || { echo 'Keepalived is already running on this host with a configuration that this plan did not create: /etc/keepalived/keepalived.conf'; return 1; }
}`;
  return step({
    action: 'keepalived-free',
    host: host.name,
    phase: 'prepare',
    needs: [],
    observe: `${free}
free >/dev/null || exit 1`,
    act: `${free}
free >&2 || { echo 'A gateway must have no Keepalived, or only one that Slipway configured for the application VIP. Use a load balancer as the application entry, or choose another host as the gateway' >&2; exit 1; }`,
    verify: `${free}
free >&2 || exit 1
echo 'No other Keepalived is running on this host'`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  });
}

const steps: EntrySteps = {
  begin: (context) => (context.vip ? [holdVip(context, context.vip), ...verifyVipReachable(context, context.vip)] : []),
  onHost: (context, host, later) =>
    instancesOf(context, host).length > 0 ? [keepalivedPackage(context, host, later), keepalived(context, host)] : [],
  onExisting: (plan, runner, facts, bundle) => {
    const vip = plan.entry.application;
    if (vip.kind !== 'keepalived') return { steps: [], secrets: [] };
    const gateways = hostsWithRole(plan, 'gateway').map((host) => targetOf(host, facts[host.name]));
    const context = { plan, vip: null, vipHolders: [], applicationVip: vip, gateways, first: { name: runner } };
    const onGateways = gateways.flatMap((host) => [
      keepalivedFree(host),
      keepalivedPackageOnExistingNode(bundle, host, [stepId('keepalived-free', host)]),
      keepalived(context, host),
    ]);
    return { steps: [...onGateways, ...steps.verify(context, [])], secrets: steps.secrets(context) };
  },
  verify: (context, needs) => {
    const held = context.gateways.map((host) => stepId('keepalived', host));
    const vip = context.applicationVip;
    return [
      ...(vip ? [verifyApplicationEntry(context, vip, [...needs, ...held])] : []),
      ...verifySingleVipOwner(context, needs),
    ];
  },
  secrets: ({ vip, applicationVip }) => {
    const password = (id: string): SecretSpec => ({ id, scope: 'plan', kind: 'password-8' });
    return [
      ...(vip?.vrrpVersion === 2 ? [password(apiPassword)] : []),
      ...(applicationVip?.vrrpVersion === 2 ? [password(applicationPassword)] : []),
    ];
  },
};
export default steps;
