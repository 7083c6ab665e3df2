import { isMap, isSeq, parseAllDocuments } from 'yaml';
import { cgroupV1SkippedChecks, kubeletForCgroupV1 } from '@/lib/plan/hosts/cgroup-need';
import { reservedMib } from '@/lib/plan/hosts/pod-requests';
import { controlPlaneSettings, isRepeatable, overriddenArguments } from '@/lib/plan/kubernetes/control-plane-settings';
import { hasUnmanagedEtcd } from '@/lib/plan/kubernetes/etcd-layout';
import { storageEviction } from '@/lib/plan/kubernetes/eviction';
import { fastFailover, tunesControlPlane } from '@/lib/plan/kubernetes/failover';
import { internalAddressOf, type PlanHost } from '@/lib/plan/schema';
import { CompileError } from '@/lib/runbook/compile-error';
import type { Context, Target } from '@/lib/runbook/context';
import { controlPlaneTaint } from '@/lib/runbook/kubernetes/taints-and-labels';
import { type Document, mergedYamlFile, overrideDocuments } from '@/lib/runbook/overridden-file';
import type { StepFile } from '@/lib/runbook/runbook';

const apiVersion = 'kubeadm.k8s.io/v1beta4';
const overridableKinds = [
  'InitConfiguration',
  'ClusterConfiguration',
  'JoinConfiguration',
  'KubeletConfiguration',
  'KubeProxyConfiguration',
];

/**
 * kubeadm rejects control planes with fewer than 2 CPUs or 1700 MB. The plan rules already check this, and users can
 * accept the finding.
 */
const askedByThePlan = ['NumCPU', 'Mem'];

export const criSocket = 'unix:///run/containerd/containerd.sock';

/**
 * With kubeadm's default of one year, the API server, etcd and all kubeconfigs fail together unless certificates are
 * renewed or the cluster is upgraded. Five years outlasts a Kubernetes version and is half the CA's lifetime.
 */
const certificateValidity = '43800h0m0s';

function nodeRegistration({ plan }: Context, host: Target): Document {
  const ignorePreflightErrors = [...(host.controlPlane ? askedByThePlan : []), ...cgroupV1SkippedChecks(plan)];
  return {
    name: host.name,
    criSocket,
    imagePullPolicy: 'IfNotPresent',
    taints: host.controlPlane && !host.worker ? [controlPlaneTaint] : [],
    kubeletExtraArgs: [{ name: 'node-ip', value: host.address }],
    ...(ignorePreflightErrors.length > 0 && { ignorePreflightErrors }),
  };
}

const pki = '/etc/kubernetes/pki';

/** The etcd topology: stacked, on dedicated hosts, or as already configured in an adopted cluster. */
function etcdOf({ plan, etcdHosts }: Context): Document {
  if (hasUnmanagedEtcd(plan)) return {};
  if (etcdHosts.length === 0) return { local: { dataDir: '/var/lib/etcd' } };
  return {
    external: {
      endpoints: etcdHosts.map(({ address }) => `https://${address}:2379`),
      caFile: `${pki}/etcd/ca.crt`,
      certFile: `${pki}/apiserver-etcd-client.crt`,
      keyFile: `${pki}/apiserver-etcd-client.key`,
    },
  };
}

function clusterConfiguration(context: Context): Document {
  const { plan, endpoint } = context;
  const { kubernetes } = plan;
  const { apiServer, controllerManager, volumes } = controlPlaneSettings(plan);
  // An override replaces the first flag with the same name, so listing its flag first preserves the generated one.
  const repeated = overriddenArguments(plan, 'apiServer').filter(
    (each) => isRepeatable(each) && apiServer.some(({ name }) => name === each.name),
  );
  return {
    apiVersion,
    kind: 'ClusterConfiguration',
    clusterName: plan.name,
    kubernetesVersion: kubernetes.version,
    certificateValidityPeriod: certificateValidity,
    controlPlaneEndpoint: `${endpoint.address}:${endpoint.port}`,
    networking: {
      podSubnet: kubernetes.podCidr,
      serviceSubnet: kubernetes.serviceCidr,
      dnsDomain: kubernetes.clusterDomain,
    },
    apiServer: {
      certSANs: [endpoint.address],
      // Without this flag, a stopping API server keeps watches open until the kubelet kills it after 30 s.
      extraArgs: [{ name: 'shutdown-watch-termination-grace-period', value: '5s' }, ...repeated, ...apiServer],
      ...(volumes.length > 0 && { extraVolumes: volumes }),
    },
    controllerManager: {
      extraArgs: [{ name: 'node-cidr-mask-size', value: String(kubernetes.nodeCidrMaskSize) }, ...controllerManager],
    },
    etcd: etcdOf(context),
  };
}

/** Rejects overrides that would be silently ignored. @throws CompileError */
function checkedOverrides({ plan }: Pick<Context, 'plan'>): string {
  const text = plan.kubernetes.overrides.kubeadm;
  for (const { kind } of overrideDocuments(text)) {
    if (!overridableKinds.includes(String(kind))) {
      throw new CompileError('override-unknown-kind', { kind: String(kind), known: overridableKinds.join(', ') });
    }
  }
  return text;
}

/**
 * An empty list or `null` in an override removes generated values. It must not silently disable features that the plan
 * enables.
 */
function withoutEmptyLists({ plan }: Context, text: string): string {
  const { apiServer, controllerManager, volumes } = controlPlaneSettings(plan);
  const needed = [
    ...(apiServer.length > 0 ? [['apiServer', 'extraArgs']] : []),
    ...(volumes.length > 0 ? [['apiServer', 'extraVolumes']] : []),
    ...(controllerManager.length > 0 ? [['controllerManager', 'extraArgs']] : []),
  ];
  const documents = [...parseAllDocuments(text)];
  let changed = false;
  for (const document of documents.filter((each) => isMap(each.contents)))
    for (const path of needed.flatMap((list) => [list.slice(0, 1), list])) {
      const found = document.getIn(path);
      if (document.hasIn(path) && (isSeq(found) ? found.items.length === 0 : (found ?? null) === null))
        changed = document.deleteIn(path);
    }
  return changed ? documents.map((each) => each.toString({ directives: false })).join('---\n') : text;
}

/** etcd settings apply only to etcd hosts, because kubeadm accepts either `etcd.local` or `etcd.external`. */
function overridesOfNodes(context: Context): string {
  const text = withoutEmptyLists(context, checkedOverrides(context));
  if (context.etcdHosts.length === 0) return text;
  const documents = [...parseAllDocuments(text)];
  for (const document of documents) if (isMap(document.contents)) document.delete('etcd');
  return documents.map(String).join('---\n');
}

/** The `kubeadm init` configuration. It is stored only on tmpfs, because it contains the token and certificate key. */
export function initConfig(context: Context, path: string): { file: StepFile; documents: Document[] } {
  const { first } = context;
  const evictionHard = storageEviction(context.plan);
  const reserved = reservedMib(context.plan);
  const documents: Document[] = [
    {
      apiVersion,
      kind: 'InitConfiguration',
      // The token is specific to this run and expires soon after it.
      bootstrapTokens: [{ token: '@{secret:bootstrap-token}', ttl: '2h0m0s' }],
      certificateKey: '@{secret:certificate-key}',
      localAPIEndpoint: { advertiseAddress: first.address, bindPort: 6443 },
      nodeRegistration: nodeRegistration(context, first),
      // This timeout starts with the kubelet. On a slow disk, the API server and etcd need more than the default of one
      // minute.
      timeouts: { kubernetesAPICall: '4m0s' },
    },
    clusterConfiguration(context),
    {
      apiVersion: 'kubelet.config.k8s.io/v1beta1',
      kind: 'KubeletConfiguration',
      cgroupDriver: 'systemd',
      ...kubeletForCgroupV1(context.plan),
      ...(tunesControlPlane(context.plan) && { nodeLeaseDurationSeconds: fastFailover.leaseSeconds }),
      ...(evictionHard && { evictionHard }),
      ...(reserved > 0 && { systemReserved: { memory: `${reserved}Mi` } }),
    },
    { apiVersion: 'kubeproxy.config.k8s.io/v1alpha1', kind: 'KubeProxyConfiguration' },
  ];
  return mergedYamlFile(path, '0600', documents, overridesOfNodes(context));
}

export type NodeIdentity = Pick<Target, 'name' | 'address'>;
export const nodeIdentityOf = (host: PlanHost): NodeIdentity => ({ name: host.name, address: internalAddressOf(host) });

/**
 * Configuration for the `kubeadm init` phases that create etcd's certificates and, on a dedicated host, its static pod.
 */
export function etcdConfig(
  context: Pick<Context, 'plan'> & { etcdHosts: NodeIdentity[] },
  host: NodeIdentity,
  folder: string,
  certificatesDir = pki,
): StepFile {
  const cluster = context.etcdHosts.map(({ name, address }) => `${name}=https://${address}:2380`).join(',');
  const documents: Document[] = [
    {
      apiVersion,
      kind: 'InitConfiguration',
      localAPIEndpoint: { advertiseAddress: host.address, bindPort: 6443 },
      nodeRegistration: { name: host.name, criSocket },
    },
    {
      apiVersion,
      kind: 'ClusterConfiguration',
      kubernetesVersion: context.plan.kubernetes.version,
      certificateValidityPeriod: certificateValidity,
      certificatesDir,
      etcd: {
        local: {
          dataDir: '/var/lib/etcd',
          serverCertSANs: [host.address],
          peerCertSANs: [host.address],
          // All members bootstrap together, so a member that lost its disk can't form a cluster alone.
          extraArgs: [
            { name: 'initial-cluster', value: cluster },
            { name: 'initial-cluster-state', value: 'new' },
          ],
        },
      },
    },
  ];
  return mergedYamlFile(`${folder}/kubeadm.yaml`, '0600', documents, checkedOverrides(context)).file;
}

/**
 * Configuration for a standalone kubelet that runs only static pods, as in the Kubernetes guide to etcd with kubeadm.
 */
export function standaloneKubeletConfig(context: Context, path: string): StepFile {
  const document: Document = {
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    address: '127.0.0.1',
    authentication: { anonymous: { enabled: false }, webhook: { enabled: false } },
    authorization: { mode: 'AlwaysAllow' },
    cgroupDriver: 'systemd',
    ...kubeletForCgroupV1(context.plan),
    containerRuntimeEndpoint: criSocket,
    staticPodPath: '/etc/kubernetes/manifests',
  };
  return mergedYamlFile(path, '0600', [document], checkedOverrides(context)).file;
}

/** The `kubeadm join` configuration for one host. */
export function joinConfig(context: Context, host: Target, path: string): StepFile {
  const document: Document = {
    apiVersion,
    kind: 'JoinConfiguration',
    discovery: {
      bootstrapToken: {
        token: '@{secret:bootstrap-token}',
        apiServerEndpoint: `${context.endpoint.address}:${context.endpoint.port}`,
        caCertHashes: ['sha256:@{output:ca-cert-hash}'],
      },
    },
    nodeRegistration: nodeRegistration(context, host),
    // With the default timeout, kubeadm wouldn't report the join error before the step times out.
    timeouts: { discovery: '2m0s' },
    ...(host.controlPlane
      ? {
          controlPlane: {
            certificateKey: '@{secret:certificate-key}',
            localAPIEndpoint: { advertiseAddress: host.address, bindPort: 6443 },
          },
        }
      : {}),
  };
  return mergedYamlFile(path, '0600', [document], checkedOverrides(context)).file;
}
