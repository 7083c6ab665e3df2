import type { FactsByHost } from '@/lib/plan/facts';
import { isClosed } from '@/lib/plan/network/admin-networks';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import { firewallFolder } from '../closed/firewall';
import { keepsFirewall } from '../host-security';
import type { Step } from '../runbook';
import { file, filesInPlace, type StepDraft, step, stepId } from '../step';
import { admittedBy, siteFirewallRules } from './rules';

const watch = 'slipway-firewall-watch.service';
const program = `bash ${firewallFolder}/firewall.sh`;
const watchUnit = `[Unit]
Description=Restores Slipway's host firewall after firewalld has emptied iptables
After=slipway-firewall.service firewalld.service

[Service]
ExecStart=/bin/bash -c 'while sleep 10; do ! systemctl is-active --quiet slipway-firewall || ${program} check || ${program} load; done'
Restart=always

[Install]
WantedBy=multi-user.target
`;

/** A step for each host whose own firewall stays on. Where the plan has admin networks, it follows that host's step `firewall`. */
export function siteFirewalls(
  plan: Plan,
  facts: FactsByHost,
  hosts: PlanHost[],
  place: Pick<StepDraft, 'phase' | 'needs' | 'reaches'>,
): Step[] {
  const guarded = hosts.filter(({ name }) => facts[name]?.firewall && keepsFirewall(plan, facts[name]));
  if (guarded.length === 0) return [];
  const admitted = admittedBy(plan, facts);
  return guarded.map((host) => {
    const rules = siteFirewallRules(plan, host, admitted);
    const watched = isClosed(plan) && facts[host.name]?.firewall?.names.includes('firewalld');
    const files = watched ? [file(`/etc/systemd/system/${watch}`, '0644', watchUnit)] : [];
    return step({
      ...place,
      needs: isClosed(plan) ? [stepId('firewall', host)] : place.needs,
      action: 'site-firewall',
      host: host.name,
      files,
      observe: `${watched ? `${filesInPlace(files)}\nsystemctl is-active --quiet ${watch} || exit 1\n` : ''}${rules}
firewall_is_open > /dev/null || exit 1`,
      act: `${rules}
firewall_is_open > /dev/null || open_firewall${watched ? `\nsystemctl enable --now --quiet ${watch}` : ''}`,
      verify: `${rules}
firewall_is_open >&2
echo 'The firewall allows cluster traffic'`,
      deadlineSeconds: { act: 600 },
      estimateSeconds: 8,
    });
  });
}
