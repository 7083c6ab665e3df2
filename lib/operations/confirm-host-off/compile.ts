import { outOfService } from '@/lib/kubernetes/out-of-service';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import { hostService } from '@/lib/runbook/host-service';
import { type Runbook, runbookSchema, type Step } from '@/lib/runbook/runbook';
import { step } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import { probeScript } from './probe';

const phase = 'confirm-host-off';
const script = (name: string) =>
  scriptFile(`lib/operations/confirm-host-off/${name}.sh`, {
    taint_key: outOfService.key,
    taint_value: outOfService.value,
  });

/**
 * Installs the service that removes the taint. It runs on the control planes, so a host can rejoin while Slipway is
 * down. The service stays installed, because an etcd restore can bring the taint back.
 */
function returnService({ name }: PlanHost, needs: string[]): Step {
  const loop = 'while :; do if untaint_returned; then sleep 30; else sleep 5; fi; done';
  return step({
    action: 'host-return-service',
    host: name,
    phase,
    needs,
    ...hostService(
      'host-return',
      "Remove Slipway's out-of-service taint from nodes that have returned",
      `${script('untaint')}\n${loop}`,
    ),
  });
}

/**
 * @param witnesses the other hosts that Slipway can reach
 * @param runner a Ready control plane among them
 */
export function compileHostOff(plan: Plan, host: PlanHost, witnesses: PlanHost[], runner: PlanHost): Runbook {
  const probe = probeScript(plan, host);
  const ids = (steps: Step[]) => steps.map(({ id }) => id);
  const checks = witnesses.map(({ name }) =>
    step({
      action: 'host-off-check',
      host: name,
      phase,
      needs: [],
      observe: 'exit 1',
      act: "echo 'Checking whether the host answers'",
      verify: `${probe}\nrequire_silence`,
      estimateSeconds: 4,
    }),
  );
  const services = witnesses
    .filter(({ roles }) => roles.includes('control-plane'))
    .map((each) => returnService(each, ids(checks)));
  const functions = `${probe}\n${script('taint')}`;
  const taint = step({
    action: 'host-off-taint',
    host: runner.name,
    phase,
    needs: ids(services),
    observe: 'exit 1',
    // Checks again, because a run that resumes after a restart of Slipway skips the steps that have succeeded.
    act: `${functions}\nrequire_silence\ntaint_node`,
    verify: `${functions}\nwait_for 180 'Kubernetes to release the StatefulSet pods' pods_released`,
    deadlineSeconds: { verify: 300 },
    estimateSeconds: 20,
  });
  return runbookSchema.parse({
    formatVersion: 1,
    kind: 'confirm-host-off',
    plan: plan.name,
    hosts: witnesses.map(({ name, address, roles }) => ({ name, address, roles })),
    phases: [{ id: phase }],
    secrets: [],
    // Repeat the probes on retry: the host may be running again and reachable from only some of the other hosts.
    steps: [...checks, ...services, { ...taint, renews: ids(checks) }],
    watch: null,
  });
}
