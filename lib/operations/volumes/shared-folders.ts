import type { V1PersistentVolume, V1StorageClass } from '@kubernetes/client-node';

/** With mount options, the NFS provisioner's chart mounts the whole export through a volume that has one of these labels. */
export const isProvisionerExport = ({ metadata }: V1PersistentVolume): boolean =>
  ['nfs-subdir-external-provisioner', 'nfs-client-provisioner'].some((label) => metadata?.labels?.[label]);

const nfsFolder = ({ spec }: V1PersistentVolume) =>
  spec?.nfs && `${spec.nfs.server}:/${spec.nfs.path}/`.replace(/\/+/g, '/');

/** Whether emptying this volume would delete other volumes. */
export function containsOtherVolumes(volume: V1PersistentVolume, all: V1PersistentVolume[]): boolean {
  const folder = nfsFolder(volume);
  if (!folder) return false;
  return (
    isProvisionerExport(volume) || all.map(nfsFolder).some((other) => other !== folder && other?.startsWith(folder))
  );
}

const folderParameter = /^(pathPattern|subDir)$/i;

/**
 * Whether a new claim may get a folder that is in use. The NFS and local-path provisioners and the NFS CSI driver can
 * name folders by a pattern, which needn't include the name of the claim or volume.
 */
export function reusesFolders({ parameters = {} }: V1StorageClass): boolean {
  return Object.entries(parameters).some(
    ([key, pattern]) => folderParameter.test(key) && !/\b(PVC\.name|PVName|pvc?\.metadata\.name)\b/i.test(pattern),
  );
}

/** Whether a recreated claim gets its predecessor's folder, even in another cluster. Only a volume's name is unique. */
export const hasFixedFolders = ({ parameters = {} }: Pick<V1StorageClass, 'parameters'> = {}): boolean =>
  Object.entries(parameters).some(
    ([key, pattern]) => folderParameter.test(key) && pattern !== '' && !/\b(PVName|pv\.metadata\.name)\b/.test(pattern),
  );
