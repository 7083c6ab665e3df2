import { scriptFile } from '@/lib/text/script-file';

/**
 * Defines the bash function `components_ready`, which succeeds when all replicas of every RbdComponent are Ready, and
 * prints the others. Replica counts come from the status, because the operator sets some itself (rbd-chaos runs per
 * build node). The operator doesn't recheck a Ready component, so pods and rollouts are checked too, for components
 * that are required or have pods here (others may use another namespace).
 * @param idle components for which the operator creates no pods in this plan
 */
export const componentsReady = (needed: string[], idle: string[] = []) =>
  scriptFile('lib/runbook/rainbond/platform/components-ready.sh', {
    needed_components: needed.join(' '),
    idle_components: idle.join(' '),
  });
