import { lineOf } from '@/lib/modules/of-plan';
import { scriptFile } from '@/lib/text/script-file';
import type { Step } from '../../runbook';
import { waitFor } from '../../step';
import { clusterStep } from '../cluster-step';
import { builtInRegistry } from '../images/registry';
import type { RainbondTarget } from '../target';
import { architectures } from './elf';
import { exitProgram } from './exit-program';
import { proved } from './proved';
import { pushImage } from './push-image';

/**
 * Pushes an image to the built-in registry through the endpoint and pulls it as goodrain.me on every node, which tests
 * hosts files and containerd. Null for an external registry, which preflight tests, and for 5.17, which doesn't manage
 * hosts files.
 */
export function rainbondRegistryTestStep(target: RainbondTarget, needs: string[]): Step | null {
  if (target.plan.registry.kind !== 'built-in' || !lineOf(target.rainbond.kind).provesRegistry) return null;
  const kept = proved(target, 'slipway-registry-proved');
  return clusterStep(target, {
    action: 'rainbond-registry-proof',
    phase: 'proof',
    needs,
    observe: `${kept}
wanted=$(proof_key 2>/dev/null) || exit 1
[ "$(proved_for 2>/dev/null)" = "$wanted" ] || exit 1`,
    act: `${kept}
${waitFor}
${pushImage(target)}
write_programs() {
${architectures.map((name) => `  base64 -d > root/exit-${name} <<< ${exitProgram(name).toString('base64')}`).join('\n')}
}
${scriptFile('lib/runbook/rainbond/verify/registry-proof.act.sh')}`,
    verify: `${kept}
[ "$(proved_for)" = "$(proof_key)" ] || { echo 'Image pulls from the built-in registry have not been verified for the current nodes' >&2; exit 1; }
echo 'Every node can pull images from ${builtInRegistry}'`,
    deadlineSeconds: { act: 600 },
    estimateSeconds: 15,
  });
}
