import type { HostFacts } from '@/lib/plan/facts';
import { diskSensitiveWorkload, isVirtualDisk } from '@/lib/plan/hosts/disk-needs';
import type { PlanHost } from '@/lib/plan/schema';
import { quote } from '@/lib/text/quote';
import { finding, notRun, passed, unreadable } from '../../check';
import { checkScript } from '../../host-script';
import { plannedFilesystemFor, resolveHostDataPath } from './data-place';
import { hostCheck } from './host-check';

const pathOf = (host: PlanHost) => diskSensitiveWorkload(host)?.path ?? '/var/lib';

/** An LVM or RAID device isn't among the disks, and inherits the flag from any of the rotational ones. */
function isVirtual(device: string, disks: HostFacts['disks'] = []): boolean {
  const own = disks.find(({ name }) => name === device);
  const below = own ? [own] : disks.filter((disk) => disk.rotational);
  return isVirtualDisk({ name: device, model: '' }) || (below.length > 0 && below.every(isVirtualDisk));
}

export const rotational = hostCheck({
  id: 'disk.rotational',
  source: 'etcd “Hardware recommendations”: SSD',
  appliesTo: (_context, host) => diskSensitiveWorkload(host) !== null,
  byHand: (context, host) =>
    `lsblk -o NAME,ROTA,TYPE,MOUNTPOINT; df ${quote(resolveHostDataPath(context, host, pathOf(host)))}`,
  replaces: ['plan.disk.rotational'],
  script: (context, host) => {
    const name = plannedFilesystemFor(context, host, pathOf(host))?.device.slice('/dev/'.length);
    if (name) return `echo rotational "$(cat ${quote(`/sys/block/${name}/queue/rotational`)})" ${quote(name)}`;
    return checkScript('system/disk.rotational.sh', { folder: resolveHostDataPath(context, host, pathOf(host)) });
  },
  judge: (reading, { facts }, host) => {
    const [, turns, device = ''] = /^rotational ([01]) (\S+)$/m.exec(reading.stdout) ?? [];
    const values = { device, ...diskSensitiveWorkload(host), turns: turns === '1' ? 'yes' : 'no' };
    if (turns === '0') return passed(values);
    if (turns === '1' && isVirtual(device, facts[host.name]?.disks)) return passed({ ...values, turns: 'virtual' });
    if (turns === '1') return finding('warn', values);
    if (/^unknown \S/m.test(reading.stdout)) return notRun('unsupported', { what: 'rotational' });
    return unreadable(reading);
  },
});
