import { accessOperations } from './access-operations';
import { alertOperations } from './alert-operations';
import { bundleOperations } from './bundle-operations';
import { clusterOperations } from './cluster-operations';
import { credentialOperations } from './credential-operations';
import { existingClusterOperations } from './existing-cluster-operations';
import { hostOperations } from './host-operations';
import { installOperations } from './install-operations';
import type { Operation } from './operation';
import { peopleOperations } from './people-operations';
import { planOperations } from './plan-operations';
import { platformBackupOperations } from './platform-backup-operations';
import { preflightOperations } from './preflight-operations';
import { rainbondOperations } from './rainbond-operations';
import { runOperations } from './run-operations';
import { slipwayBackupOperations } from './slipway-backup-operations';
import { snapshotOperations } from './snapshot-operations';

/** All API operations, in the order of the API reference. */
export const operations: readonly Operation[] = [
  ...planOperations,
  ...hostOperations,
  ...credentialOperations,
  ...preflightOperations,
  ...installOperations,
  ...runOperations,
  ...clusterOperations,
  ...platformBackupOperations,
  ...snapshotOperations,
  ...rainbondOperations,
  ...existingClusterOperations,
  ...bundleOperations,
  ...slipwayBackupOperations,
  ...alertOperations,
  ...accessOperations,
  ...peopleOperations,
];
