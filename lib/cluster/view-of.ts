import type { ClusterObjectsSnapshot } from '@/lib/kubernetes/objects-reading';
import { internalAddressOf } from '@/lib/plan/schema';
import { allDisks } from './ask-filesystems';
import { hiddenFailurePoints } from './hidden-failure-points';
import { evaluateCapabilities } from './now/capabilities-now';
import type { ObservedCluster } from './now/capability-status';
import { current } from './reading';
import type { ClusterView } from './view';
import { computeVolumeCapacity } from './volume-room';

/** Builds the fields of the cluster view that depend only on check results. */
export function viewOf({ plan, readings }: ObservedCluster): Omit<ClusterView, 'planId' | 'unreached' | 'events'> {
  const { objects, rainbond, disks } = readings;
  const { at, silentSince, problem } = objects;
  const state = silentSince !== null ? 'away' : at === null ? 'connecting' : 'answering';
  const expandable = expandableClaims(objects.value);
  return {
    api: { state, at, silentSince, problem },
    unanswering: unresponsiveHosts({ plan, readings }),
    nodes: (objects.value?.nodes ?? []).map((node) => {
      const disk = disks.value?.find(({ kind, host }) => kind === 'kubelet' && host === node.name);
      const volumeDisk = readings.storage.value?.disks?.[node.name];
      return { ...node, disk: disk ? { used: disk.used, of: disk.of } : null, volumeDisk };
    }),
    disks: allDisks(current(readings.filesystems) ?? [], current(disks) ?? []).map((disk) =>
      disk.kind === 'volume' && expandable.has(disk.name) ? { ...disk, expandable: true } : disk,
    ),
    volumeRoom: computeVolumeCapacity(plan, current(readings.storage)),
    leftoverReplicas: current(readings.storage)?.leftovers,
    vips: [readings.apiVip, readings.vip].flatMap((vip) => current(vip) ?? []),
    capabilities: evaluateCapabilities({ plan, readings }),
    rainbond: rainbond.value,
    points: hiddenFailurePoints(plan, readings),
    certificates: readings.certificates.value ?? [],
    entryCertificates: readings.entryCertificates.value,
    versions: current(readings.versions) ?? undefined,
    etcdSpace: readings.etcdSpace.value,
    protection: current(readings.protection) ?? [],
    openNamespaces: current(readings.openNamespaces),
  };
}

function expandableClaims(objects: ClusterObjectsSnapshot | null): Set<string> {
  const classes = new Set(objects?.classes.filter(({ expands }) => expands).map(({ name }) => name));
  return new Set(
    objects?.claims
      .filter(({ storageClass }) => classes.has(storageClass))
      .map(({ namespace, name }) => `${namespace}/${name}`),
  );
}

export function unresponsiveHosts({ plan, readings }: ObservedCluster): string[] {
  const servers = current(readings.api)?.servers.filter(({ ready }) => !ready) ?? [];
  const members = current(readings.etcd)?.filter(({ votes }) => !votes) ?? [];
  return plan.hosts
    .filter(
      (host) =>
        servers.some((server) => server.host === host.name) ||
        members.some(({ address }) => address === internalAddressOf(host)),
    )
    .map(({ name }) => name);
}
