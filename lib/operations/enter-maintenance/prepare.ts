import type { z } from 'zod';
import { readCurrentApplications } from '@/lib/cluster/cluster-now';
import { acceptedPods } from '../accepted-pods';
import { withAffectedApplications } from '../affected-applications';
import { type PreparedOperation, refusal } from '../prepared';
import { reach } from '../reached-host';
import { isDrained } from '../restart-hosts/compile';
import { isDown, prepareHostOperation } from '../restart-hosts/inspect';
import { actionsAmong, downtimeRisks, line, refuseUnacceptedRisks, risksAndSteps } from '../restart-hosts/risks';
import { compileMaintenance } from './compile';
import type { enterMaintenance } from './operation';

/**
 * A running host can enter maintenance only while all other hosts are in service. A host that is already down is
 * exempt, because it doesn't reduce availability further.
 */
export const prepareMaintenance = (
  planId: string,
  form: z.output<typeof enterMaintenance.form>,
): Promise<PreparedOperation> =>
  prepareHostOperation(planId, form, async (now) => {
    const { layout, out, drains } = now;
    const { host: name } = form;
    const { hosts } = layout.plan;
    const choices = { host: hosts.map((host) => ({ value: host.name, text: `${host.name} (${host.address})` })) };
    const chosen = hosts.find((host) => host.name === name);
    if (!chosen) return { choices, ...refusal(name === '' ? 'choose' : 'no-such-host', { names: name }) };
    const down = isDown(now, name);
    const others = out.filter((each) => each !== name);
    if (!down && others.length > 0) return { choices, ...refusal('others', { names: others.join(', ') }) };

    const pods = !down && isDrained(layout.plan, name) ? acceptedPods(drains)[name] : undefined;
    const risks = down ? [] : downtimeRisks(now, [name], pods ? [name] : []);
    const unreachable = down || (await reach(chosen)) !== '';
    const runbook = compileMaintenance(layout, { name, down, unreachable, pods, out });
    const steps = [
      'gate',
      ...(unreachable ? ['no-ssh'] : []),
      ...actionsAmong(runbook, ['release-vips', 'demote-mysql']),
      ...(name in drains ? ['drain'] : []),
    ];
    const sections = [
      ...risksAndSteps(risks, down ? ['down'] : steps, [name]),
      { title: { text: 'meanwhile' }, lines: ['power', 'alerts', 'operations'].flatMap((text) => line(text, [name])) },
    ];
    return {
      choices,
      ...refuseUnacceptedRisks(risks, form),
      runbook,
      sections: async () =>
        withAffectedApplications(sections, await readCurrentApplications(planId), 'reboot', down ? [] : [name]),
    };
  });
