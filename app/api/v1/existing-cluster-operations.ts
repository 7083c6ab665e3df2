import * as clusters from '@/app/plans/cluster-actions';
import { describedSchema, type Operation, operation } from './operation';

const look = describedSchema('`state` is read with what the cluster is, or says why it could not be read');

export const existingClusterOperations: Operation[] = [
  operation(
    'POST /clusters/look',
    'lookAtCluster',
    'Reads an existing cluster by its kubeconfig. Stores nothing.',
    clusters.previewExistingCluster,
    look,
  ),
  operation(
    'POST /clusters/import',
    'importCluster',
    'Stores a kubeconfig and makes a plan of its cluster.',
    clusters.createPlanOfCluster,
    describedSchema('`planId`, or a `state` that says why the cluster could not be read'),
  ),
  operation(
    'POST /clusters/read',
    'readClusterOfPlan',
    'Reads the existing cluster that a plan names.',
    clusters.readClusterOfPlan,
    look,
  ),
];
