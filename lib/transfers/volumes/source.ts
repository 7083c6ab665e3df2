import type { V1PersistentVolume, V1PersistentVolumeClaim, V1Pod } from '@kubernetes/client-node';
import { type ClaimSettings, claimSettings } from '@/lib/recovery/claim-settings';
import { pendingLabel } from '@/lib/runbook/backup-scope';
import { quote, quoteAll } from '@/lib/text/quote';
import { isActive, mountsOf, nodeOf, podsMountingClaims, uidOf } from './pods';
import type { TemporaryResources } from './temporary';
import { getJson, VolumeFailure, type VolumeHosts } from './volume-hosts';

/** One attempt to back up a step's claims. `pods` and `readyNodes` are read when the attempt starts. */
export type Attempt = {
  hosts: VolumeHosts;
  temporary: TemporaryResources;
  namespace: string;
  prefix: string;
  pods: V1Pod[];
  readyNodes: string[];
  /** Pods keep starting and stopping, so no volume counts as idle. */
  unsettled: boolean;
};

/** A claim to save. */
export type Source = {
  claim: string;
  /** NAMESPACE/CLAIM */
  name: string;
  part: string;
  settings: ClaimSettings;
  labels: Record<string, string>;
  volume: V1PersistentVolume;
  users: V1Pod[];
};

/**
 * The location of a volume's files. `folder` is a command that prints the path on `host`. `pod` is set if an
 * application pod's mount is used.
 */
export type VolumeLocation = { host: string; folder: string; pod?: V1Pod };

/** A storage-level snapshot of one volume. */
export type Snapshot = { name: string; take(): Promise<void>; open(): Promise<VolumeLocation> };

export const listPods = async ({ hosts, namespace }: Pick<Attempt, 'hosts' | 'namespace'>): Promise<V1Pod[]> =>
  (await getJson<{ items: V1Pod[] }>(hosts, `pods -n ${namespace} -l '!slipway.io/volume-pod'`)).items;

export async function readSource({ hosts, namespace, pods }: Attempt, claim: string, part: string): Promise<Source> {
  const name = `${namespace}/${claim}`;
  const object = await getJson<V1PersistentVolumeClaim>(hosts, `persistentvolumeclaim ${claim} -n ${namespace}`);
  const labels = object.metadata?.labels ?? {};
  if (pendingLabel in labels) throw new VolumeFailure('Its restore is unfinished, so its data is incomplete');
  if (object.status?.phase !== 'Bound') throw new VolumeFailure('The claim is not bound');
  const volume = await getJson<V1PersistentVolume>(hosts, `persistentvolume ${quote(object.spec?.volumeName ?? '')}`);
  const settings = claimSettings(object);
  for (const key of settings.invalid)
    await hosts.say(`warning: ${name}: annotation ${key} is invalid, so the default applies`);
  return { claim, name, part, settings, labels, volume, users: podsMountingClaims(pods, [claim]).filter(isActive) };
}

/** The running pods through which the volume can be reached, writers first. */
export function reachablePodsUsingClaim({ readyNodes }: Attempt, { users, claim }: Source): V1Pod[] {
  const writes = (pod: V1Pod) => Number(mountsOf(pod, claim).some(({ writable }) => writable));
  return users
    .filter(
      (pod) => pod.status?.phase === 'Running' && !pod.metadata?.deletionTimestamp && readyNodes.includes(nodeOf(pod)),
    )
    .sort((a, b) => writes(b) - writes(a));
}

export const folderOf = ({ metadata, spec }: V1PersistentVolume, uid: string): string =>
  spec?.hostPath ? `host_folder ${quote(spec.hostPath.path)}` : `pod_folder ${quoteAll([uid, metadata?.name ?? ''])}`;

/** Mounts a claim with mount.sh. */
export async function mount(
  hosts: VolumeHosts,
  volume: V1PersistentVolume,
  { namespace, claim, pod }: { namespace: string; claim: string; pod: string },
): Promise<VolumeLocation> {
  const printed = await hosts.cluster(`namespace=${namespace} claims=${claim} pod=${pod}\nmount_claims`, {
    seconds: 1200,
  });
  const [host = '', uid = ''] = printed.trim().split(' ');
  return { host, folder: folderOf(volume, uid) };
}

/** Locates the volume's current files. Starts a helper pod only if no application has the volume mounted. */
export async function locateVolume(attempt: Attempt, source: Source): Promise<VolumeLocation> {
  const { hosts, namespace, temporary } = attempt;
  const [pod] = reachablePodsUsingClaim(attempt, source);
  if (pod) return { host: nodeOf(pod), folder: folderOf(source.volume, uidOf(pod)), pod };
  return mount(hosts, source.volume, { namespace, claim: source.claim, pod: await temporary.name() });
}
