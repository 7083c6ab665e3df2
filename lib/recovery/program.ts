import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { createReadStream, existsSync } from 'node:fs';
import { mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';
import { FetchError } from '@/lib/artifacts/fetch/failure';
import { fetchAll } from '@/lib/artifacts/fetch/fetch-all';
import { request } from '@/lib/artifacts/fetch/request';
import { storedFile } from '@/lib/artifacts/fetch/store';
import { FileError } from '@/lib/artifacts/resolve/file-failure';
import { resolveFile } from '@/lib/artifacts/resolve/resolve-file';
import { resticFile, resticVersion } from '@/lib/artifacts/restic-file';
import { parseSha256sums } from '@/lib/artifacts/sha256sums';
import { isAtLeast } from '@/lib/plan/releases/version';
import type { Plan } from '@/lib/plan/schema';
import { artifactStore, dataDir } from '@/lib/store/data-dir';
import { sha256Of } from '@/lib/store/file-identity';
import { openSources } from '@/lib/store/open-sources';
import { BackupFailure } from './failure';

const run = promisify(execFile);
const wanted = resticFile(process.platform, process.arch === 'x64' ? 'amd64' : process.arch);
/** The first release with exit codes for a missing repository and a wrong key. */
const oldestUsable = '0.17.1';

export const resticFolder = (): string => path.join(dataDir(), 'restic');
export const resticPath = (): string => path.join(resticFolder(), `restic-${resticVersion}`);

/**
 * The pinned restic, taken once from the plan's bundle or mirrors. Bundles of earlier releases don't have it: then one in PATH will do.
 *
 * @throws BackupFailure `backup-no-restic`
 */
export async function resticProgram(source: Pick<Plan, 'artifacts'>, signal?: AbortSignal): Promise<string> {
  const program = resticPath();
  if (existsSync(program)) return program;
  try {
    const { artifacts } = source;
    await unpack(
      await (artifacts.kind === 'bundle' ? fromBundle(artifacts.folder) : download(source, signal)),
      program,
    );
    return program;
  } catch (error) {
    if (error instanceof BackupFailure && (await isUsable('restic'))) return 'restic';
    throw error;
  }
}

const missing = (detail: string) => new BackupFailure('backup-no-restic', wanted.path, detail);

async function fromBundle(folder: string): Promise<string> {
  const sums = parseSha256sums(await readFile(path.join(folder, 'sha256sums.txt'), 'utf8').catch(() => ''));
  const listed = 'files' in sums ? sums.files.find((file) => file.path === wanted.path) : undefined;
  const file = path.join(folder, wanted.path);
  if (!listed || !existsSync(file)) throw missing(`not in the bundle ${folder}`);
  if ((await sha256Of(createReadStream(file))) !== listed.sha256) throw missing(`checksum mismatch in ${folder}`);
  return file;
}

async function download(source: Pick<Plan, 'artifacts'>, signal?: AbortSignal): Promise<string> {
  const sources = await openSources(source);
  try {
    const file = await resolveFile(wanted, (url, options) => request(url, sources, { signal, ...options }));
    await fetchAll([file], { store: artifactStore(), sources, signal });
    return storedFile(artifactStore(), file);
  } catch (error) {
    if (!(error instanceof FetchError || error instanceof FileError)) throw error;
    throw missing(error.failures.map(({ url, code }) => `${url}: ${code}`).join('; '));
  }
}

/** Node.js has no bzip2, and minimal systems have only one of these. */
const decompressors = [
  ['bzip2', '-dc'],
  ['python3', '-c', 'import bz2, sys; sys.stdout.buffer.write(bz2.open(sys.argv[1]).read())'],
] as const;

async function unpack(archive: string, program: string): Promise<void> {
  await mkdir(path.dirname(program), { recursive: true, mode: 0o700 });
  const half = `${program}.${randomUUID()}`;
  try {
    for (const [command, ...options] of decompressors) {
      const unpacked = await run(command, [...options, archive], { encoding: 'buffer', maxBuffer: 2 ** 27 }).catch(
        () => null,
      );
      if (!unpacked) continue;
      await writeFile(half, unpacked.stdout, { mode: 0o755, flush: true });
      if (!(await isUsable(half))) throw missing(`the binary cannot be executed in ${path.dirname(program)}`);
      return await rename(half, program);
    }
    throw missing('neither bzip2 nor python3 could decompress the archive');
  } finally {
    await rm(half, { force: true });
  }
}

async function isUsable(program: string): Promise<boolean> {
  const answer = await run(program, ['version']).catch(() => null);
  const [, version] = /^restic (\d+\.\d+\.\d+)/.exec(answer?.stdout ?? '') ?? [];
  return version !== undefined && isAtLeast(version, oldestUsable) === true;
}
