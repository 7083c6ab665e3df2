import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, test, vi } from 'vitest';
import { Repository } from '@/lib/recovery/repository';
import { localHost } from '@/lib/recovery/testing/local-host';
import { provideRestic } from '@/lib/recovery/testing/restic';
import { realRestic } from '@/lib/recovery/testing/servers';
import type { RunHosts } from '@/lib/runs/ports/hosts-port';
import type { StepContext } from '@/lib/runs/steps/step-context';
import { Semaphore } from '@/lib/runs/worker/semaphore';
import { loadFolder, saveFolders } from './folder-transfer';

vi.mock('@/lib/store/plans', () => ({ getPlan: async () => ({ document: {} }) }));
vi.mock('@/lib/recovery/settings', () => ({ backupSettings: async () => null }));

test('backs up volumes concurrently even if they outnumber the available SSH sessions', { timeout: 300_000 }, async ({
  signal,
}) => {
  await provideRestic();
  const home = mkdtempSync(path.join(tmpdir(), 'host-'));
  const target = { kind: 'folder' as const, path: `${home}/target` };
  const repository = new Repository({ program: await realRestic(), target, key: 'key', secret: null, patient: false });
  await repository.createIfMissing();
  const sessions = new Semaphore(8);
  const read: RunHosts['read'] = (_host, script, options) =>
    sessions.with(options.signal, 0, async () => ({
      kind: 'exited',
      stdout: '',
      ...(await localHost(home)(script, options)),
    }));
  const drive = { hosts: { read }, planId: 'plan', held: { runId: 'run' }, log: { write: vi.fn() } };
  const context = { drive, signal, say: async () => {}, line: vi.fn() } as unknown as StepContext;
  const save = (part: string) => {
    const script = `cd ${home}; mkdir ${part}; echo ${part} > ${part}/file; save_folder ${part} ${part} idle`;
    return saveFolders(context, repository, { host: 'node-1', parts: [part], script });
  };

  const saved = Object.assign({}, ...(await Promise.all([...'abcdefghi'].map(save))));
  await loadFolder(context, repository, { host: 'node-1', part: 'i', script: `load_folder ${home}/a`, ...saved.i });
  expect(readFileSync(`${home}/a/file`, 'utf8')).toBe('i\n');
});
