import { archiveUpload } from '../../artifacts';
import type { Upload } from '../../runbook';
import type { RainbondTarget } from '../target';

export const helmFolder = '/var/lib/slipway/helm';
/** Slipway's Helm binary, separate from any that the host has. */
const ownHelm = `${helmFolder}/helm`;

/**
 * Provides Helm from the bundle (unpacked once) or from the host.
 * @returns `ready`: bash that sets `helm` to the binary's path, or fails if it is missing
 */
export function helmProgram({ charts, runner, architecture }: RainbondTarget): { uploads: Upload[]; ready: string } {
  const folders = `mkdir -p ${helmFolder}
export HELM_CACHE_HOME=${helmFolder}/cache HELM_CONFIG_HOME=${helmFolder}/config HELM_DATA_HOME=${helmFolder}/data`;
  if (!charts.helm)
    return {
      uploads: [],
      ready: `${folders}
helm=$(command -v helm) || { echo 'helm not found on this host or in a bundle. Install Helm v3 in /usr/local/bin, or add helm-v3...-linux-${architecture}.tar.gz to the bundle' >&2; exit 1; }`,
    };
  const { upload, open } = archiveUpload(charts.helm, runner.zstd);
  return {
    uploads: [upload],
    ready: `${folders}
helm=${ownHelm}
if [ "$(cat ${helmFolder}/source 2>/dev/null)" != ${charts.helm.sha256} ] || [ ! -x "$helm" ]; then
  ${open} | tar -x -O --wildcards '*helm' > "$helm.new"
  chmod 0755 "$helm.new"
  mv -f "$helm.new" "$helm"
  echo ${charts.helm.sha256} > ${helmFolder}/source
fi`,
  };
}
