import type { V1NodeSelectorTerm, V1PodAffinityTerm, V1Taint, V1Toleration } from '@kubernetes/client-node';
import type { Requests } from '../pod-requests';

export type Labels = Record<string, string>;
export type Named = { namespace: string; name: string; labels: Labels };

/** `cpu`, `memory` and `pods` are allocatable amounts. */
export type WorkloadNode = Requests & { name: string; ready: boolean; labels: Labels; taints: V1Taint[]; pods: number };

export type Controller = Named & {
  kind: string;
  replicas: number;
  podLabels: Labels;
  claims: string[];
  claimTemplates: string[];
  /** The pod template sets `nodeName`, which bypasses the scheduler. */
  fixedNode: boolean;
  /** Deployments only: the pod template appears to run a database. */
  database?: boolean;
  /** Deployments only: how many replicas a rolling update may stop before a new pod is ready. Unset for `Recreate`. */
  maxUnavailable?: number;
};

export type WorkloadPod = Named &
  Requests & {
    /** The pod's controller (the Deployment in the case of a ReplicaSet), or the pod itself if it has none. */
    owner: { kind: string; name: string };
    node: string;
    ready: boolean;
    terminating: boolean;
    /** The reason that the pod isn't ready, or '' if it is ready. */
    found: string;
    claims: string[];
    /** Whether the pod has a writable hostPath volume that may contain data. */
    hostPath: boolean;
    /** The first path segment of each image. */
    registries: string[];
    /** The `service_id` of each Rainbond component that the pod depends on. */
    dependencies: string[];
    graceSeconds: number;
    tolerations: V1Toleration[];
    /** Required scheduling constraints. Preferences are omitted because they never block scheduling. */
    nodeSelector: Labels | undefined;
    nodeTerms: V1NodeSelectorTerm[] | undefined;
    affinity: V1PodAffinityTerm[] | undefined;
    antiAffinity: V1PodAffinityTerm[] | undefined;
  };

export type WorkloadClaim = Named & {
  volume: string;
  terminating?: true;
  /** The claim is a pod's scratch space, or its backup method is `exclude`. */
  needsNoBackup?: true;
};

export type WorkloadVolume = {
  name: string;
  storageClass: string;
  /** The CSI driver name. This field and the volume handle are '' for non-CSI volumes. */
  driver: string;
  handle: string;
  hostPath: boolean;
  /** Whether the volume can be attached to only one node at a time. */
  exclusive: boolean;
  nodeTerms: V1NodeSelectorTerm[] | undefined;
};

/**
 * Input for predicting application availability. Omits environment variables, arguments and annotations, which may
 * contain secrets.
 */
export type WorkloadsSnapshot = {
  nodes: WorkloadNode[];
  controllers: Controller[];
  /** All pods that haven't terminated, including platform pods. */
  pods: WorkloadPod[];
  claims: WorkloadClaim[];
  volumes: WorkloadVolume[];
};

const platformNamespaces =
  /^((kube|slipway|cattle|calico)-.+|rbd-system|longhorn-system|rook-ceph|local-path-storage|tigera-operator)$/;

/** Rainbond labels its users' components with `service_id`, whatever their team's namespace is called. */
export const isPlatform = ({ namespace, labels }: Omit<Named, 'name'>): boolean =>
  platformNamespaces.test(namespace) && !labels.service_id;
