import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { type SavedPart, savedPartSchema } from '@/lib/recovery/manifest';
import { Repository } from '@/lib/recovery/repository';
import { speedUpKeys } from '@/lib/recovery/testing/fast-keys';
import { localHost } from '@/lib/recovery/testing/local-host';
import { provideRestic } from '@/lib/recovery/testing/restic';
import { realRestic } from '@/lib/recovery/testing/servers';
import { writeOutput } from '@/lib/runs/logs/write-output';
import type { RunHosts } from '@/lib/runs/ports/hosts-port';
import type { StepContext } from '@/lib/runs/steps/step-context';
import { recordPart } from '@/lib/transfers/backup-parts';
import { loadFolder } from '@/lib/transfers/folder-transfer';
import { transferClaims } from '@/lib/transfers/volumes/claims-transfer';
import { FakeCluster } from '@/lib/transfers/volumes/testing/fake-cluster';
import { saveVolumeSteps } from './save';
import { mountedVolumeScripts } from './steps';

vi.mock('@/lib/store/plans', () => ({ getPlan: async () => ({ document: {} }) }));
vi.mock('@/lib/recovery/settings', () => ({ backupSettings: async () => ({ catalog }) }));
vi.mock('@/lib/transfers/backup-parts', () => ({ recordPart: vi.fn() }));
vi.mock('@/lib/runs/logs/write-output', () => ({ writeOutput: vi.fn() }));

const home = mkdtempSync(path.join(tmpdir(), 'claims-'));
const bash = (script: string) => execFileSync('bash', ['-ec', script], { cwd: home, encoding: 'utf8' }).trim();
let repository: Repository;
let catalog: { planId: string; parts: Record<string, SavedPart> }[] = [];
const onNfs = (method = 'auto') => new FakeCluster({ data: { on: 'nfs', method, command: 'dump' } });

beforeAll(async () => {
  await provideRestic();
  const target = { kind: 'folder' as const, path: `${home}/target` };
  repository = new Repository({ program: await realRestic(), target, key: 'key', secret: null, patient: false });
  await repository.createIfMissing();
  bash('mkdir data restored');
  await backUp(onNfs());
  speedUpKeys(target.path, 'key');
}, 300_000);
beforeEach(() => {
  catalog = [];
  bash('rm -f data/*');
  vi.clearAllMocks();
  vi.useRealTimers();
});
afterAll(() => rmSync(home, { recursive: true }));

/** Mocks the functions that need a kubelet or root. A clone is mounted where its volume is. */
const node = `pod_folder() { echo "${home}/\${2/#slipway-*/data}"; }
sync() { :; }
pause_pods() { :; }
resume_pods() { :; }`;

type Options = { claims?: string[]; functions?: string; beforeCommand?: (script: string) => unknown };

function contextOf(cluster: FakeCluster, { beforeCommand }: Options = {}): StepContext {
  const read: RunHosts['read'] = async (host, script, options) => {
    await beforeCommand?.(script);
    if (host !== 'control') return { kind: 'exited', stdout: '', ...(await localHost(home)(script, options)) };
    await options.onData(Buffer.from(cluster.answer(script.trim().split('\n').at(-1) ?? '')));
    return { kind: 'exited', stdout: '', stderr: '', exitCode: 0 };
  };
  const { signal } = cluster.cancel;
  const drive = { hosts: { read }, planId: 'plan', held: { runId: 'run' }, shutdown: signal };
  const patiently = (work: () => unknown) => work();
  return { drive, step: { host: 'control' }, signal, patiently, say: async () => {} } as unknown as StepContext;
}

const lastRecorded = () => savedPartSchema.parse(vi.mocked(recordPart).mock.lastCall?.[2]);

async function backUp(cluster: FakeCluster, options: Options = {}): Promise<SavedPart> {
  const { claims = ['data'], functions = '' } = options;
  const volumes = claims.map((claim) => ({ namespace: 'shop', claim, use: 'live' as const }));
  const [step] = saveVolumeSteps(
    { volumes, kept: [], together: [claims.map((claim) => `shop/${claim}`)] },
    { host: 'control', phase: 'backup-volumes', needs: [], observe: 'exit 1', estimateSeconds: 1 },
  );
  if (step?.transfer?.kind !== 'save-claims') throw new Error('the step saves no claims');
  const script = [step.transfer.script, node, functions].join('\n');
  await transferClaims(contextOf(cluster, options), repository, { ...step.transfer, script });
  const saved = lastRecorded();
  catalog.unshift({ planId: 'plan', parts: { volume_shop_data: saved } });
  return saved;
}

async function restored(saved: SavedPart): Promise<string> {
  const load = mountedVolumeScripts('load_folder "$volume0"', { namespace: 'shop', claim: 'data' });
  const script = `sync() { :; }; located=${home}/restored\n${load.script}`;
  await loadFolder(contextOf(onNfs()), repository, { host: 'a', part: 'data', script, ...saved });
  return bash('cat restored/*');
}

test('restic saves a claim’s paused state even if another claim fails', { timeout: 300_000 }, async () => {
  bash('echo before > data/PG_VERSION');
  const cluster = new FakeCluster({ data: { on: 'nfs', method: 'pause' }, gone: { on: 'nfs' } });
  const functions = `pause_pods() { echo paused > ${home}/data/PG_VERSION; }
resume_pods() { echo resumed > ${home}/data/PG_VERSION; }`;
  await expect(backUp(cluster, { claims: ['data', 'gone'], functions })).rejects.toMatchObject({
    error: { code: 'exit' },
  });
  expect(vi.mocked(writeOutput).mock.lastCall?.[1]).toMatch(/^shop\/gone: .*No such file or directory/);
  const recorded = vi.mocked(recordPart).mock.calls.map((call) => call.slice(1));
  expect(recorded).toMatchObject([['volume_shop_data', { files: true, method: 'paused', database: 'PostgreSQL' }]]);
  expect(await restored(lastRecorded())).toBe('paused');
});

/** Returns a function that writes three characters through mmap. While the page is dirty, the file's times don't change. */
function mappedFile() {
  bash('printf 000 > data/file');
  const program = `import mmap
file = open('data/file', 'r+b')
page = mmap.mmap(file.fileno(), 3)
while True:
    page[:] = input().encode()
    print(flush=True)`;
  const writer = spawn('python3', ['-c', program], { cwd: home });
  onTestFinished(() => void writer.kill());
  return async (text: string) => {
    writer.stdin.write(`${text}\n`);
    await once(writer.stdout, 'data');
  };
}

describe('a file whose content changes while its times don’t', { timeout: 300_000 }, () => {
  const clusters = {
    live: () => onNfs(),
    paused: () => onNfs('pause'),
    dump: () => onNfs('dump'),
    idle: () => new FakeCluster({ data: { on: 'nfs' } }, []),
    snapshot: () => new FakeCluster({ data: { on: 'longhorn' } }),
  };
  /** As on the next night, the last write is older than the margin of a paused copy. */
  const nextNight = { functions: 'before_first_pass() { echo $(($(date +%s) + 1)); }' };

  test.each([
    ['live', 'idle'],
    ['live', 'paused'],
    ['live', 'dump'],
    ['live', 'snapshot'],
    ['paused', 'paused'],
    ['snapshot', 'live'],
  ] as const)('after a %s copy, the next %s copy has the last write', async (first, second) => {
    const write = mappedFile();
    await write('old');
    await backUp(clusters[first](), nextNight);
    await write('new');
    const saved = await backUp(clusters[second](), nextNight);
    expect([saved.method, await restored(saved)]).toEqual([second, 'new']);
  });

  test.each([
    ['short', 0, 2],
    ['long', 60_000, 3],
  ])('a paused copy has a write that follows a %s first pass', async (_length, passMs, expectedPasses) => {
    const write = mappedFile();
    await write('old');
    let passes = 0;
    const beforeCommand = async (script: string) => {
      if (script.includes('save_folder volume_shop_data') && ++passes === 1) vi.setSystemTime(Date.now() + passMs);
      else if (passes === 1 && /^(before_second_pass "|pause_pods slipway)/m.test(script)) await write('new');
    };
    const saved = await backUp(clusters.paused(), { beforeCommand });
    expect([saved.method, passes, await restored(saved)]).toEqual(['paused', expectedPasses, 'new']);
  });

  test.each([
    ['an earlier release made the previous one', undefined],
    ['the last full read is over a week old', Date.now() - 8 * 86_400_000],
  ])('a live copy has the last write if %s', async (_title, fullReadAt) => {
    const write = mappedFile();
    await write('old');
    const [first, second] = [await backUp(onNfs()), await backUp(onNfs())];
    expect([first.fullReadAt, second.fullReadAt]).toEqual([expect.any(Number), first.fullReadAt]);
    second.fullReadAt = fullReadAt;
    await write('new');
    expect(await restored(await backUp(onNfs()))).toBe('new');
  });

  const hasLoopDevices = process.getuid?.() === 0 && spawnSync('losetup', ['-f']).status === 0;

  test.runIf(hasLoopDevices)(
    'a write that an unfrozen ext4 snapshot has only in its journal is in the next backup',
    async () => {
      bash('truncate -s 16M disk; mkfs.ext4 -q -b 4096 disk; mkdir volume; mount -o loop disk volume');
      onTestFinished(() => void bash('umount volume'));
      // Like Longhorn, this flushes the file system and then copies its blocks while writes continue.
      const night = (meanwhile = ':') => {
        bash(`sync -f volume; ${meanwhile}; cp disk clone; mount -o loop clone data`);
        return backUp(clusters.snapshot()).finally(() => bash('umount data'));
      };
      bash('echo 100 > volume/table');
      await night('echo 999 1<> volume/table; touch volume/log; sync volume/log');
      expect(await restored(await night())).toBe('999');
    },
  );
});
