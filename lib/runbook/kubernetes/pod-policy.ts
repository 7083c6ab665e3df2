import { policyApiVersion } from '@/lib/plan/kubernetes/failover';
import type { Plan } from '@/lib/plan/schema';
import type { Document } from '../overridden-file';

type PodPolicy = {
  name: string;
  namespaces: { operator: 'In' | 'NotIn'; values: string[] };
  /** CEL expressions by name. A pod must match all of them. */
  conditions: Record<string, string>;
  /** A CEL expression for a list of JSON patches. */
  patch: string;
};

/** A MutatingAdmissionPolicy that changes new pods for a faster failover, and its binding. */
export function podPolicy(plan: Plan, { name, namespaces, conditions, patch }: PodPolicy): Document[] {
  const apiVersion = policyApiVersion(plan);
  const metadata = { name };
  return [
    {
      ...{ apiVersion, kind: 'MutatingAdmissionPolicy', metadata },
      spec: {
        // Admit the pod even if the policy fails. The only effect is a slower failover.
        failurePolicy: 'Ignore',
        reinvocationPolicy: 'Never',
        matchConstraints: {
          namespaceSelector: { matchExpressions: [{ key: 'kubernetes.io/metadata.name', ...namespaces }] },
          resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
        },
        matchConditions: Object.entries(conditions).map(([name, expression]) => ({ name, expression })),
        mutations: [{ patchType: 'JSONPatch', jsonPatch: { expression: patch } }],
      },
    },
    { apiVersion, kind: 'MutatingAdmissionPolicyBinding', metadata, spec: { policyName: name } },
  ];
}
