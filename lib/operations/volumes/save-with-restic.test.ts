import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { savedPartSchema } from '@/lib/recovery/manifest';
import { Repository } from '@/lib/recovery/repository';
import { localHost } from '@/lib/recovery/testing/local-host';
import { provideRestic } from '@/lib/recovery/testing/restic';
import { realRestic } from '@/lib/recovery/testing/servers';
import type { RunHosts } from '@/lib/runs/hosts-port';
import type { StepContext } from '@/lib/runs/step-context';
import { writeOutput } from '@/lib/runs/write-output';
import { recordPart } from '@/lib/transfers/backup-parts';
import { loadFolder } from '@/lib/transfers/folder-transfer';
import { transferClaims } from '@/lib/transfers/volumes/claims-transfer';
import { FakeCluster } from '@/lib/transfers/volumes/testing/fake-cluster';
import { saveVolumeSteps } from './save';

vi.mock('@/lib/store/plans', () => ({ getPlan: async () => ({ document: {} }) }));
vi.mock('@/lib/recovery/settings', () => ({ backupSettings: async () => null }));
vi.mock('@/lib/transfers/backup-parts', () => ({ recordPart: vi.fn() }));
vi.mock('@/lib/runs/write-output', () => ({ writeOutput: vi.fn() }));

const home = mkdtempSync(path.join(tmpdir(), 'claims-'));
afterAll(() => rmSync(home, { recursive: true }));

/** Mocks the functions that need a kubelet or root. The application writes just before and after its pause. */
const node = `pod_folder() { echo "${home}/$2"; }
sync() { :; }
pause_pods() { echo paused > ${home}/data/PG_VERSION; }
resume_pods() { echo resumed > ${home}/data/PG_VERSION; }`;

test('restic saves a claim’s paused state even if another claim fails', { timeout: 300_000 }, async ({ signal }) => {
  await provideRestic();
  const target = { kind: 'folder' as const, path: `${home}/target` };
  const repository = new Repository({ program: await realRestic(), target, key: 'key', secret: null, patient: false });
  await repository.createIfMissing();
  mkdirSync(`${home}/data`);
  writeFileSync(`${home}/data/PG_VERSION`, 'before\n');
  const cluster = new FakeCluster({ data: { on: 'nfs', method: 'pause' }, gone: { on: 'nfs' } });
  const read: RunHosts['read'] = async (host, script, options) => {
    if (host !== 'control') return { kind: 'exited', stdout: '', ...(await localHost(home)(script, options)) };
    await options.onData(Buffer.from(cluster.answer(script.trim().split('\n').at(-1) ?? '')));
    return { kind: 'exited', stdout: '', stderr: '', exitCode: 0 };
  };
  const volumes = ['data', 'gone'].map((claim) => ({ namespace: 'shop', claim, use: 'live' as const }));
  const [step] = saveVolumeSteps(
    { volumes, kept: [], together: [['shop/data', 'shop/gone']] },
    { host: 'control', phase: 'backup-volumes', needs: [], observe: 'exit 1', estimateSeconds: 1 },
  );
  if (step?.transfer?.kind !== 'save-claims') throw new Error('the step saves no claims');
  const drive = { hosts: { read }, planId: 'plan', held: { runId: 'run' }, shutdown: signal };
  const patiently = (work: () => unknown) => work();
  const context = { drive, step, signal, patiently, say: async () => {} } as unknown as StepContext;
  const transfer = { ...step.transfer, script: `${step.transfer.script}\n${node}` };

  await expect(transferClaims(context, repository, transfer)).rejects.toMatchObject({ error: { code: 'exit' } });
  expect(vi.mocked(writeOutput).mock.lastCall?.[1]).toMatch(/^shop\/gone: .*No such file or directory/);
  const recorded = vi.mocked(recordPart).mock.calls.map((call) => call.slice(1));
  expect(recorded).toMatchObject([['volume_shop_data', { files: true, method: 'paused', database: 'PostgreSQL' }]]);
  const saved = savedPartSchema.parse(recorded[0]?.[1]);
  await loadFolder(context, repository, { host: 'a', part: 'data', script: `load_folder ${home}/data`, ...saved });
  expect(readFileSync(`${home}/data/PG_VERSION`, 'utf8')).toBe('paused\n');
});
