import type { z } from 'zod';
import { type PreparedOperation, refusal } from '../prepared';
import { reach } from '../reached-host';
import { isDown, prepareHostOperation } from '../restart-hosts/inspect';
import { actionsAmong, line, refuseUnacceptedRisks, risksAndSteps } from '../restart-hosts/risks';
import { compileMaintenanceEnd } from './compile';
import type { endMaintenance } from './operation';

/**
 * Allows ending maintenance while the host is still down. A host with a new operating system needs an install, which
 * maintenance mode blocks.
 */
export const prepareMaintenanceEnd = (
  planId: string,
  form: z.output<typeof endMaintenance.form>,
): Promise<PreparedOperation> =>
  prepareHostOperation(planId, form, async (now) => {
    const { layout, demoted = [] } = now;
    const maintenance = [...now.maintenance, ...demoted];
    const { host } = form;
    if (maintenance.length === 0) return refusal('none');
    const choices = { host: maintenance.map((name) => ({ value: name, text: name })) };
    if (!maintenance.includes(host)) return { choices, ...refusal('choose', { names: maintenance.join(', ') }) };
    const down = isDown(now, host);
    const out = now.out.filter((name) => down || name !== host);
    const risks = down ? line('down', [host]) : [];
    const chosen = layout.plan.hosts.find(({ name }) => name === host);
    const unreachable = !chosen || (await reach(chosen)) !== '';
    const runbook = compileMaintenanceEnd(layout, host, out, unreachable);
    const steps = [
      'uncordon',
      ...actionsAmong(runbook, ['restore-vip-priority', 'restore-mysql-weight']),
      ...(down || unreachable ? ['last-choice'] : []),
      ...(out.length > 0 ? [] : ['gate']),
    ];
    return {
      choices,
      ...refuseUnacceptedRisks(risks, form),
      runbook,
      sections: async () => risksAndSteps(risks, steps, [host]),
    };
  });
