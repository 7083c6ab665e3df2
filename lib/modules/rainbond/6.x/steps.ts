import { storageClassOf } from '@/lib/plan/kubernetes/storage-class';
import type { Document } from '@/lib/runbook/overridden-file';
import {
  consoleOf,
  databasesOf,
  imageHubOf,
  operatorVariables,
  placesOf,
} from '@/lib/runbook/rainbond/chart/values-common';
import { consoleVariables } from '@/lib/runbook/rainbond/console/console-variables';
import { hubPasswordVariable, needsHubPassword } from '@/lib/runbook/rainbond/images/hub-password';
import type { RainbondTarget } from '@/lib/runbook/rainbond/target';
import type { RainbondSteps } from '../../module';

/**
 * Values for chart `rainbond/rainbond` 6.x. The chart has no storage value: the operator's STORAGE_CLASS_NAME sets the
 * class for the Rainbond console, registry, monitor and MinIO. The default is local-path.
 */
function values(target: RainbondTarget): Document {
  const { plan, rainbond } = target;
  const storage = storageClassOf(plan);
  const shared = rainbond.kind === '6.x' && rainbond.sharedVolumes && storage;
  const variables: Document[] = [
    ...(shared ? [{ name: 'STORAGE_CLASS_NAME', value: storage.name }] : []),
    ...operatorVariables(target),
    // A variable in the raw values would be merged with this one, and `value` and `valueFrom` are mutually exclusive.
    ...(needsHubPassword(target) && !rainbond.values.includes(hubPasswordVariable.name) ? [hubPasswordVariable] : []),
  ];
  return {
    ...(variables.length > 0 ? { operator: { env: variables } } : {}),
    Cluster: {
      imageHub: imageHubOf(target),
      ...databasesOf(target),
      ...placesOf(target),
      containerdRuntimePath: target.containerdRuntimePath,
    },
    Component: { rbd_app_ui: consoleOf(target, consoleVariables(target)) },
  };
}

const steps: RainbondSteps = { values };
export default steps;
