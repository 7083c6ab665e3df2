import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { deleteBackups, listBackups } from '../../lib/recovery/catalog';
import { resticFolder } from '../../lib/recovery/program';
import { Repository } from '../../lib/recovery/repository';
import { type Access, runRestic } from '../../lib/recovery/restic';
import { targetSchema } from '../../lib/recovery/target';
import { folderTransfers } from '../../lib/recovery/testing/folders';
import { startRecordingProxy } from '../../lib/recovery/testing/recording-proxy';
import { realRestic, startTargetServer } from '../../lib/recovery/testing/servers';
import { type HostShell, hostResticFolder } from '../../lib/recovery/volumes/host';
import { saveOnHost } from '../../lib/recovery/volumes/transfer';
import { quote } from '../../lib/text/quote';

const run = promisify(execFile);

/** `onHost` and `here` are the same folder, as the host and this machine see it. */
type Host = { shell: HostShell; onHost: string; here: string };

/**
 * - `restore_reads_per_1000_files`: requests that an S3 target gets while 20,000 small files are checked and restored.
 * - `resent_share`: after an interruption at half of a 1 GiB file, the share of the sent bytes that is sent again.
 * - `host_memory_mib`: restic's peak memory on the host while it finishes that file.
 * - `growth_ratio`: repository growth after 1% of 10,000 files changed, relative to plain restic.
 * - `unchanged_share`: bytes transferred when nothing changed, relative to the first backup.
 * - `pause_*`: what a paused pass over one file uses, without and with 100,000 other files in the repository.
 */
export async function measureTransfers(host: Host, repositories: string): Promise<Record<string, number>> {
  const figures: Record<string, number> = {};
  for (const measure of [restoreReads, interruption, increments, pauseCost]) {
    const more = await measure(host, repositories);
    process.stderr.write(`${JSON.stringify(more)}\n`);
    Object.assign(figures, more);
  }
  return figures;
}

export async function newRepository(folder: string): Promise<Access> {
  const target = { kind: 'folder' as const, path: folder };
  const access = { program: await realRestic(), target, key: 'bench', secret: null, patient: true };
  await new Repository(access).createIfMissing();
  return access;
}

/** Makes a command write its peak memory and CPU time to the file `usage`. */
function measured(command: string): string {
  const program = `import resource, subprocess, sys
subprocess.check_call(['bash', '-c', sys.argv[1]], stdout=sys.stderr)
used = resource.getrusage(resource.RUSAGE_CHILDREN)
print('{"mib": %d, "seconds": %.2f}' % (used.ru_maxrss / 1024, used.ru_utime + used.ru_stime))`;
  return `python3 -c ${quote(program)} ${quote(command)} > usage`;
}

const usageIn = async (folder: string): Promise<{ mib: number; seconds: number }> =>
  JSON.parse(await readFile(`${folder}/usage`, 'utf8'));

async function restoreReads({ shell, onHost }: Host) {
  const server = await startTargetServer('s3');
  const proxy = await startRecordingProxy(server.port);
  try {
    const access = await newRepository(`${server.folder}/backups`);
    const { save } = folderTransfers(access, shell, onHost);
    const fill =
      'mkdir -p small/{1..200}; for each in small/*; do head -c 400K /dev/urandom | split -b 4K - $each/; done';
    const saved = await save(`${fill}; save_folder data small idle`);
    await save(`mkdir other; echo 1 > other/file; save_folder data other idle; rm -r ${hostResticFolder}/cache`);
    await rm(`${resticFolder()}/cache`, { recursive: true });
    const target = targetSchema.parse({
      kind: 's3',
      endpoint: proxy.url,
      bucket: 'backups',
      accessKey: server.user,
      credential: 'bench',
    });
    const { load } = folderTransfers(
      { ...access, target, secret: { kind: 'password', password: server.password } },
      shell,
      onHost,
    );
    await load('check_saved_folder', saved);
    await load('load_folder other; diff -r small other; rm -r small other', saved);
    return { restore_reads_per_1000_files: proxy.requests.length / 20 };
  } finally {
    proxy.close();
    await server.close();
  }
}

async function interruption({ shell, onHost, here }: Host, repositories: string) {
  const size = 2 ** 30;
  const access = await newRepository(`${repositories}/interrupted`);
  const script = 'save_folder data large idle';
  const cancel = new AbortController();
  let before = 0;
  const onBytes = (bytes: number) => {
    before += bytes;
    if (before >= size / 2) cancel.abort();
  };
  const { transfer } = folderTransfers({ ...access, signal: cancel.signal }, shell, onHost);
  await saveOnHost(
    { ...transfer(`mkdir large; head -c ${size} /dev/urandom > large/file; ${script}`), onBytes },
    { parts: { data: undefined }, tags: ['bench'] },
  ).then(
    ({ stderr }) => Promise.reject(new Error(`the upload ended before the interruption: ${stderr}`)),
    (error: unknown) => cancel.signal.aborted || Promise.reject(error),
  );
  // The next backup first deletes what the interrupted run has left.
  const repository = new Repository(access);
  await repository.saveJson('plan.json', ['plan:bench'], {});
  await deleteBackups(repository, await listBackups(repository), { ids: [], leftoversOf: 'bench' }, async () => {});
  const { save, load } = folderTransfers(access, shell, onHost);
  const saved = await save(measured(script));
  await load('mkdir resumed; load_folder resumed; cmp {large,resumed}/file; rm -r large resumed', saved);
  return {
    resent_share: Number(((before + saved.sent - size) / before).toPrecision(2)),
    host_memory_mib: (await usageIn(here)).mib,
  };
}

async function increments({ shell, onHost, here }: Host, repositories: string) {
  const files = 10_000;
  const [access, plain] = await Promise.all([
    newRepository(`${repositories}/slipway`),
    newRepository(`${repositories}/plain`),
  ]);
  const { save } = folderTransfers(access, shell, onHost);
  // Writes an incompressible file of 1 to 64 KiB. Each folder has 100 files.
  const write = async (index: number) => {
    const folder = `${here}/files/${Math.floor(index / 100)}`;
    await mkdir(folder, { recursive: true });
    await writeFile(`${folder}/${index}`, randomBytes(1024 << (index % 7)));
  };
  const growth = async (name: string, work: () => Promise<unknown>) => {
    const bytes = async () => Number.parseInt((await run('du', ['-sb', `${repositories}/${name}`])).stdout, 10);
    const before = await bytes();
    await work();
    return (await bytes()) - before;
  };
  const script = 'save_folder data files idle';
  const plainBackup = () => runRestic(plain, ['backup', `${here}/files`]);
  for (let index = 0; index < files; index++) await write(index);
  const [first] = await Promise.all([save(script), plainBackup()]);
  const unchanged = await save(script, first);
  for (let index = 0; index < files; index += 100) await write(index);
  const [own, reference] = await Promise.all([
    growth('slipway', () => save(script, unchanged)),
    growth('plain', plainBackup),
  ]);
  return {
    growth_ratio: Number((own / reference).toFixed(2)),
    unchanged_share: Number((unchanged.sent / first.sent).toPrecision(2)),
  };
}

async function pauseCost({ shell, onHost, here }: Host, repositories: string) {
  const { save } = folderTransfers(await newRepository(`${repositories}/paused`), shell, onHost);
  const pause = async () => {
    await save(
      `mkdir -p one; echo 1 > one/file; save_folder data one live; ${measured('save_folder data one paused')}`,
    );
    return usageIn(here);
  };
  const alone = await pause();
  const fill = 'mkdir -p many/{1..100}; for each in many/*; do head -c 32000 /dev/urandom | split -b 32 - $each/; done';
  await save(`${fill}; save_folder data many idle; rm -r many`);
  const beside = await pause();
  return {
    ...{ pause_cpu_s: alone.seconds, pause_cpu_100000_files_s: beside.seconds },
    ...{ pause_memory_mib: alone.mib, pause_memory_100000_files_mib: beside.mib },
  };
}
