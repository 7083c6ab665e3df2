import { isExternalBalancer } from '@/lib/modules/entry/of-plan';
import type { FactsByHost } from '@/lib/plan/facts';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { type ChartSource, chartSourceOf } from '@/lib/plan/rainbond/chart-source';
import type { Plan, Rainbond } from '@/lib/plan/schema';
import { type BundleFile, findFile } from '../artifacts';
import type { BundleImage } from '../bundle-images';
import { CompileError } from '../compile-error';
import type { SourceBuilds } from './images/preload';

/** The node properties that Rainbond needs. */
export type RainbondNode = {
  /** Kubernetes node name, used in the gateway's node affinity. */
  name: string;
  internalIP: string;
  externalIP: string;
  gateway: boolean;
  build: boolean;
  /** Settings for importing bundled images. Null if the node runs no steps or no Rainbond pods. */
  images: {
    architecture: string;
    zstd: boolean;
    /** The ctr command with its options, such as `ctr -n k8s.io`. */
    ctr: string;
    after: string[];
  } | null;
};

export type ChartRepository = Extract<ChartSource, { kind: 'repository' }>;

/** The chart source and Helm binary. A null `helm` means the host's own. */
export type Charts =
  | { kind: 'bundle'; chart: BundleFile; helm: BundleFile | null }
  | { kind: 'repository'; source: ChartRepository; helm: BundleFile | null };

/** Input for Rainbond's Helm values and steps, on both new and existing clusters. */
export type RainbondTarget = {
  plan: Plan;
  rainbond: Rainbond;
  facts: FactsByHost;
  /** The host that runs kubectl and Helm, and whether they use admin.conf or the stored kubeconfig. */
  runner: { host: string; kubeconfig: 'admin.conf' | 'secret'; zstd: boolean };
  nodes: RainbondNode[];
  /** The application endpoint: a VIP, a load balancer, or else the first gateway. */
  entryAddress: string;
  /** Wildcard domain without the asterisk. If empty, the operator derives it from the endpoint address. */
  domainSuffix: string;
  /** The host folder that contains the container runtime socket. */
  containerdRuntimePath: string;
  charts: Charts;
  /** The bundled Rainbond images. Empty if nodes pull them from a registry. */
  bundledImages: BundleImage[];
  sourceBuilds?: SourceBuilds;
  architecture: string;
  /** `address:2379` of each member of Kubernetes' own etcd. */
  kubernetesEtcd: string[];
  /** Fallback image with `sh` and `nc` for the test application (see `probe_image`). */
  probeImage: string;
  /** Steps that must finish before Rainbond's volumes and chart. */
  needs: string[];
};

/**
 * @param hostHelm whether the host may have Helm, which makes it optional in the bundle
 * @throws CompileError if the bundle lacks the required chart or Helm
 */
export function chartsOf(plan: Plan, bundle: BundleIndex, architecture: string, hostHelm: boolean): Charts {
  const source = chartSourceOf(plan);
  if (!source) throw new CompileError('no-rainbond', {});
  const archive = String.raw`\.(tar\.zst|tar\.gz|tgz|tar)$`;
  const pattern = `^helm-v3[0-9.]*-linux-${architecture}${archive}`;
  const helm = bundle.files.find(({ path }) => new RegExp(pattern).test(path)) ?? null;
  if (!helm && !hostHelm) throw new CompileError('bundle-lacks-file', { what: 'helm', pattern });
  if (source.kind === 'repository') return { kind: 'repository', source, helm };
  const exact = `^${source.file.replaceAll('.', '\\.')}$`;
  return { kind: 'bundle', chart: findFile(bundle, 'Rainbond', exact), helm };
}

/**
 * Returns the address for tests that run on the Helm host. A gateway uses its own address, because many cloud load
 * balancers drop hairpin connections.
 */
export function verificationAddressOf({ plan, runner, nodes, entryAddress }: RainbondTarget): string {
  const own = nodes.find(({ name, gateway }) => gateway && name === runner.host);
  return own && isExternalBalancer(plan.entry.application) ? own.internalIP : entryAddress;
}

/**
 * Returns the application endpoint address, falling back to the first gateway.
 *
 * @throws CompileError if there is no endpoint or gateway
 */
export function entryAddressOf(plan: Plan, nodes: Pick<RainbondNode, 'gateway' | 'internalIP'>[]): string {
  const { application } = plan.entry;
  if (application.kind !== 'none') return application.address;
  const gateway = nodes.find((node) => node.gateway);
  if (!gateway) throw new CompileError('no-gateway', {});
  return gateway.internalIP;
}
