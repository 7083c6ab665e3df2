import { traitsOf } from '@/lib/modules/of-plan';
import type { Plan } from '@/lib/plan/schema';
import { recheckWithRetry, type StepDraft, waitFor } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';

type Draft = Omit<StepDraft, 'host' | 'phase' | 'needs'>;

/** Moves a host's data to hosts with enough free space, before the host is drained for removal. */
export function storageEvacuationSteps({ storage }: Plan, node: string): Draft[] {
  const { script, forgetsHosts } = traitsOf('storage', storage.kind).operations ?? {};
  if (!script || !forgetsHosts) return [];
  const functions = scriptFile(script, { node });
  return [
    {
      action: 'storage-leave-host',
      observe: `${functions}\nstorage_left_host > /dev/null || exit 1`,
      act: `${functions}\n${waitFor}\nleave_host 3600`,
      verify: `${functions}\n${recheckWithRetry('storage_left_host')}\necho "No volume depends on $node"`,
      deadlineSeconds: { act: 3840 },
      estimateSeconds: 60,
    },
  ];
}

/** Removes a host from the storage cluster after its Node is deleted. */
export function storageHostRemovalSteps({ storage }: Plan, node: string): Draft[] {
  const { script, forgetsHosts } = traitsOf('storage', storage.kind).operations ?? {};
  if (!script || !forgetsHosts) return [];
  const functions = scriptFile(script, { node });
  return [
    {
      action: 'storage-forget-host',
      observe: `${functions}\nstorage_forgot_host > /dev/null || exit 1`,
      act: `${functions}\n${waitFor}\nwait_for 600 'the storage to release the host' forget_host`,
      verify: `${functions}\n${recheckWithRetry('storage_forgot_host')}\necho "Removed $node from the storage cluster"`,
      deadlineSeconds: { act: 720 },
      estimateSeconds: 10,
    },
  ];
}

/**
 * Restarts the storage controllers, which still cache newer state after an etcd restore.
 * @param whole no host is lost, so volumes can become healthy.
 */
export function storageRestartSteps({ storage }: Plan, whole: boolean): Draft[] {
  const { stateInEtcd, operations } = traitsOf('storage', storage.kind);
  if (!stateInEtcd || !operations) return [];
  const { namespace, daemonSet } = stateInEtcd;
  const kubectl = (verb: string) => `kubectl -n ${namespace} ${verb} daemonset ${daemonSet}`;
  // A volume that was deleted after the snapshot returns without data, so missing replicas are only reported.
  const healthy = `${scriptFile(operations.script, { node: '' })}\n${waitFor}\nwait_for 3000 'replicas to be rebuilt' storage_is_settled\nstorage_is_whole || echo 'Check these volumes on the cluster page'`;
  return [
    {
      action: 'storage-restart',
      observe: `found=$(${kubectl('get')} --ignore-not-found -o name) || exit 3\n[ -z "$found" ] || exit 1`,
      act: kubectl('rollout restart'),
      verify: `${kubectl('rollout status')} --timeout=600s\n${whole ? healthy : ''}`,
      deadlineSeconds: { verify: 3720 },
      estimateSeconds: 60,
    },
  ];
}
