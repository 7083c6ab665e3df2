import { quote } from '@/lib/text/quote';
import type { Target } from '../context';
import { render } from '../render';
import type { Step } from '../runbook';
import { step } from '../step';
import { finalHealthCheckStep, type GateLayout, healthGate } from './health-gate';
import { chainSteps, lastOf } from './in-turn';

export const rollingPhase = 'rolling';

/** One rolling pass over the hosts. `gate` is the action name of its health checks. */
export type Round = { gate: string; hosts: Target[]; stepsOf(host: Target): Step[] };

/**
 * Applies configuration changes one host at a time. Health checks run on a control plane and can't tell whether a host
 * needs a change, so each host reports that first. Otherwise an unchanged plan would wait for services that its later
 * steps repair.
 */
export function rollingUpdateSteps(layout: GateLayout, rounds: Round[], needs: string[]): Step[] {
  const turns = rounds
    .flatMap(({ gate, hosts, stepsOf }) => hosts.map((host) => ({ gate, host, steps: stepsOf(host) })))
    .map((turn, index) => ({ ...turn, output: `changes-${index}` }));
  const reports = [...Map.groupBy(turns, ({ host }) => host)].map(([host, own]) =>
    step({
      ...{ action: 'find-changes', host: host.name, phase: rollingPhase, needs },
      ...{ observe: 'exit 0', act: 'true', verify: 'true', estimateSeconds: 0 },
      outputs: own.map(({ output, steps }) => {
        const upToDate = steps.map((each) => `bash -c ${quote(render(each, { secrets: {}, outputs: {} }).observe)}`);
        const read = `if { ${upToDate.join(' && ')}; } > /dev/null 2>&1 < /dev/null; then echo none; else echo pending; fi`;
        return { id: output, secret: false, read };
      }),
    }),
  );
  const unlessPending = (some: typeof turns) =>
    `changes='${some.map(({ output }) => `@{output:${output}}`).join(' ')}'\n[[ $changes == *pending* ]] || exit 0`;
  const steps = chainSteps(
    turns.flatMap((turn) => {
      const place = { host: turn.host, runner: layout.first, phase: rollingPhase };
      const gate = healthGate(layout, place, unlessPending([turn]), turn.gate);
      return [gate, ...turn.steps.map((each) => ({ ...each, phase: rollingPhase, renews: [gate.id] }))];
    }),
    reports.map(({ id }) => id),
  );
  return [...reports, ...steps, finalHealthCheckStep(layout, rollingPhase, lastOf(steps), unlessPending(turns))];
}
