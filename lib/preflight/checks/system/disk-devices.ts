import { parseDisks } from '@/lib/hosts/parse-disks';
import { diskProblem, leastGib } from '@/lib/modules/storage/ceph/disks';
import { waitingForDisk } from '@/lib/plan/disk-needs';
import type { PlanHost } from '@/lib/plan/schema';
import { scriptFile } from '@/lib/text/script-file';
import { type CheckContext, finding, notRun, passed, unreadable } from '../../check';
import { checkScript } from '../../host-script';
import { runsKubernetes } from '../applies';
import { linesOf } from '../lines';
import { hostCheck } from './host-check';

const folderOf = (host: PlanHost) => waitingForDisk(host)?.path ?? '/var/lib';

const rotational = hostCheck({
  id: 'disk.rotational',
  source: 'etcd “Hardware recommendations”: SSD',
  appliesTo: (_context, host) => waitingForDisk(host) !== null,
  byHand: (_context, host) => `lsblk -o NAME,ROTA,TYPE,MOUNTPOINT; df ${folderOf(host)}`,
  replaces: ['plan.disk.rotational'],
  script: (_context, host) => checkScript('system/disk.rotational.sh', { folder: folderOf(host) }),
  judge: (reading, _context, host) => {
    const [, turns, device = ''] = /^rotational ([01]) (\S+)$/m.exec(reading.stdout) ?? [];
    const values = { device, ...waitingForDisk(host), turns: turns === '1' ? 'yes' : 'no' };
    if (turns === '0') return passed(values);
    if (turns === '1') return finding('warn', values);
    if (/^unknown \S/m.test(reading.stdout)) return notRun('unsupported', { what: 'rotational' });
    return unreadable(reading);
  },
});

const empty = hostCheck({
  id: 'block.empty',
  section: 'storage',
  source: 'Rook “Prerequisites”: a raw device without partitions or file system; kURL ≥ 10 GiB',
  appliesTo: ({ plan }: CheckContext, host) => plan.storage.kind === 'ceph' && host.roles.includes('ceph'),
  byHand: () => 'lsblk -f',
  tools: ['blkid'],
  script: () => `${scriptFile('lib/hosts/disks.sh')}\nlist_disks\necho listed`,
  judge: (reading) => {
    const lines = linesOf(reading.stdout);
    if (lines.at(-1) !== 'listed') return unreadable(reading);
    const raw = parseDisks(lines).filter((disk) => diskProblem(disk) === null);
    const values = { count: raw.length, devices: raw.map(({ name }) => `/dev/${name}`).join(', '), needed: leastGib };
    return raw.length > 0 ? passed(values) : finding('block', values, reading.stdout);
  },
});

/** multipathd takes Longhorn's volumes for its own, and pods can't mount them then. The install tells it which to leave alone. */
const multipath = hostCheck({
  id: 'disk.multipath',
  section: 'storage',
  source: 'Longhorn “Troubleshooting: volume with multipath”',
  appliesTo: (context: CheckContext, host) => context.plan.storage.kind === 'longhorn' && runsKubernetes(context, host),
  byHand: () => 'systemctl is-active multipathd',
  script: () => 'systemctl is-active multipathd.service || true',
  judge: (reading) => {
    const state = reading.stdout.trim();
    if (state === 'active') return finding('info', { state });
    return /^[a-z]+$/.test(state) ? passed({ state }) : unreadable(reading);
  },
});

export const diskDeviceChecks = [rotational, empty, multipath];
