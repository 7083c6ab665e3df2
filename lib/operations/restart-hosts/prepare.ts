import type { z } from 'zod';
import { readCurrentApplications } from '@/lib/cluster/cluster-now';
import { replicationPeers } from '@/lib/plan/hosts/peers';
import { acceptedPods } from '../accepted-pods';
import { withAffectedApplications } from '../affected-applications';
import { parseHostNames } from '../named-hosts';
import { type PreparedOperation, refusal } from '../prepared';
import { reach } from '../reached-host';
import { compileRestart, compileUndrainedRestart, isDrained } from './compile';
import { type CurrentHostState, type Decision, isDown, prepareHostOperation } from './inspect';
import type { restartHosts } from './operation';
import { downtimeRisks, line, refuseUnacceptedRisks, risksAndSteps } from './risks';

type Form = z.output<typeof restartHosts.form>;

/** Uses the installed plan and the currently running pods. */
export const prepareRestart = (planId: string, form: Form): Promise<PreparedOperation> =>
  prepareHostOperation(planId, form, (now) => {
    const { layout, running, maintenance, drains } = now;
    const { plan } = layout;
    const asked = parseHostNames(plan, form.only);
    if (asked.unknown.length > 0) return refusal('no-such-host', { names: asked.unknown.join(', ') });
    const names = asked.names.length > 0 ? [...new Set(asked.names)] : plan.hosts.map(({ name }) => name);
    const only = names.length === 1 ? names[0] : undefined;
    if (only && (isDown(now, only) || maintenance.includes(only))) return withoutDrain(planId, now, only, form);
    if (maintenance.length > 0) return refusal('in-maintenance', { names: maintenance.join(', ') });
    const ill = now.ill.filter((name) => name !== only);
    if (ill.length > 0) return refusal('unhealthy', { names: ill.join(', ') });
    if (running.newest !== plan.kubernetes.version) return refusal('other-version', { found: running.newest });
    const risks = downtimeRisks(
      now,
      names,
      names.filter((name) => isDrained(plan, name)),
    );
    const sections = risksAndSteps(risks, ['gate', 'drain', 'reboot', 'return'], names);
    return {
      ...refuseUnacceptedRisks(risks, form),
      runbook: compileRestart(layout, names, acceptedPods(drains)),
      sections: async () => withAffectedApplications(sections, await readCurrentApplications(planId), 'reboot', names),
    };
  });

async function withoutDrain(planId: string, now: CurrentHostState, name: string, form: Form): Promise<Decision> {
  const { layout, ill, out, maintenance, drains } = now;
  const host = layout.plan.hosts.find((each) => each.name === name);
  const peers = replicationPeers(layout.plan, name, ill);
  if (peers.length > 0) return refusal('peers', { host: name, names: peers.join(', ') });
  if (!host || (name in drains && drains[name]?.nodes[name] === undefined))
    return refusal('no-such-host', { names: name });
  const problem = await reach(host);
  if (problem) return refusal('unreachable', { host: name, problem });
  const others = out.filter((each) => each !== name);
  const risks = [...line('others', others), ...downtimeRisks(now, [name], [])];
  const stays = maintenance.includes(name);
  const sections = risksAndSteps(risks, ['undrained', 'reboot', stays ? 'stays' : 'ready'], [name]);
  return {
    ...refuseUnacceptedRisks(risks, form),
    runbook: compileUndrainedRestart(layout, name, stays ? out : others),
    sections: async () => withAffectedApplications(sections, await readCurrentApplications(planId), 'cut-off', [name]),
  };
}
