import { expect, onTestFinished, test } from 'vitest';
import { fingerprintOf } from '@/lib/hosts/host-key';
import { testHost } from '@/lib/hosts/testing';
import { readMachines } from './hosts';
import { password, testSession } from './testing';

async function connectTo(accepted: boolean, detect = '') {
  const host = await testHost({ password, programs: { 'systemd-detect-virt': `#!/bin/sh\n${detect}` } });
  onTestFinished(host.close);
  const { address, port, user } = host.target();
  const fingerprint = fingerprintOf(Buffer.from(accepted ? host.pinned.key : 'other', 'base64'));
  const session = await testSession({ 'GET /host-keys': [{ address, port, fingerprint }] });
  session.plan.hosts = session.plan.hosts
    .slice(0, 1)
    .map((each) => ({ ...each, address, ssh: { ...each.ssh, port, user } }));
  return { host, session };
}

test('sends no credential to a host whose key Slipway hasn’t accepted', async () => {
  const { host, session } = await connectTo(false);
  await expect(readMachines(session)).rejects.toThrow('hasn’t accepted');
  expect(host.tried).toEqual([]);
});

test.each([
  ['systemd-nspawn', true, 'echo systemd-nspawn'],
  ['kvm', false, '[ -z "$1" ] || { echo none; exit 1; }; echo kvm'],
  ['none', false, 'echo none; exit 1'],
])('reads the virtualization %s', async (virtualization, container, detect) => {
  const { session } = await connectTo(true, detect);
  expect(await readMachines(session)).toMatchObject([
    { virtualization, container, architecture: expect.stringMatching(/^a(md|rm)64$/) },
  ]);
});
