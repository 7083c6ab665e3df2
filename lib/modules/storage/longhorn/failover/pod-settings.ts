import { hasMutatingPolicies } from '@/lib/plan/kubernetes/failover';
import type { Plan } from '@/lib/plan/schema';
import { appliedManifest } from '@/lib/runbook/applied';
import { podPolicy } from '@/lib/runbook/kubernetes/pod-policy';
import { after } from '@/lib/runbook/milestones';
import { clusterStep } from '@/lib/runbook/rainbond/cluster-step';
import type { Step } from '@/lib/runbook/runbook';
import type { ServiceTarget } from '@/lib/runbook/service-target';
import { scriptFile } from '@/lib/text/script-file';
import { failoverPodCpu, longhornNamespace } from '../manifests';

/**
 * client-go needs 45 s to notice that its API server has failed. A much shorter time wouldn't help, because the failed
 * server stays in the Kubernetes Service for 15 to 25 s.
 */
const timeouts = { HTTP2_READ_IDLE_TIMEOUT_SECONDS: 12, HTTP2_PING_TIMEOUT_SECONDS: 12 };
const variable: keyof typeof timeouts = 'HTTP2_PING_TIMEOUT_SECONDS';

type Pods = { label: string; namespace?: string; timeouts?: true; carriesIo?: true };

/** The pods that a volume needs in order to move. Those with `timeouts` must also see the host failure. */
const failoverPods: Pods[] = [
  { label: 'app=longhorn-manager', timeouts: true },
  { label: 'app=csi-attacher', timeouts: true },
  { label: 'app=longhorn-csi-plugin' },
  // Longhorn attaches nothing on a node where this pod's probe times out.
  { label: 'longhorn.io/component=engine-image' },
  // Longhorn kills an NFS server that misses its lease of 7 s.
  { label: 'longhorn.io/component=share-manager', carriesIo: true },
  // Routes clients to the moved database or NFS server.
  { label: 'k8s-app=kube-proxy', namespace: 'kube-system' },
];

const isOneOf = (pods: Pods[]) =>
  pods
    .map(({ label }) => label.split('='))
    .map(([key, value]) => `object.metadata.?labels[?'${key}'].orValue('') == '${value}'`)
    .join(' || ');

function timeoutsPolicy(plan: Plan) {
  const additions = Object.entries(timeouts).map(
    ([name, seconds]) =>
      `JSONPatch{op: 'add', path: '/spec/containers/0/env/-', value: {'name': '${name}', 'value': '${seconds}'}}`,
  );
  return podPolicy(plan, {
    name: 'slipway-longhorn-api-timeouts',
    namespaces: { operator: 'In', values: [longhornNamespace] },
    conditions: {
      'moves-volumes': isOneOf(failoverPods.filter((pods) => pods.timeouts)),
      unset: `!object.spec.containers[0].env.exists(each, each.name == '${variable}')`,
    },
    patch: `[${additions.join(', ')}]`,
  });
}

/** Hosts are busiest after a failure, and a pod without a request then gets almost no CPU. */
const cpuPolicy = (plan: Plan) =>
  podPolicy(plan, {
    name: 'slipway-failover-cpu',
    namespaces: { operator: 'In', values: [longhornNamespace, 'kube-system'] },
    conditions: {
      'moves-volumes': isOneOf(failoverPods),
      unset: '!object.spec.containers.exists(each, each.?resources.requests.hasValue())',
    },
    patch: `[JSONPatch{op: 'add', path: '/spec/containers/0/resources', value: {'requests': {'cpu': '${failoverPodCpu}m'}}}]`,
  });

/** Policies are needed because Longhorn and kubeadm create most of these pods' workloads themselves. */
export function podSettingsSteps(target: ServiceTarget): Step[] {
  if (!hasMutatingPolicies(target.plan)) return [];
  const { files, check, apply } = appliedManifest('longhorn-failover-pods', [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: longhornNamespace } },
    ...timeoutsPolicy(target.plan),
    ...cpuPolicy(target.plan),
  ]);
  const groups = failoverPods
    .filter(({ carriesIo }) => !carriesIo)
    .map(
      (pods) =>
        `${pods.namespace ?? longhornNamespace} ${pods.label} (Burstable|Guaranteed)${pods.timeouts ? `.*${variable}` : ''}`,
    );
  const functions = scriptFile('lib/modules/storage/longhorn/failover/pod-settings.sh', {
    variable,
    groups: groups.join('\n'),
  });
  return [
    clusterStep(target, {
      action: 'longhorn-failover-pods',
      phase: 'storage',
      needs: after('cluster-ready'),
      files,
      observe: `${check}\n${functions}\nnone_outdated || exit 1`,
      act: `${functions}\n${apply}\nwait_for 90 'the admission policies' policies_work\nrestart_outdated`,
      verify: `${functions}\nnone_outdated >&2`,
      deadlineSeconds: { act: 600 + 300 * target.nodes.length },
      estimateSeconds: 10,
    }),
  ];
}
