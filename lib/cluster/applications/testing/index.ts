import type {
  V1Container,
  V1DeploymentStrategy,
  V1Node,
  V1PersistentVolumeSpec,
  V1Pod,
  V1PodSpec,
} from '@kubernetes/client-node';
import type { FakeApi } from '@/lib/kubernetes/testing/fake-api';
import { WorkloadStore } from '@/lib/kubernetes/workloads/store';
import type { Plan } from '@/lib/plan/schema';
import { fakeNode, paths } from '../../testing';
import type { ApplicationReadings } from '../components-of';

export type Sample = {
  name?: string;
  kind?: string;
  /** The host of each pod; '' for a pending pod. */
  on?: string[];
  labels?: Record<string, string>;
  namespace?: string;
  memory?: string;
  spec?: Partial<V1PodSpec>;
  volume?: V1PersistentVolumeSpec;
  crashing?: boolean;
  container?: Partial<V1Container>;
  strategy?: V1DeploymentStrategy;
};

/** A Rainbond component whose `service_id` is its name, with its dependencies as rbd-worker records them. */
export const inRainbond = (name: string, needs: string[] = [], more: Sample = {}, application = 'mall'): Sample => ({
  ...more,
  name,
  labels: { service_id: name, rainbond_app: application },
  container: {
    env: [{ name: '_DEPEND_SERVICE', value: needs.map((id) => `${application}-${id}:${id}`).join() }],
    ...more.container,
  },
});

export const hostname = 'kubernetes.io/hostname';
export const nodeAffinityFor = (host: string, key = hostname) => ({
  nodeSelectorTerms: [{ matchExpressions: [{ key, operator: 'In', values: [host] }] }],
});
export const localVolume = (host: string) => ({
  hostPath: { path: '/opt/data' },
  nodeAffinity: { required: nodeAffinityFor(host) },
});
export const tolerationsFor = (tolerationSeconds: number) => ({
  tolerations: [{ key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds }],
});
export const antiAffinityFor = (name: string) => ({
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { topologyKey: hostname, labelSelector: { matchLabels: { name } } },
      ],
    },
  },
});

/** A workload's objects, by resource, as the API returns them. */
export function objectsOf(sample: Sample) {
  const {
    name = 'web',
    kind = 'Deployment',
    on = ['node-1'],
    namespace = 'shop',
    memory = '1Mi',
    volume,
    crashing,
  } = sample;
  const labels = { name, ...sample.labels };
  const claim = `data-${name}-0`;
  const spec: V1PodSpec = {
    containers: [
      {
        name,
        resources: { requests: { memory } },
        volumeMounts: [{ name: 'data', mountPath: '/data' }],
        ...sample.container,
      },
    ],
    volumes: volume ? [{ name: 'data', persistentVolumeClaim: { claimName: claim } }] : [],
    ...tolerationsFor(5),
    ...sample.spec,
  };
  const owner = kind === 'Deployment' ? { kind: 'ReplicaSet', name: `${name}-5d8f` } : { kind, name };
  const ownerReferences = kind === 'Pod' ? [] : [{ ...owner, apiVersion: 'apps/v1', uid: name, controller: true }];
  const state = crashing ? { waiting: { reason: 'CrashLoopBackOff' } } : {};
  const pods = on.map(
    (nodeName, index): V1Pod => ({
      metadata: {
        namespace,
        name: `${name}-${index}`,
        labels: { ...labels, 'pod-template-hash': '5d8f' },
        ownerReferences,
      },
      spec: { ...spec, nodeName },
      status: {
        phase: nodeName ? 'Running' : 'Pending',
        conditions: [
          nodeName
            ? { type: 'Ready', status: crashing ? 'False' : 'True' }
            : { type: 'PodScheduled', status: 'False', reason: 'Unschedulable' },
        ],
        containerStatuses: [{ name, image: '', imageID: '', ready: !crashing, restartCount: 0, state }],
      },
    }),
  );
  const metadata = { namespace, name, labels };
  const controller = {
    replicas: on.length,
    selector: { matchLabels: { name } },
    template: { metadata: { labels }, spec },
  };
  // Rainbond's StatefulSets declare a volume that the volume claim template overrides.
  const overridden = { name: 'data', persistentVolumeClaim: { claimName: 'data' } };
  const stateful = {
    ...controller,
    template: { metadata: { labels }, spec: { ...spec, volumes: [overridden] } },
    volumeClaimTemplates: [{ metadata: { name: 'data' } }],
  };
  return {
    pods,
    deployments: kind === 'Deployment' ? [{ metadata, spec: { ...controller, strategy: sample.strategy } }] : [],
    statefulsets: kind === 'StatefulSet' ? [{ metadata, spec: stateful }] : [],
    daemonsets: kind === 'DaemonSet' ? [{ metadata, spec: controller }] : [],
    claims: volume
      ? [{ metadata: { ...metadata, name: claim }, spec: { volumeName: name }, status: { phase: 'Bound' } }]
      : [],
    volumes: volume ? [{ metadata: { name }, spec: volume }] : [],
  };
}

export function deploy(api: FakeApi, samples: Sample[]): void {
  for (const [resource, objects] of samples.flatMap((sample) => Object.entries(objectsOf(sample))))
    api.list(paths[resource as keyof typeof paths], ...objects);
}

export type NodeChanges = { lost?: string[]; nodeSpec?: V1Node['spec'] };

export function readingsOf(
  plan: Plan,
  samples: Sample[],
  { lost = [], nodeSpec = {} }: NodeChanges = {},
): ApplicationReadings {
  const store = new WorkloadStore();
  plan.hosts.forEach(({ name }, index) => {
    const { allocatable, conditions } = fakeNode(plan, index, lost.includes(name) ? 'Unknown' : 'True').status;
    const labels = { [hostname]: name, 'topology.kubernetes.io/zone': name, rank: `${index + 1}` };
    store.nodes.seen({ metadata: { name, labels }, spec: nodeSpec, status: { allocatable, conditions } });
  });
  for (const objects of samples.map(objectsOf)) {
    objects.pods.forEach(store.pods.seen);
    objects.claims.forEach(store.claims.seen);
    objects.volumes.forEach(store.volumes.seen);
    for (const resource of ['deployments', 'statefulsets', 'daemonsets'] as const)
      objects[resource].forEach(store.controllers[resource].seen);
  }
  return {
    workloads: store.reading(),
    gatewayRetries: true,
    releasesVolumes: true,
    unanswering: [],
    names: null,
    routes: [],
    replicas: null,
  };
}

/** Equal shares of four kinds of workloads, all in one namespace. */
export const manySamples = (count: number, hosts: string[]): Sample[] =>
  Array.from({ length: count }, (_, index) => {
    const name = `service-${index}`;
    const [first = '', second = ''] = [index, index + 1].map((each) => hosts[each % hosts.length]);
    const variants: Sample[] = [
      {},
      { on: [first, second], spec: antiAffinityFor(name) },
      { kind: 'StatefulSet', volume: { storageClassName: 'nfs-client' } },
      { volume: localVolume(first) },
    ];
    return { name, on: [first], ...variants[index % variants.length] };
  });

/** `manySamples` in applications of ten. Each depends on the next two, and the last ones close the cycle. */
export const chainedSamples = (count: number, hosts: string[]): Sample[] =>
  manySamples(count, hosts).map((sample, index) => {
    const needs = [1, 2].map((step) => `service-${(index + step) % count}`);
    return inRainbond(`service-${index}`, needs, sample, `app${Math.floor(index / 10)}`);
  });
