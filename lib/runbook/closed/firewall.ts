import type { FactsByHost } from '@/lib/plan/facts';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import { scriptFile } from '@/lib/text/script-file';
import type { Step, StepFile } from '../runbook';
import { file, filesInPlace, type StepDraft, step } from '../step';
import { type clusterAccessOf, type FirewallRules, hostRules, podRules } from './firewall-rules';

export const firewallFolder = '/etc/slipway/firewall';
const program = `${firewallFolder}/firewall.sh`;
const unitName = 'slipway-firewall.service';
const unitPath = `/etc/systemd/system/${unitName}`;

/** Before the network is up, and after services that replace all rules at boot. */
const unit = `[Unit]
Description=Slipway's host firewall
DefaultDependencies=no
After=local-fs.target systemd-modules-load.service systemd-sysctl.service nftables.service iptables.service ip6tables.service netfilter-persistent.service
Wants=network-pre.target
Before=network-pre.target kubelet.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/bash ${program} load
ExecReload=/bin/bash ${program} load
ExecStop=/bin/bash ${program} unload

[Install]
WantedBy=multi-user.target
`;

export type FirewallHost = {
  plan: Plan;
  facts: FactsByHost;
  host: PlanHost;
  cluster?: ReturnType<typeof clusterAccessOf>;
};
type Place = Pick<StepDraft, 'phase' | 'needs' | 'reaches'>;

const ruleFiles = (name: string, { v4, v6 }: FirewallRules): StepFile[] => [
  file(`${firewallFolder}/${name}.v4`, '0644', v4),
  file(`${firewallFolder}/${name}.v6`, '0644', v6),
];

/** A reload replaces the rules in one transaction; a restart would open the host in between. */
function loading(action: string, host: PlanHost, files: StepFile[], place: Place): Step {
  return step({
    ...place,
    action,
    host: host.name,
    files,
    observe: `${filesInPlace(files)}
systemctl is-enabled --quiet ${unitName} && bash ${program} check 2>/dev/null || exit 1`,
    act: `systemctl is-enabled --quiet ${unitName} 2>/dev/null || systemctl enable --quiet ${unitName}
[ "$(systemctl show -p NeedDaemonReload ${unitName})" = NeedDaemonReload=no ] || systemctl daemon-reload
systemctl reload-or-restart ${unitName} || { journalctl -u ${unitName} -n 10 --no-pager >&2; exit 1; }`,
    verify: `bash ${program} check
systemctl is-enabled --quiet ${unitName} || { echo '${unitName} does not start at boot' >&2; exit 1; }
echo 'The rules in ${firewallFolder} are loaded'`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  });
}

export function firewall({ plan, facts, host, cluster }: FirewallHost, place: Place): Step {
  const files = [
    file(program, '0644', `${scriptFile('lib/runbook/closed/firewall.sh')}\n`),
    file(unitPath, '0644', unit),
    ...ruleFiles('hosts', hostRules(plan, host, facts, cluster)),
  ];
  return loading('firewall', host, files, place);
}

/** A step of its own: on a running cluster, the platform's pods may need a port until their manifests are updated. */
export const podFirewall = ({ plan, facts, host, cluster }: FirewallHost, place: Place): Step =>
  loading('firewall-pods', host, ruleFiles('pods', podRules(plan, host, facts, cluster)), place);

/** For a host that leaves the cluster. */
export function removeFirewall(host: PlanHost, place: Place): Step {
  const removed = `[ ! -e ${unitPath} ] && [ ! -e ${firewallFolder} ]`;
  return step({
    ...place,
    action: 'firewall-remove',
    host: host.name,
    observe: `# the folder is removed last
${removed} || exit 1`,
    act: `[ ! -e ${unitPath} ] || systemctl disable --now --quiet ${unitName}
[ ! -e ${program} ] || bash ${program} unload
rm -rf ${unitPath} ${firewallFolder}
systemctl daemon-reload`,
    verify: `[[ "$(iptables-save -t mangle 2>/dev/null)" != *SLIPWAY-* ]] && ${removed} || { echo 'The firewall rules or files are still present' >&2; exit 1; }
echo 'The firewall is removed'`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  });
}
