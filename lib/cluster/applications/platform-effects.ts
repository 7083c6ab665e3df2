import { rainbondNamespace } from '@/lib/kubernetes/rainbond/objects';
import type { WorkloadsSnapshot } from '@/lib/kubernetes/workloads/reading';
import { assess } from '@/lib/plan/availability/assess';
import { failureOf } from '@/lib/plan/availability/failure';
import { isLastingOutage } from '@/lib/plan/availability/lasting';
import { type AvailabilityModel, capabilityOf } from '@/lib/plan/availability/model';
import type { CapabilityId } from '@/lib/plan/availability/requirement';
import { longhornSeconds, podReplacementSeconds } from '@/lib/plan/availability/times';
import type { Plan } from '@/lib/plan/schema';
import { installedModel } from '../installed-model';
import type { placeVolumes } from './volumes';

/** The impact of another host failure on the services that applications depend on. */
export type PlatformEffect = {
  apiDown: boolean;
  entryDown: boolean;
  registryDown: boolean;
  storageDown: boolean;
  dataLost: boolean;
  /** Failover times; 0 without a failover. */
  entrySeconds: number;
  storageSeconds: number;
  registrySeconds: number;
  /** How long the gateway sends requests to the host's pods; 0 if it retries them on another replica. */
  endpointSeconds: number;
  /** How long the gateway waits for a lost pod before that retry. */
  retrySeconds: number;
};

/**
 * Maps each running host to the impact of its failure. Nodes outside the plan have no impact.
 * @param unanswering hosts that are down but aren't Kubernetes nodes, such as a dedicated etcd host
 */
export function platformEffects(
  plan: Plan,
  { nodes, pods }: WorkloadsSnapshot,
  unanswering: string[],
  gatewayRetries: boolean,
  volumesOf: ReturnType<typeof placeVolumes>,
): Map<string, PlatformEffect> {
  const model = installedModel(plan);
  const isUp = (host: string) => nodes.find(({ name }) => name === host)?.ready ?? !unanswering.includes(host);
  const down = model.hosts.filter(({ name }) => !isUp(name)).map(({ id }) => id);
  const now = failureOf(model, down);
  const before = assess(model, now);
  const own = pods.filter(({ namespace }) => namespace === rainbondNamespace);
  const hostsOf = (pattern: RegExp) => own.filter(({ name }) => pattern.test(name)).map(({ node }) => node);
  const registryHosts = hostsOf(/^(rbd-hub|minio|nfs-provisioner)-/);
  const registryPods = own.filter(({ name, node, ready }) => name.startsWith('rbd-hub-') && ready && isUp(node));
  const registryVolumes = registryPods.flatMap(volumesOf);
  const nfsHosts = hostsOf(/^nfs-provisioner-/);
  const entry = capabilityOf(model, 'application-entry')?.requirements ?? [];

  const effectOf = (host: string): PlatformEffect => {
    const id = model.hosts.find(({ name }) => name === host)?.id;
    const verdicts = id ? assess(model, { ...now, hosts: { ...now.hosts, [id]: 'lost' } }) : [];
    const verdictOf = (wanted: CapabilityId, among = verdicts) => among.find(({ capability }) => capability === wanted);
    /** @param hosts the hosts that run the service, used when the model's result is uncertain */
    const stops = (capability: CapabilityId, hosts: string[] = []) => {
      const [verdict, earlier] = [verdictOf(capability), verdictOf(capability, before)];
      if (!verdict || !isLastingOutage(verdict) || (earlier?.certain && isLastingOutage(earlier))) return false;
      return verdict.certain || hosts.length === 0 || hosts.includes(host);
    };
    const storagePauses = (verdictOf('storage-io')?.affected ?? []).map(({ state, back, lost }) =>
      id && state === 'down' && back.kind === 'seconds' && lost.includes(id) ? back.to : 0,
    );
    // Any candidate host may have the virtual IP at the time of its failure.
    const entryPauses = entry.map(({ spare, holders }) =>
      id && holders.includes(id) && 'seconds' in spare ? (spare.seconds?.to ?? 0) : 0,
    );
    const storageSeconds = Math.max(0, ...storagePauses);
    const registryPauses = registryVolumes.map(({ server, planned, freesPods }) => {
      if (server === host) return longhornSeconds.sharedVolume.to;
      return planned && !freesPods ? storageSeconds : 0;
    });
    if (registryPods.length > 0 && registryPods.every(({ node }) => node === host))
      registryPauses.push(podReplacementSeconds(plan).to);
    const { slowestRequestSeconds, staleEndpointSeconds } = model.applications;
    return {
      apiDown: stops('kubernetes-api'),
      entryDown: stops('application-entry'),
      registryDown: stops('registry', registryHosts),
      storageDown: stops('storage-io', nfsHosts),
      dataLost: stops('storage-data', nfsHosts),
      entrySeconds: Math.ceil(Math.max(0, ...entryPauses)),
      retrySeconds: gatewayRetries ? (slowestRequestSeconds ?? 0) : 0,
      storageSeconds,
      registrySeconds: Math.max(0, ...registryPauses),
      endpointSeconds: gatewayRetries && slowestRequestSeconds !== null ? 0 : staleEndpointSeconds,
    };
  };
  const hosts = new Set([...model.hosts, ...nodes].map(({ name }) => name));
  return new Map([...hosts].filter(isUp).map((host) => [host, effectOf(host)]));
}

/** The impact for clients inside the cluster. They bypass the entry, so nothing retries a request to a lost pod. */
export function internalEffects(model: AvailabilityModel, effects: Map<string, PlatformEffect>): typeof effects {
  const direct = { entryDown: false, entrySeconds: 0, endpointSeconds: model.applications.staleEndpointSeconds };
  return new Map([...effects].map(([host, effect]) => [host, { ...effect, ...direct }]));
}
