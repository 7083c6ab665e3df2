import type { FactsByHost } from '@/lib/plan/facts';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import { scriptFile } from '@/lib/text/script-file';
import type { Step, StepFile } from '../runbook';
import { file, type StepDraft, scriptHead, step, verifyFilesScript } from '../step';
import { enforcerFunctions } from './enforcer';
import { type clusterAccessOf, type FirewallRules, hostRules, podRules } from './firewall-rules';

export const firewallFolder = '/etc/slipway/firewall';
export const firewallProgram = `${firewallFolder}/firewall.sh`;
const unitName = 'slipway-firewall.service';
const unitPath = `/etc/systemd/system/${unitName}`;

/** The unit starts before the network is up, and after services that replace all firewall rules at boot. */
const unit = `[Unit]
Description=Slipway's host firewall
DefaultDependencies=no
After=local-fs.target systemd-modules-load.service systemd-sysctl.service nftables.service iptables.service ip6tables.service netfilter-persistent.service
Wants=network-pre.target
Before=network-pre.target kubelet.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/bash ${firewallProgram} load
ExecReload=/bin/bash ${firewallProgram} load
ExecStop=/bin/bash ${firewallProgram} stop

[Install]
WantedBy=multi-user.target
`;

const watchName = 'slipway-firewall-watch.service';
const watchPath = `/etc/systemd/system/${watchName}`;
const watchProgram = `${firewallFolder}/watch.sh`;
const watchScript = `${scriptHead}${enforcerFunctions}
${scriptFile('lib/runbook/firewall/watch.sh', { program: firewallProgram })}
while sleep 10; do restore_rules; done
`;
const watchUnit = `[Unit]
Description=Restores flushed rules of Slipway's host firewall and of NetworkPolicy
After=${unitName}

[Service]
ExecStart=/bin/bash ${watchProgram}
Restart=always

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

/** Uses a reload, which replaces the rules atomically. A restart would briefly leave the host unprotected. */
function loading(action: string, host: PlanHost, files: StepFile[], place: Place): StepDraft {
  return {
    ...place,
    action,
    host: host.name,
    files,
    observe: `${verifyFilesScript(files)}
systemctl is-enabled --quiet ${unitName} && systemctl is-active --quiet ${unitName} && bash ${firewallProgram} check 2>/dev/null || exit 1`,
    act: `systemctl is-enabled --quiet ${unitName} 2>/dev/null || systemctl enable --quiet ${unitName}
[ "$(systemctl show -p NeedDaemonReload ${unitName})" = NeedDaemonReload=no ] || systemctl daemon-reload
systemctl reload-or-restart ${unitName} || { journalctl -u ${unitName} -n 10 --no-pager >&2; exit 1; }`,
    verify: `bash ${firewallProgram} check
systemctl is-enabled --quiet ${unitName} || { echo '${unitName} does not start at boot' >&2; exit 1; }
echo 'The rules in ${firewallFolder} are loaded'`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  };
}

export function firewall({ plan, facts, host, cluster }: FirewallHost, place: Place): Step {
  const files = [
    file(firewallProgram, '0644', `${scriptFile('lib/runbook/firewall/firewall.sh')}\n`),
    file(unitPath, '0644', unit),
    ...ruleFiles('hosts', hostRules(plan, host, facts, cluster)),
  ];
  return step(loading('firewall', host, files, place));
}

/**
 * Applies the pod rules in a separate step, because running platform pods may need a port until their manifests are
 * updated.
 */
export const podFirewall = ({ plan, facts, host, cluster }: FirewallHost, place: Place): Step =>
  step(loading('firewall-pods', host, ruleFiles('pods', podRules(plan, host, facts, cluster)), place));

/** Updates pod firewall rules on a running cluster before hosts join. Nodes without rules wait for `podFirewall`. */
export function podFirewallBeforeJoin({ plan, facts, host, cluster }: FirewallHost, place: Place): Step {
  const draft = loading('firewall-pods-early', host, ruleFiles('pods', podRules(plan, host, facts, cluster)), place);
  const skip = `[ ! -e /etc/kubernetes/kubelet.conf ] || [ -e ${firewallFolder}/pods.v4 ] || exit 0`;
  return step({ ...draft, observe: `${skip}\n${draft.observe}` });
}

export function firewallWatch(host: PlanHost, place: Place): Step {
  const files = [file(watchProgram, '0644', watchScript), file(watchPath, '0644', watchUnit)];
  const runs = `systemctl is-enabled --quiet ${watchName} && systemctl is-active --quiet ${watchName}`;
  return step({
    ...place,
    action: 'firewall-watch',
    host: host.name,
    files,
    reloads: true,
    observe: `${verifyFilesScript(files)}\n${runs} || exit 1`,
    act: `systemctl enable --no-reload --quiet ${watchName}
systemctl daemon-reload
systemctl restart ${watchName}`,
    verify: `${runs} || { journalctl -u ${watchName} -n 10 --no-pager >&2; exit 1; }
echo '${watchName} is running'`,
    estimateSeconds: 1,
  });
}

/** Removes the firewall from a host that leaves the cluster. */
export function removeFirewall(host: PlanHost, place: Place): Step {
  const removed = `[ ! -e ${watchPath} ] && [ ! -e ${unitPath} ] && [ ! -e ${firewallFolder} ]`;
  return step({
    ...place,
    action: 'firewall-remove',
    host: host.name,
    observe: `# the folder is removed last
${removed} || exit 1`,
    act: `[ ! -e ${watchPath} ] || systemctl disable --now --quiet ${watchName}
[ ! -e ${unitPath} ] || systemctl disable --now --quiet ${unitName}
[ ! -e ${firewallProgram} ] || bash ${firewallProgram} unload
rm -rf ${watchPath} ${unitPath} ${firewallFolder}
systemctl daemon-reload`,
    verify: `[[ "$(iptables-save -t mangle 2>/dev/null)" != *SLIPWAY-* ]] && ${removed} || { echo 'The firewall rules or files are still present' >&2; exit 1; }
echo 'The firewall is removed'`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  });
}
