import { createHash, randomUUID } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { localHost, usesRestic } from '@/lib/recovery/testing/local-host';
import { dumpEndMarker } from '@/lib/runbook/kept-data';
import type { Runbook, Step } from '@/lib/runbook/runbook';
import { partsOfTransfer } from '@/lib/runbook/transfer';
import type { RunHosts } from '@/lib/runs/ports/hosts-port';
import { testEngine } from '@/lib/runs/testing';
import { FakeHosts } from '@/lib/runs/testing/fake-hosts';
import { drive } from '@/lib/runs/worker/drive';
import type { TestDatabase } from '@/lib/store/testing';

const withSum = (bytes: Buffer) => Buffer.concat([bytes, createHash('sha256').update(bytes).digest()]);

/** Every volume and build folder has the content of `home`/data. `node` has the volumes. */
type Site = { home: string; hosts?: FakeHosts; node?: string };

/** Runs a compiled backup with the real engine, database and restic. Hosts are in memory. Returns the errors of failed attempts. */
export async function runBackup({ db, pool }: TestDatabase, planId: string, runbook: Runbook, site: Site) {
  const { home, hosts = new FakeHosts(), node = 'node-1' } = site;
  hosts.scripts.set('locate', { stdout: `${node} uid` });
  const steps = runbook.steps.map((step): Step => {
    const { observe, outputs, keeps, phase, action } = step;
    hosts.scripts.set(observe, { exitCode: 1 });
    for (const { read } of outputs) hosts.scripts.set(read, { stdout: btoa('value') });
    if (keeps)
      hosts.contents.set(
        keeps.read,
        withSum(keeps.of === 'mysql' ? gzipSync(`INSERT 1;\n${dumpEndMarker}\n`) : Buffer.alloc(100, 1)),
      );
    if (phase !== 'backup-volumes') return step;
    const parts = partsOfTransfer(step.transfer);
    const script = parts.map((part) => `save_folder ${part} ${home}/data idle`).join('\n');
    return {
      ...step,
      transfer: { kind: 'save-folders', parts, script, ...(action === 'back-up-volume' && { locate: 'locate' }) },
    };
  });
  const fake = hosts.open();
  const read: RunHosts['read'] = async (host, script, options) => {
    const end = await fake.read(host, script, options);
    if (usesRestic(script)) return { ...end, ...(await localHost(home)(script, options)) };
    if (!hosts.contents.has(script)) await options.onData(Buffer.from('{"items":[]}'));
    return end;
  };
  const runId = randomUUID();
  await db.run.create({
    data: {
      ...{ id: runId, planId, number: (await db.run.count()) + 1, planRevision: 1, kind: runbook.kind },
      ...{
        runbook: JSON.parse(JSON.stringify({ ...runbook, steps })),
        runbookSha256: '',
        state: 'queued',
        createdBy: 'test',
      },
      attempts: { create: steps.map(({ id }) => ({ stepId: id, number: 1, state: 'waiting' })) },
    },
  });
  const engine = testEngine(pool, hosts, { openHosts: async () => ({ ...fake, read }) });
  await drive(engine, runId, { signal: new AbortController().signal });
  const failed = await db.attempt.findMany({ where: { runId, state: 'failed' } });
  return { runId, errors: failed.map(({ error }) => error) };
}
