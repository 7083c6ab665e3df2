import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { hostDataPaths } from '@/lib/plan/hosts/data-folder';
import { samplePlan } from '@/lib/plan/samples';
import { type PlanHost, storageSchema } from '@/lib/plan/schema';
import { runWith } from '@/lib/runbook/kubernetes/testing/host';
import { hasNamespaceHosts, namespaceHost } from '../../testing/namespace-host';
import { contextOf, evaluateHostCheck } from '../testing';
import { mountsAtBoot, unassignedSpace } from './data-mounts';

const plan = samplePlan(() => {}, 'rainbond-three-hosts');
const context = contextOf({ plan });
const first = plan.hosts[0] as PlanHost;

describe.runIf(hasNamespaceHosts && existsSync('/dev/loop-control'))('disk.boot', { timeout: 60_000 }, () => {
  const prelude = `disk() { f=$(mktemp -p /run); truncate -s 4M $f; mkfs.ext4 -q $f; mkdir -p "$1"; mount -o loop $f "$1"; }
list() { echo "UUID=$(blkid -p -s UUID -o value "$(findmnt -no SOURCE "$1" | tail -n 1)") $1 ext4 \${2:-defaults} 0 2" >> /etc/fstab; }
bind() { mkdir -p "$1" "$2"; mount --bind "$1" "$2"; }
: > /etc/fstab
for base in /var/lib /opt; do disk $base; list $base; done
L=/var/lib/longhorn`;
  const longhorn = '/var/lib/longhorn';

  test.each([
    ['disks mounted by hand', 'disk $L; disk /var/lib/etcd', 'boot', `${longhorn}, /var/lib/etcd`],
    ['a disk in fstab', 'disk $L; list $L', 'none', ''],
    ['a trailing slash in fstab', 'disk $L; list $L/', 'none', ''],
    ['a device name in fstab', 'disk $L; echo "$(findmnt -no SOURCE $L) $L ext4" >> /etc/fstab', 'none', ''],
    ['noauto', 'disk $L; list $L noauto', 'boot', longhorn],
    ['an automount', 'disk $L; list $L noauto,x-systemd.automount', 'none', ''],
    ['the UUID of an earlier file system', 'disk $L; list $L nofail; umount $L; disk $L', 'device', longhorn],
    ['a parent of a folder that doesn’t exist yet', 'disk /var/lib/slipway', 'boot', '/var/lib/slipway'],
    ['a link to another disk', 'disk "/opt/big disk"; ln -s "/opt/big disk" $L', 'boot', '/opt/big disk'],
    [
      'a listed bind mount from an unlisted disk',
      'disk /opt/data; bind /opt/data/a $L; echo "/opt/data/a $L none bind" >> /etc/fstab',
      'boot',
      '/opt/data',
    ],
    ['a bind mount by hand on the same disk', 'bind /var/lib/other $L', 'boot', longhorn],
    ['the kubelet’s bind mount onto itself', 'bind /var/lib/kubelet /var/lib/kubelet', 'none', ''],
    ['a tmpfs', 'mkdir /var/lib/etcd; mount -t tmpfs fast /var/lib/etcd', 'memory', '/var/lib/etcd'],
    ['an unrelated disk', 'disk /var/lib/other', 'none', ''],
  ])('evaluates %s', async (_title, condition, problem, found) => {
    const host = await namespaceHost();
    host.must(`${prelude}\n${condition}`);
    const { stdout } = host.run(mountsAtBoot.script(context, first));
    expect(evaluateHostCheck(mountsAtBoot, stdout, context).values).toEqual({ problem, found });
  });
});

test('disk.boot: is a risk before the install and a warning afterwards, and rejects unknown output', () => {
  const lost = 'boot /var/lib/etcd\nend\n';
  expect(evaluateHostCheck(mountsAtBoot, lost, context)).toMatchObject({ risk: true });
  const installed = { ...context, installedOn: [first.address] };
  expect(evaluateHostCheck(mountsAtBoot, lost, installed)).toMatchObject({ severity: 'warn' });
  for (const stdout of ['', 'what\nend\n']) expect(evaluateHostCheck(mountsAtBoot, stdout).state).toBe('not-run');
});

test('disk.boot: covers the export of a dedicated NFS server', () => {
  const nfs = { ...plan, storage: storageSchema.parse({ kind: 'nfs-server', path: '/srv/export' }) };
  const server: PlanHost = { ...first, roles: ['nfs-primary'] };
  expect(mountsAtBoot.appliesTo(contextOf({ plan: nfs }), server)).toBe(true);
  expect(hostDataPaths(nfs, server)[0]).toBe('/srv/export');
});

describe('disk.lvm', () => {
  const root = '/dev/mapper/ubuntu--vg-ubuntu--lv';
  const row = (size: number, free: number, attributes = '-wi-XX----') =>
    `${root} /dev/ubuntu-vg/ubuntu-lv ubuntu-vg ${attributes} ${size * 2 ** 30} ${free * 2 ** 30}`;
  function evaluate(lvs: string, source = root) {
    const findmnt = `case $2 in TARGET) echo / ;; SOURCE) echo ${source} ;; esac`;
    const { said } = runWith({ lvs, findmnt }, unassignedSpace.script(context, first));
    return evaluateHostCheck(unassignedSpace, said, context);
  }

  test('names the space that Ubuntu’s installer leaves, and the command that assigns it', () => {
    expect(evaluate(`echo '  ${row(49, 49)}'`)).toMatchObject({
      severity: 'warn',
      values: { gib: 49, mounts: '/', command: 'lvextend -r -l +100%FREE /dev/ubuntu-vg/ubuntu-lv' },
    });
  });

  test.each([
    ['a reserve beside a large volume', `echo ${row(400, 50)}`, root, { severity: 'info' }],
    ['a full group', `echo ${row(98, 0)}`, root, { state: 'passed' }],
    ['a thin volume', `echo ${row(49, 49, 'Vwi-XXtzX-')}`, root, { state: 'passed' }],
    ['a group without cluster data', `echo ${row(49, 49)}`, '/dev/sda1', { state: 'passed' }],
    ['a failure of lvs', 'exit 5', root, { state: 'not-run' }],
  ])('evaluates %s', (_title, lvs, source, expected) => {
    expect(evaluate(lvs, source)).toMatchObject(expected);
  });

  test('disk.lvm: gives a group’s space to one volume only', () => {
    const other = `/dev/mapper/data /dev/ubuntu-vg/data ubuntu-vg -wi-XX---- ${2 ** 30} ${49 * 2 ** 30}`;
    const stdout = `mount /dev/mapper/data /var/lib/longhorn\nmount ${root} /\nlv ${row(49, 49)}\nlv ${other}\nend\n`;
    expect(evaluateHostCheck(unassignedSpace, stdout).values).toMatchObject({ gib: 49, mounts: '/var/lib/longhorn' });
  });
});
