import type { Writable } from 'node:stream';
import { setTimeout as wait } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { labHosts, labTestsEnabled, runLabCommand } from '@/lib/hosts/testing/lab-target';
import { storageSchema } from '@/lib/plan/schema';
import {
  serve,
  serviceAddress,
  serviceContext,
  serviceHost,
} from '@/lib/preflight/probes/services/testing/lab-service';
import { closeLab, labSh, onLab, runProbeOnLab } from '@/lib/preflight/testing/lab';
import { type Mount, nfsProbe, nfsProbeOf } from './checks';
import { exportScript, parseExportTestOutput } from './checks/export-script';

const mounting = (words: string) => `mount_export() { mount ${words} "$1"; }`;
const bound = mounting('--bind /srv/lab-share');
const context = (version = '4.1') =>
  serviceContext((plan) => {
    plan.storage = storageSchema.parse({
      kind: 'external-nfs',
      server: serviceAddress(),
      path: '/srv/lab-nfs',
      version,
    });
  });
const look = (version?: string, mount?: Mount) => runProbeOnLab(mount ? nfsProbeOf(mount) : nfsProbe, context(version));
const left = (host: string) =>
  labSh('ls -d /run/slipway-preflight.* /srv/lab-share/.slip* 2>/dev/null; grep slipway /proc/mounts || true', host);

describe.runIf(labTestsEnabled)('external NFS checks on lab hosts', () => {
  const [first = '', second = ''] = labHosts();
  beforeAll(async () => {
    serve('nfs', 'good');
    for (const host of [first, second]) await labSh('mkdir -p /srv/lab-share', host);
  }, 180_000);
  afterAll(async () => {
    for (const host of [first, second]) await labSh('rm -rf /srv/lab-share', host);
    serve('nfs', 'gone');
    await closeLab();
  });

  test('nfs.versions: lists the versions of NFS-Ganesha', async () => {
    const run = await look();
    expect(run.of('nfs.ports')).toMatchObject({ state: 'passed' });
    expect(run.of('nfs.versions')).toMatchObject({ state: 'passed', values: { found: '3, 4, 4.1, 4.2' } });
    expect((await look('3')).of('nfs.ports')).toMatchObject({ state: 'passed', values: { needed: '2049, 111' } });
  }, 60_000);

  test('nfs.mount: reports a kernel without an NFS client, and dependent checks don’t pass', async () => {
    const client = (await labSh("grep -cE '[[:space:]]nfs4?$' /proc/filesystems || true", first)).trim() !== '0';
    const run = await look();
    if (client) return expect(run.of('nfs.mount')).toMatchObject({ state: 'passed' });
    expect(run.of('nfs.mount')).toMatchObject({ state: 'finding', values: { problem: 'noClient' } });
    for (const check of ['nfs.squash', 'nfs.lock', 'nfs.fsync', 'nfs.space'])
      expect(run.of(check)).toMatchObject({ state: 'not-run', reason: 'depends', values: { check: 'nfs.mount' } });
    for (const host of [first, second]) expect(await left(host)).toBe('');
  }, 60_000);

  // The remaining tests use a local folder as the export, because the lab's kernel can't mount NFS.
  test('nfs.lock: detects that every host gets the lock on unshared file systems', async () => {
    const run = await look('4.1', () => bound);
    expect(run.of('nfs.mount')).toMatchObject({ state: 'passed' });
    expect(run.of('nfs.squash')).toMatchObject({ state: 'passed' });
    expect(run.of('nfs.fsync').state).not.toBe('not-run');
    expect(run.of('nfs.lock')).toMatchObject({ severity: 'block', values: { hosts: 2, holders: 2 } });
    for (const host of [first, second]) expect(await left(host)).toBe('');
  }, 60_000);

  test('nfs.lock: refuses a second lock on one file system and removes hour-old leftovers', async () => {
    await labSh(
      'mkdir /srv/lab-share/.slipway-preflight-old && touch -d "1 hour ago" /srv/lab-share/.slipway-preflight-old',
      first,
    );
    const script = exportScript(bound, 'l', 'n');
    const inputs: Writable[] = [];
    const texts = ['', ''];
    const runs = texts.map(async (_, index) =>
      (await onLab(first)).stream(script, {
        deadlineMs: 20_000,
        onStarted: (stdin) => inputs.push(stdin),
        onStdout: (chunk) => {
          texts[index] += chunk.toString();
          if (texts.every((text) => text.includes('done'))) for (const input of inputs) input.end();
        },
      }),
    );
    await Promise.all(runs);
    expect(texts.map((text) => parseExportTestOutput(text)?.locked).sort()).toEqual([false, true]);
    expect(await left(first)).toBe('');
  }, 60_000);

  test.each([
    ['stopped', (ended: AbortController) => ended.abort()],
    // Simulates a Slipway crash.
    ['its connection breaks', () => runLabCommand('drop-ssh', first)],
  ])(
    'nfs.mount: leaves no mount or files when interrupted (%s)',
    async (_, cut) => {
      const ended = new AbortController();
      const run = (await onLab(first)).stream(exportScript(bound, 'l', 'n'), {
        deadlineMs: 20_000,
        signal: ended.signal,
        onStarted: () => {},
        onStdout: (chunk) => {
          if (chunk.toString().includes('done')) cut(ended);
        },
      });
      await expect(run).rejects.toMatchObject({ code: expect.stringMatching(/cancelled|connection-lost/) });
      await closeLab();
      for (let tries = 0; tries < 30 && (await left(first)) !== ''; tries++) await wait(100);
      expect(await left(first)).toBe('');
    },
    60_000,
  );

  test('nfs.space, nfs.mount: reports small, read-only and unmountable exports', async () => {
    const small = await look('4.1', () => mounting('-t tmpfs -o size=10m none'));
    expect(small.of('nfs.space')).toMatchObject({ severity: 'warn', values: { limit: 40 } });
    const readOnly = await look('4.1', () => mounting('-t tmpfs -o ro none'));
    expect(readOnly.of('nfs.mount')).toMatchObject({ severity: 'block', values: { problem: 'readOnly' } });
    const missing = await look('4.1', () => mounting('--bind /srv/missing'));
    expect(missing.of('nfs.mount')).toMatchObject({ severity: 'block', values: { problem: 'notExported' } });
    const none = await look('4.1', () => mounting('-t tmpfs -o nonsense none'));
    expect(none.of('nfs.mount')).toMatchObject({ severity: 'block', values: { problem: 'mount' } });
    expect(none.of('nfs.mount').values.found).toMatch(/^mount: /);
  }, 60_000);

  test('nfs.versions, nfs.ports: reports misconfigured servers', async () => {
    serve('nfs', 'v3-only');
    expect((await look('4.1')).of('nfs.versions')).toMatchObject({
      severity: 'block',
      values: { found: '3', wanted: '4.1' },
    });
    serve('nfs', 'no-rpcbind');
    const run = await look('3');
    expect(run.of('nfs.ports')).toMatchObject({ severity: 'block', values: { found: '111: Connection refused' } });
    expect(run.of('nfs.lock')).toMatchObject({ reason: 'depends', values: { check: 'nfs.ports' } });
    expect((await look('4.1')).of('nfs.versions')).toMatchObject({ state: 'passed' });
    await labSh('systemctl stop lab-nfs', serviceHost());
    expect((await look('4.1')).of('nfs.ports')).toMatchObject({ values: { found: '2049: Connection refused' } });
  }, 60_000);
});
