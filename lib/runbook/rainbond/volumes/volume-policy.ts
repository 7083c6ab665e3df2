import { stringify } from 'yaml';
import { hasMutatingPolicies, policyApiVersion } from '@/lib/plan/kubernetes/failover';
import { localStorageClassName, redirectedClassOf } from '@/lib/plan/rainbond/application-volumes';
import { databaseNeedsPlacement } from '@/lib/plan/rainbond/database-placement';
import { quote, quoteAll } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import type { Step } from '../../runbook';
import { sha256 } from '../../sha256';
import { file, stepId, waitFor } from '../../step';
import { clusterStep } from '../cluster-step';
import { namespace, volumePolicyLabel } from '../names';
import type { RainbondTarget } from '../target';
import { prepareContainer, prepareVolumesPolicy } from './prepare-volumes';

const name = 'slipway-application-volumes';
/** With this label set to `true`, a namespace or a claim keeps `local-path`, and a pod gets no init container. */
const optOut = { key: 'slipway.io/local-volumes', operator: 'NotIn', values: ['true'] };

const patch = (path: string, value: unknown) =>
  `JSONPatch{op: "add", path: "${path}", value: ${JSON.stringify(value)}}`;

/**
 * rbd-worker hard-codes `local-path` and ReadWriteOnce (`worker/appm/volume`). Unlike a local volume, a network volume
 * doesn't pin its pods to one node, so claims shared by replicas or rolling updates must become ReadWriteMany.
 *
 * A Deployment's claim is named `manual<ID>`; a StatefulSet appends the pod name. The `stateless` label is unreliable,
 * because claims added in the Rainbond console lack it.
 */
function policySpec({ name: storageClass, shared }: { name: string; shared: boolean }) {
  const toClass = `[${patch('/spec/storageClassName', storageClass)}]`;
  const ofDeployment = 'has(object.metadata.name) && object.metadata.name.matches("^manual[0-9]+$")';
  const ofPlugin = 'has(object.metadata.labels) && "pluginID" in object.metadata.labels';
  const toMany = `(${ofDeployment}) || (${ofPlugin}) ? [${patch('/spec/accessModes', ['ReadWriteMany'])}] : []`;
  return {
    matchConstraints: {
      resourceRules: [
        { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['persistentvolumeclaims'] },
      ],
      namespaceSelector: { matchExpressions: [optOut] },
      objectSelector: { matchExpressions: [optOut] },
    },
    matchConditions: [
      {
        name: 'local-or-no-class',
        expression: `!has(object.spec.storageClassName) || object.spec.storageClassName == "${localStorageClassName}"`,
      },
      { name: 'no-existing-volume', expression: '!has(object.spec.volumeName) && !has(object.spec.selector)' },
    ],
    failurePolicy: 'Fail',
    reinvocationPolicy: 'Never',
    mutations: [{ patchType: 'JSONPatch', jsonPatch: { expression: shared ? `(${toMany}) + ${toClass}` : toClass } }],
  };
}

/**
 * The policy applies to Rainbond component claims in any namespace, and to claims from Helm charts and manifests in
 * team namespaces.
 */
const scopes = {
  components: { objectSelector: { matchExpressions: [{ key: 'service_id', operator: 'Exists' }] } },
  teams: {
    namespaceSelector: {
      matchLabels: { 'app.kubernetes.io/managed-by': 'rainbond' },
      matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: [namespace] }],
    },
  },
};

/** The operator sets no fsGroup for rbd-monitor, and Prometheus images usually run as `nobody`. */
const monitor = {
  namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
  objectSelector: { matchLabels: { name: 'rbd-monitor' } },
};

const withBindings = (policyName: string, spec: object, bindings: Record<string, object>) => [
  { kind: 'MutatingAdmissionPolicy', name: policyName, spec },
  ...Object.entries(bindings).map(([scope, matchResources]) => ({
    kind: 'MutatingAdmissionPolicyBinding',
    name: `${policyName}-${scope}`,
    spec: { policyName, matchResources },
  })),
];

/**
 * The operator ignores `affinity` and `tolerations` for rbd-db. This policy makes the pod respect NoSchedule taints,
 * like the storage driver.
 */
const databaseName = 'slipway-database-placement';
const databaseSpecs = {
  MutatingAdmissionPolicy: {
    matchConstraints: {
      resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
      objectSelector: { matchLabels: { name: 'rbd-db' } },
    },
    failurePolicy: 'Fail',
    reinvocationPolicy: 'Never',
    mutations: [
      {
        patchType: 'JSONPatch',
        jsonPatch: { expression: `[${patch('/spec/tolerations', [{ operator: 'Exists', effect: 'NoExecute' }])}]` },
      },
    ],
  },
  MutatingAdmissionPolicyBinding: { policyName: databaseName },
};

/**
 * Installs or removes the policy that puts new application volumes on the plan's storage. Null if the plan doesn't set
 * it.
 */
export function rainbondVolumePolicy(target: RainbondTarget): Step | null {
  const { plan, rainbond } = target;
  if (!('applicationVolumes' in rainbond) || rainbond.applicationVolumes === undefined || !hasMutatingPolicies(plan))
    return null;
  const storage = redirectedClassOf(plan);
  const common = {
    action: 'rainbond-volumes',
    phase: 'rainbond',
    needs: [stepId('rainbond-namespace', { name: target.runner.host })],
    deadlineSeconds: { act: 180 },
    estimateSeconds: 2,
  };
  const functions = scriptFile('lib/runbook/rainbond/volumes/volume-policy.sh', {
    label: volumePolicyLabel,
    container: prepareContainer,
  });
  if (!storage)
    return clusterStep(target, {
      ...common,
      observe: `${functions}\nhas_no_policy > /dev/null 2>&1 || exit 1`,
      act: `${functions}\npolicy_objects | xargs -r kubectl delete --ignore-not-found`,
      verify: `${functions}\nhas_no_policy >&2\necho 'New application volumes use ${localStorageClassName}'`,
    });
  const apiVersion = policyApiVersion(plan);
  const preparation = prepareVolumesPolicy(`${rainbond.imageRepository}/alpine:3`, optOut);
  const database = databaseNeedsPlacement(plan) ? Object.entries(databaseSpecs) : [];
  const wanted = [
    ...withBindings(name, policySpec(storage), scopes),
    ...withBindings(prepareContainer, preparation, { ...scopes, monitor }),
    ...database.map(([kind, spec]) => ({ kind, name: databaseName, spec })),
  ];
  // Include the API version so that an install after a Kubernetes upgrade stores the objects in the new version.
  const digest = sha256(JSON.stringify([apiVersion, wanted])).slice(0, 16);
  const labels = { [volumePolicyLabel]: digest };
  const objects = wanted.map(({ kind, name, spec }) => ({ apiVersion, kind, metadata: { name, labels }, spec }));
  const path = '/run/slipway/rainbond-volumes/policy.yaml';
  const text = objects.map((each) => stringify(each, { lineWidth: 0, aliasDuplicateObjects: false })).join('---\n');
  const works = `policies_work ${digest} ${objects.length} ${quoteAll([storage.name, storage.shared ? 'ReadWriteMany' : 'ReadWriteOnce'])}`;
  return clusterStep(target, {
    ...common,
    files: [file(path, '0600', text)],
    observe: `${functions}\n${works} > /dev/null 2>&1 || exit 1`,
    act: `kubectl apply --server-side --force-conflicts -f ${path}`,
    verify: `${functions}
${waitFor}
wait_for 90 'the admission policy' ${works}
echo ${quote(`New application volumes use StorageClass ${storage.name}, and start empty and writable`)}`,
  });
}
