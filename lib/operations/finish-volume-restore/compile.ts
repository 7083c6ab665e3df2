import type { Runbook } from '@/lib/runbook/runbook';
import {
  type Draft,
  inSequence,
  startApplication,
  stopApplication,
  unused,
  type VolumeOrder,
} from '../restore-volume/compile';
import { claimIsBound, onMounted } from '../volumes/steps';

/** Both ways start the application, which a restore that failed has left stopped. */
export function compileVolumeFinish(order: VolumeOrder, rollback: boolean): Runbook {
  const { volume, copy } = order;
  const kept = `-n ${volume.namespace} persistentvolumeclaim ${copy} --ignore-not-found`;
  const back: Draft = {
    action: 'restore-volume-rollback',
    act: unused(volume),
    transfer: {
      kind: 'local',
      ...onMounted('pack_folder "$volume1" | replace_folder "$volume0"', volume, { more: [copy] }),
    },
    verify: claimIsBound(volume),
    estimateSeconds: 30,
  };
  return inSequence(order, 'finish-volume-restore', [
    ...(rollback ? [stopApplication(volume), back] : []),
    startApplication(volume),
    {
      action: 'restore-volume-release',
      act: `kubectl delete ${kept} --timeout=300s`,
      verify: `left=$(kubectl get ${kept} -o name)\n[ -z "$left" ]`,
      estimateSeconds: 5,
    },
  ]);
}
