import { scriptFile } from '@/lib/text/script-file';

/** Set on rbd-gateway while its hosts are pinned, from a host removal until the next install. */
export const pinnedGatewaysKey = 'slipway.io/kept-hosts';

/**
 * Bash that stops the operator. It reconciles a component when that changes, not when RainbondCluster does, so it must
 * start after Helm to apply all new values. If left running, it would also roll out each component twice.
 */
export const stopOperatorScript = (replicas: number): string =>
  scriptFile('lib/runbook/rainbond/platform/operator-stops.sh', { operator_replicas: replicas });

/**
 * Bash that restarts the operator and waits until it is active; it then reconciles all components within seconds. A
 * first install needn't wait, because components can't be Ready before that.
 */
export const startOperatorScript = scriptFile('lib/runbook/rainbond/platform/operator-starts.sh', {
  kept_annotation: pinnedGatewaysKey,
});
