import { etcdFolder } from '@/lib/modules/distribution/kubeadm/etcd-folder';
import { chosenTraits } from '@/lib/modules/of-plan';
import type { HostFacts, WholeDisk } from '../facts';
import { containerdRoot } from '../overrides/containerd';
import type { Plan, PlanHost } from '../schema';
import { type Filesystem, filesystemOf } from './filesystem-of';

/** Default paths of the node directories that grow over time. */
export const dataPaths = {
  images: '/var/lib/containerd',
  pods: '/var/lib/kubelet',
  etcd: '/var/lib/etcd',
  uploads: '/var/lib/slipway/artifacts',
  rainbond: '/opt/rainbond',
} as const;

/** Returns the host's data folder, or '' if it uses the default paths. */
export const dataFolderOf = (plan: Plan, host: PlanHost): string =>
  (host.dataFolder ?? plan.dataFolder ?? '').replace(/(?<=[^/])\/+$/, '');

/** The subfolder that separates Slipway's data from other files in the data folder. */
export const mountsFolder = (folder: string): string => `${folder}/slipway-mounts`;

/** Overrides can move containerd's and etcd's data. */
function overriddenPath(plan: Plan, path: string): string {
  if (path === dataPaths.images) return containerdRoot(plan) ?? path;
  return path === dataPaths.etcd ? etcdFolder(plan) : path;
}

/** Every folder with cluster data on a host. Volumes come first, because they grow the most. */
export function hostDataPaths(plan: Plan, host: PlanHost): string[] {
  const ofModules = chosenTraits(plan).flatMap(({ chosen, traits }) => traits.hostData?.(chosen, host) ?? []);
  const paths = [
    ...ofModules.flatMap(({ kind, paths }) => (kind === 'volumes' ? paths : [])),
    dataPaths.images,
    ...(plan.rainbond.kind === 'none' ? [] : [dataPaths.rainbond]),
    dataPaths.pods,
    ...ofModules.flatMap(({ paths }) => paths),
    ...(host.roles.includes('etcd') ? [dataPaths.etcd] : []),
    dataPaths.uploads,
  ];
  // A pattern stands for the folder that contains its matches.
  return [...new Set(paths.map((path) => overriddenPath(plan, path.replace(/\/[^/]*\*.*/, '') || '/')))];
}

/** Paths that are bind-mounted from the data folder, excluding those set explicitly by an override or NFS export. */
export function bindMountedPaths(plan: Plan, host: PlanHost): string[] {
  if (dataFolderOf(plan, host) === '') return [];
  const ofModules = chosenTraits(plan).flatMap(({ chosen, traits }) => traits.hostData?.(chosen, host)?.paths ?? []);
  return [
    dataPaths.images,
    dataPaths.pods,
    ...(host.roles.includes('etcd') ? [dataPaths.etcd] : []),
    // If Slipway runs on this host, it may store its downloads in that folder.
    ...(plan.slipway.host === host.name ? [] : [dataPaths.uploads]),
    ...(plan.rainbond.kind === 'none' ? [] : [dataPaths.rainbond]),
    ...ofModules.filter((path) => !path.includes('*')),
  ].filter((path) => overriddenPath(plan, path) === path);
}

/** The actual location for a default data path; it may not exist yet. An existing mount at that path is preserved. */
export function resolveDataPath(plan: Plan, host: PlanHost, facts: HostFacts | undefined, path: string): string {
  const ownMount = facts?.filesystems.some(({ mount }) => mount === path);
  if (ownMount || !bindMountedPaths(plan, host).includes(path)) return overriddenPath(plan, path);
  return `${mountsFolder(dataFolderOf(plan, host))}/${path.slice(1).replaceAll('/', '-')}`;
}

/** Returns the host's data disk if it hasn't been mounted yet. */
function pendingDisk(plan: Plan, host: PlanHost, facts: HostFacts | undefined): WholeDisk | undefined {
  const { dataDisk } = host;
  if (!dataDisk || facts?.filesystems.some(({ mount }) => mount === dataFolderOf(plan, host))) return undefined;
  return facts?.wholeDisks?.find(({ paths }) => paths.includes(dataDisk));
}

/** ext4 uses about 2 % for metadata and reserves 5 % for root. */
const usableShare = 0.93;

/**
 * Estimates the file system that the install will create for a default data path. Undefined if the path uses an
 * existing file system.
 */
export function plannedFilesystem(
  plan: Plan,
  host: PlanHost,
  facts: HostFacts | undefined,
  path: string,
): Filesystem | undefined {
  const disk = pendingDisk(plan, host, facts);
  const mount = dataFolderOf(plan, host);
  if (!disk || !`${resolveDataPath(plan, host, facts, path)}/`.startsWith(`${mount}/`)) return undefined;
  const bytes = Math.floor(disk.sizeBytes * usableShare);
  return { mount, device: `/dev/${disk.name}`, type: 'ext4', sizeBytes: bytes, availableBytes: bytes };
}

/** The file system that will store the data of a default path, according to the host's facts. */
export const dataFilesystem = (plan: Plan, host: PlanHost, facts: HostFacts, path: string): Filesystem | undefined =>
  plannedFilesystem(plan, host, facts, path) ?? filesystemOf(facts, resolveDataPath(plan, host, facts, path));

/** Only characters that need no escaping in /etc/fstab, unit files and scripts. */
const plainPath = /^(\/[\w+@-][\w.+@-]*)+$/;
const systemFolder = /^\/(bin|boot|dev|etc|lib|lib64|proc|run|sbin|sys|tmp|usr|var\/(run|tmp|lib\/slipway))(\/|$)/;

/** Validates a host's data folder path. Returns null if it is valid. */
export function dataFolderProblem(plan: Plan, host: PlanHost, folder: string): 'form' | 'system' | null {
  if (folder.length > 128 || !plainPath.test(folder)) return 'form';
  const overlaps = (path: string) => `${folder}/`.startsWith(`${path}/`) || path.startsWith(`${folder}/`);
  const taken = [...Object.values(dataPaths), ...bindMountedPaths(plan, { ...host, dataFolder: folder })];
  return systemFolder.test(folder) || taken.some(overlaps) ? 'system' : null;
}
