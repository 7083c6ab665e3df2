import { waitingForDisk } from '@/lib/plan/disk-needs';
import type { PlanHost } from '@/lib/plan/schema';
import { finding, notRun, passed, unreadable } from '../../check';
import { checkScript } from '../../host-script';
import { hostCheck } from './host-check';

const folderOf = (host: PlanHost) => waitingForDisk(host)?.path ?? '/var/lib';

export const rotational = hostCheck({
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
