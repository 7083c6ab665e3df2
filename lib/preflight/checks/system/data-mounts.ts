import { hostDataPaths } from '@/lib/plan/hosts/data-folder';
import { minimumHost } from '@/lib/plan/hosts/host-needs';
import { internalAddressOf } from '@/lib/plan/schema';
import { quote } from '@/lib/text/quote';
import { finding, type HostCheck, passed, unreadable } from '../../check';
import { checkScript } from '../../host-script';
import { runsKubernetes } from '../applies';
import { hasEndMarker, linesOf, valuesAfterPrefix } from '../lines';
import { plannedFilesystemFor, resolveHostDataPath } from './data-place';
import { hostCheck } from './host-check';

const storesData: HostCheck['appliesTo'] = (context, host) =>
  runsKubernetes(context, host) || host.roles.some((role) => role.startsWith('nfs-'));

export const mountsAtBoot = hostCheck({
  id: 'disk.boot',
  source: 'fstab(5), systemd.mount(5)',
  appliesTo: storesData,
  byHand: () => 'lsblk -f; findmnt --fstab',
  tools: ['findmnt'],
  script: ({ plan }, host) => checkScript('system/disk.boot.sh', { paths: hostDataPaths(plan, host).join('\n') }),
  judge: (reading, { installedOn = [] }, host) => {
    const { stdout } = reading;
    const lost = ['boot', 'device', 'memory'].flatMap((problem) =>
      valuesAfterPrefix(stdout, problem).map((mount) => ({ problem, mount })),
    );
    if (!hasEndMarker(stdout) || linesOf(stdout).length !== lost.length + 1) return unreadable(reading);
    const [first] = lost;
    if (!first) return passed({ problem: 'none', found: '' });
    const problem = lost.every((each) => each.problem === first.problem) ? first.problem : 'boot';
    // Another install doesn't add to the danger, and may be a repair.
    const grade = installedOn.includes(internalAddressOf(host)) ? 'warn' : 'risk';
    return finding(grade, { problem, found: lost.map(({ mount }) => mount).join(', ') }, stdout);
  },
});

/** A smaller remainder is usually left for LVM snapshots. */
const notableGib = 5;

/** The first data mount of each volume group that has unassigned space. */
function extendableVolumes(stdout: string) {
  const volumes = valuesAfterPrefix(stdout, 'lv').map((line) => {
    const [device, path = '', group = '', attributes = '', size, free] = line.split(' ');
    // A thin volume grows from its pool, not from the group.
    const freeGib = attributes.startsWith('V') ? 0 : Math.floor(Number(free) / 2 ** 30);
    return { device, path, group, sizeGib: Number(size) / 2 ** 30, freeGib };
  });
  const mounted = valuesAfterPrefix(stdout, 'mount').flatMap((line) => {
    const [source, ...mount] = line.split(' ');
    const volume = volumes.find(({ device }) => device === source);
    return volume && volume.freeGib >= notableGib ? [{ ...volume, mount: mount.join(' ') }] : [];
  });
  return mounted.filter((each) => each === mounted.find(({ group }) => group === each.group));
}

export const unassignedSpace = hostCheck({
  id: 'disk.lvm',
  source: 'lvs(8), lvextend(8)',
  appliesTo: storesData,
  byHand: () => 'vgs; lsblk',
  tools: ['findmnt'],
  script: (context, host) => {
    const paths = hostDataPaths(context.plan, host)
      .filter((path) => !plannedFilesystemFor(context, host, path))
      .map((path) => resolveHostDataPath(context, host, path));
    return checkScript('system/disk.lvm.sh', { paths: [...paths, '/'].join('\n') });
  },
  judge: (reading) => {
    if (!hasEndMarker(reading.stdout)) return unreadable(reading);
    const volumes = extendableVolumes(reading.stdout);
    const values = {
      gib: volumes.reduce((sum, { freeGib }) => sum + freeGib, 0),
      groups: volumes.map(({ group }) => group).join(', '),
      mounts: volumes.map(({ mount }) => mount).join(', '),
      command: volumes.map(({ path }) => `lvextend -r -l +100%FREE ${quote(path)}`).join('; '),
    };
    if (volumes.length === 0) return passed(values);
    const matters = volumes.some(({ sizeGib, freeGib }) => sizeGib <= Math.max(minimumHost.diskGib, freeGib));
    return finding(matters ? 'warn' : 'info', values, reading.stdout);
  },
});
