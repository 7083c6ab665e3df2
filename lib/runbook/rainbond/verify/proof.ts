import type { Step } from '../../runbook';
import { recheckWithRetry, waitFor } from '../../step';
import { unusedComponentsOf } from '../chart/values';
import { clusterStep } from '../cluster-step';
import { componentsOf } from '../platform/components';
import { componentsReady } from '../platform/components-ready';
import type { RainbondTarget } from '../target';

/** Final check that all components are still Ready after the later changes. */
export function rainbondReady(target: RainbondTarget, needs: string[]): Step {
  const ready = componentsReady(componentsOf(target), unusedComponentsOf(target));
  return clusterStep(target, {
    action: 'rainbond-ready',
    phase: 'proof',
    needs,
    observe: `${ready}
components_ready >/dev/null 2>&1 || exit 1`,
    act: `${ready}
${waitFor}
wait_for 300 'all components' components_ready`,
    verify: `${ready}
${recheckWithRetry('components_ready')}
components`,
    deadlineSeconds: { act: 330 },
    estimateSeconds: 1,
  });
}
