import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import type { Step } from '../../runbook';
import { stepId } from '../../step';
import { clusterStep } from '../cluster-step';
import type { RainbondTarget } from '../target';

/** The operator's annotations, and the labels that Slipway gives to the same roles (taints-and-labels.ts). */
const marks = {
  gateway: { annotation: 'rainbond.io/gateway-node', label: 'slipway.io/gateway' },
  build: { annotation: 'rainbond.io/chaos-node', label: 'slipway.io/build' },
} as const;

export function rainbondNodes(target: RainbondTarget): Step {
  const wanted = target.nodes.flatMap((node) =>
    (['gateway', 'build'] as const).flatMap((role) => (node[role] ? [{ name: node.name, ...marks[role] }] : [])),
  );
  const check = scriptFile('lib/runbook/rainbond/platform/node-marks.sh', {
    wanted_marks: wanted.map(({ name, annotation, label }) => `${name} ${annotation} ${label}`).join('\n'),
  });
  return clusterStep(target, {
    action: 'rainbond-nodes',
    phase: 'rainbond',
    needs: [stepId('rainbond-namespace', { name: target.runner.host })],
    observe: `${check}
marked >/dev/null 2>&1 || exit 1`,
    act: wanted
      .flatMap(({ name, annotation, label }) => [
        `kubectl annotate --overwrite node ${quote(name)} ${annotation}=true`,
        `kubectl label --overwrite node ${quote(name)} ${label}=true`,
      ])
      .join('\n'),
    verify: `${check}
marked || exit 1
echo 'Gateway and build nodes are labeled and annotated'`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  });
}
