import { findVipLink, type VipLink } from '@/lib/plan/network/vip-link';
import { checkRoute } from '@/lib/plan/rainbond/gateway';
import type { Target } from '@/lib/runbook/context';
import { apiReady } from '@/lib/runbook/health';
import { after } from '@/lib/runbook/milestones';
import type { Step } from '@/lib/runbook/runbook';
import { file, step, stepId, verifyFilesScript, waitFor } from '@/lib/runbook/step';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import type { EntryContext } from '../../module';
import { onExistingCluster, rainbondOf } from '../../of-plan';
import type { Vip } from './schema';
import { apiCheck, loadTolerantCheck, takeoverSeconds } from './vrrp';

export const configPath = '/etc/keepalived/keepalived.conf';
const checkPath = '/etc/keepalived/check-api.sh';
const gatewayCheckPath = '/etc/keepalived/check-gateway.sh';

/**
 * Skips certificate verification: no data is sent, and the check must work before other users can read the certificate.
 */
const check = `#!/bin/sh
# the API server of this host itself, with a deadline: one that hangs is as good as gone
exec curl -sfk -o /dev/null -m 2 https://localhost:6443/readyz
`;

/**
 * VRRP and the checks of peers use the virtual IP's own network. Over any other, a partition would leave two hosts
 * answering clients for the same address.
 */
export function linkOf(vip: Vip, host: Target): VipLink {
  const found = findVipLink(vip, host.address, host.facts.addresses);
  return found ?? { interface: vip.interface || host.interface, address: host.address };
}

export const peerAddressesOf = ({ vip, members }: VrrpInstance, host: Target): string[] =>
  members.filter((peer) => peer !== host).map((peer) => linkOf(vip, peer).address);

/** Bash condition that is true if this host has the virtual IP. */
export const hasVipCondition = (vip: Vip, device: string) =>
  `[[ "$(ip -4 -o address show dev ${device})" == *' ${vip.address}/'* ]]`;

/** The configuration of one virtual IP on one host. */
export type VrrpInstance = {
  name: 'kubernetes' | 'applications';
  vip: Vip;
  /** Candidate hosts, highest priority first. */
  members: Target[];
  /** Health checks whose failure releases the virtual IP. */
  checks: ('api' | 'gateway')[];
  /** ID of the VRRP version 2 password secret. */
  password: string;
};

export const apiPassword = 'vrrp-password';
export const applicationPassword = 'vrrp-application-password';

/**
 * The VRRP instances of a host. The application VIP prefers the last gateway and the API VIP the first control plane,
 * so they are usually on different hosts.
 */
export function instancesOf(context: Omit<EntryContext, 'first'>, host: Target): VrrpInstance[] {
  const { vip, vipHolders, applicationVip, gateways, plan } = context;
  const instances: VrrpInstance[] = [];
  if (vip && vipHolders.includes(host)) {
    const shared = plan.entry.api.kind === 'application-entry';
    const checks: VrrpInstance['checks'] = shared ? ['api', 'gateway'] : ['api'];
    instances.push({ name: 'kubernetes', vip, members: vipHolders, checks, password: apiPassword });
  }
  if (applicationVip && gateways.includes(host)) {
    const members = gateways.toReversed();
    const password = applicationPassword;
    instances.push({ name: 'applications', vip: applicationVip, members, checks: ['gateway'], password });
  }
  return instances;
}

const checkScript = (name: string, parameters: Record<string, string | number>): string =>
  `#!/bin/bash\n${scriptFile(`lib/modules/entry/keepalived/${name}.sh`, parameters)}\n`;

function apiCheckOf({ plan }: EntryContext, host: Target, instance: VrrpInstance): string {
  if (!plan.kubernetes.fastFailover) return check;
  const peers = peerAddressesOf(instance, host).map((address) => `https://${address}:6443/readyz`);
  return checkScript('patient-check', {
    own: 'https://localhost:6443/readyz',
    peers: peers.join(' '),
    patience: loadTolerantCheck.seconds,
  });
}

function gatewayCheckOf({ plan, gateways }: EntryContext, host: Target, { vip, checks }: VrrpInstance): string {
  const { apisix, gatewayHealth = 'http://localhost/' } = rainbondOf(plan);
  // A host and its peers check the same URL. If their results differed, all of them could release the virtual IP.
  const urlOf = (gateway: Target) => `http://${linkOf(vip, gateway).address}/${apisix ? gateway.name : ''}`;
  const shared = checks.includes('api');
  return checkScript('gateway-check', {
    own: apisix ? urlOf(host) : gatewayHealth,
    peers: gateways
      .filter((peer) => peer !== host)
      .map(urlOf)
      .join(' '),
    route: apisix ? checkRoute.host : '',
    current: checkRoute.current,
    stale: checkRoute.stale,
    patience: plan.kubernetes.fastFailover ? loadTolerantCheck.seconds : 1,
    // An existing cluster may have no kube-proxy.
    idle: shared || onExistingCluster(plan) ? '' : 'http://localhost:10256/healthz',
    api_port: shared ? 6443 : '',
    vip: vip.address,
    // Health checks run every 2 s.
    takeover_checks: Math.ceil(takeoverSeconds(vip).to / 2) + 3,
  });
}

const scripts = {
  api: () => `vrrp_script api {
  script ${checkPath}
  interval 1
  timeout ${apiCheck.timeoutSeconds}
  fall ${apiCheck.fall}
  rise 1
}`,
  gateway: (members: number) => `vrrp_script gateway {
  script ${gatewayCheckPath}
  interval 2
  timeout ${members + 3}
  fall 3
  rise 1
}`,
} as const;

/** The script enforces its own deadline. Keepalived's timeout counts as a failure, so it allows for CPU starvation. */
const patientScript = (name: keyof typeof scripts) => `vrrp_script ${name} {
  script ${name === 'api' ? checkPath : gatewayCheckPath}
  interval ${name === 'api' ? 1 : 2}
  timeout 120
  fall ${loadTolerantCheck.fall}
  rise 1
}`;

/**
 * Priorities are far apart: with equal ones, two backups became master at once and the loser's announcement stayed in
 * effect (6.9 s failover instead of 1.5 s). `nopreempt` requires an unweighted check, which puts a host into FAULT.
 */
function instanceText(instance: VrrpInstance, host: Target, version: number): string {
  const { name, vip, members, checks, password } = instance;
  const { interface: device, address: source } = linkOf(vip, host);
  const rank = members.indexOf(host);
  const apart = Math.max(1, Math.min(50, Math.floor(240 / members.length)));
  const version2 = vip.vrrpVersion === 2;
  const interval = version2 ? Math.max(1, Math.round(vip.advertIntervalSeconds)) : vip.advertIntervalSeconds;
  const peers = peerAddressesOf(instance, host).map((address) => `    ${address}`);
  // A host that has lost the cluster's network reaches neither etcd nor the pods of other hosts.
  const tracked =
    source !== host.address && peers.length > 0 ? `  track_interface {\n    ${host.interface}\n  }\n` : '';
  return `vrrp_instance ${name} {
  state BACKUP
  nopreempt
  interface ${device}
  virtual_router_id ${vip.virtualRouterId}
${vip.vrrpVersion === version ? '' : `  version ${vip.vrrpVersion}\n`}  priority ${250 - apart * rank}
  advert_int ${interval}
  garp_master_delay 1
  garp_master_refresh 5
${version2 ? `  authentication {\n    auth_type PASS\n    auth_pass @{secret:${password}}\n  }\n` : ''}${
  peers.length > 0 ? `  unicast_src_ip ${source}\n  unicast_peer {\n${peers.join('\n')}\n  }\n` : ''
}  virtual_ipaddress {
    ${vip.address}/32 dev ${device}
  }
${tracked}  track_script {
${checks.map((check) => `    ${check}`).join('\n')}
  }
}
`;
}

/**
 * keepalived.conf for a host with at least one instance.
 * @param underLoad use load-tolerant checks and prioritize advertisements, since three late ones cause a failover
 */
export function keepalivedConfig(instances: VrrpInstance[], host: Target, underLoad = false): string {
  const version = instances[0]?.vip.vrrpVersion ?? 3;
  const checks = [...new Set(instances.flatMap((instance) => instance.checks))];
  const members = Math.max(...instances.map((instance) => instance.members.length));
  return `global_defs {
  router_id ${host.name}
  script_user nobody
  enable_script_security
  vrrp_version ${version}${underLoad ? '\n  vrrp_priority -20' : ''}
}

${checks.map((check) => `${underLoad ? patientScript(check) : scripts[check](members)}\n\n`).join('')}${instances.map((instance) => instanceText(instance, host, version)).join('\n')}`;
}

/** Configures Keepalived on a host. On the first host, also verifies that the API responds at the VIP. */
export function keepalived(context: EntryContext, host: Target): Step {
  const { vip } = context;
  const instances = instancesOf(context, host);
  const first = host.name === context.first.name && vip !== null;
  const secret = instances.some((instance) => instance.vip.vrrpVersion === 2);
  const ofApi = instances.find((instance) => instance.checks.includes('api'));
  const ofGateway = instances.find((instance) => instance.checks.includes('gateway'));
  const files = [
    file(configPath, secret ? '0600' : '0644', keepalivedConfig(instances, host, context.plan.kubernetes.fastFailover)),
    ...(ofApi ? [file(checkPath, '0755', apiCheckOf(context, host, ofApi))] : []),
    ...(ofGateway ? [file(gatewayCheckPath, '0755', gatewayCheckOf(context, host, ofGateway))] : []),
  ];
  const running = `running() { systemctl is-active --quiet keepalived || { echo 'keepalived is not active'; return 1; }; }`;
  // The VIP is briefly unassigned while Keepalived takes it over, and a request would then hang for the full 3 s.
  const served = first
    ? `${apiReady}
served() { ${hasVipCondition(vip, quote(linkOf(vip, host).interface))} || curl -sk --noproxy '*' -o /dev/null --connect-timeout 0.5 -m 3 https://${vip.address}:6443/readyz || { echo '${vip.address} is unreachable'; return 1; }; api_ready ${vip.address}:6443; }`
    : '';
  return step({
    action: 'keepalived',
    host: host.name,
    phase: 'entry',
    reaches: first ? ['api-address-ready'] : undefined,
    needs: [stepId('keepalived-package', host), ...(first ? after('api-ready') : [])],
    files,
    reloads: true,
    observe: `${verifyFilesScript(files)}
${running}
running >/dev/null || exit 1
systemctl is-enabled --quiet keepalived || exit 1${first ? `\n${served}\nserved >/dev/null || exit 1` : ''}`,
    act: `${scriptFile('lib/modules/entry/keepalived/reload.act.sh')}${
      first
        ? `
${waitFor}
${served}
wait_for 30 'the API at the VIP' served || {
  echo 'Restarting Keepalived'
  systemctl restart keepalived
  wait_for 60 'the API at the VIP' served
}`
        : ''
    }`,
    verify: `${running}
${waitFor}
wait_for 15 'keepalived' running
${first ? `${served}\nwait_for 60 'the API at the VIP' served\nserved` : "echo 'Keepalived is running'"}`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: first ? 3 : 1,
  });
}
