import { packagesClaim, sharesPackages } from '@/lib/plan/rainbond/uploaded-packages';
import { scriptFile } from '@/lib/text/script-file';
import type { Step } from '../../runbook';
import { stepId, waitFor } from '../../step';
import type { ComponentFields } from '../chart/component-fields';
import { clusterStep } from '../cluster-step';
import type { RainbondTarget } from '../target';

const { name } = packagesClaim;
export const packagesVolume = { name, persistentVolumeClaim: { claimName: name } };
export const packagesMount = { name, mountPath: '/grdata/package_build' };
/** Where Rainbond stores the packages without the volume. */
export const hostPackagesFolder = `/opt/rainbond${packagesMount.mountPath}`;
/** The volume hides the host's folder, so builders mount that again to copy earlier uploads. */
const hostMount = { name: 'host-packages', mountPath: '/host-packages' };

/**
 * Only the builder that detects a package's language unpacks it, but any builder may get the build. rbd-api stores
 * uploaded language runtimes in its container, so it would lose them whenever it moves.
 */
export function packageVolumes({ plan }: RainbondTarget): ComponentFields {
  if (!sharesPackages(plan)) return {};
  const hostVolume = { name: hostMount.name, hostPath: { path: hostPackagesFolder, type: 'DirectoryOrCreate' } };
  return {
    'rbd-chaos': { volumes: [packagesVolume, hostVolume], volumeMounts: [packagesMount, hostMount] },
    'rbd-api': { volumes: [packagesVolume], volumeMounts: [{ name, mountPath: '/grdata/lang', subPath: 'runtimes' }] },
  };
}

/** Waits until every builder mounts the volume, and copies earlier uploads to it from the build hosts. */
export function rainbondPackages(target: RainbondTarget): Step | null {
  if (!sharesPackages(target.plan)) return null;
  const functions = scriptFile('lib/runbook/rainbond/builds/packages.sh', {
    claim: name,
    shared_folder: packagesMount.mountPath,
    host_folder: hostMount.mountPath,
  });
  return clusterStep(target, {
    action: 'rainbond-packages',
    phase: 'rainbond',
    needs: [stepId('rainbond-components', { name: target.runner.host })],
    observe: `${functions}\npackages_shared > /dev/null 2>&1 || exit 1`,
    act: `${functions}\n${waitFor}\nwait_for 600 'the builders' builders\ncopy_packages`,
    verify: `${functions}
${waitFor}
wait_for 90 'the builders' packages_shared
echo 'Every builder mounts the volume with uploaded packages'`,
    skippable: true,
    deadlineSeconds: { act: 3600, verify: 150 },
    estimateSeconds: 2,
  });
}
