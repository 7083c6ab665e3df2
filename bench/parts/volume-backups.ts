import { execFile } from 'node:child_process';
import { randomBytes, randomUUID } from 'node:crypto';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { connect } from '../../lib/hosts/connect';
import { labFolder, labTarget } from '../../lib/hosts/testing/lab-target';
import type { SavedPart } from '../../lib/recovery/manifest';
import { Repository } from '../../lib/recovery/repository';
import { type Access, runRestic } from '../../lib/recovery/restic';
import { folderTransfers, sshShell } from '../../lib/recovery/testing/folders';
import { provideRestic } from '../../lib/recovery/testing/restic';
import { realRestic } from '../../lib/recovery/testing/servers';
import { hostResticFolder } from '../../lib/recovery/volumes/host';
import { scriptFile } from '../../lib/text/script-file';

const run = promisify(execFile);
/** Paths of the shared folder on the lab host and on this machine. */
const [onHost, here] = ['/srv/shared/volume-backups', path.join(labFolder, 'shared/volume-backups')];
const files = 10_000;
const liveTrials = 3;

type Host = ReturnType<typeof folderTransfers> & { sh: (script: string) => Promise<string> };

/** Measures Slipway's transfers and pause script over SSH, on the lab's first host. It needs no cluster. */
export async function measureVolumeBackups(trials: number) {
  const folder = await mkdtemp(path.join(tmpdir(), 'slipway-bench-'));
  const environment = process.env;
  process.env = { ...environment, SLIPWAY_DATA: folder };
  const connection = await connect(labTarget('ops'));
  const sh = (script: string) => connection.must(`set -e; cd ${onHost}\n${script}`, { deadlineMs: 0 });
  await mkdir(here, { recursive: true });
  try {
    await provideRestic();
    const [access, plain] = await Promise.all([newRepository(`${folder}/slipway`), newRepository(`${folder}/plain`)]);
    const host = { ...folderTransfers(access, sshShell(connection), onHost), sh };
    return { ...(await badRestores(host, trials)), ...(await increments(host, plain, folder)) };
  } finally {
    process.env = environment;
    await sh(`rm -rf ${onHost} ${hostResticFolder}`).finally(() => connection.close());
    await rm(folder, { recursive: true });
  }
}

async function newRepository(folder: string): Promise<Access> {
  const target = { kind: 'folder' as const, path: folder };
  const access = { program: await realRestic(), target, key: 'bench', secret: null, patient: true };
  await new Repository(access).createIfMissing();
  return access;
}

async function badRestores({ sh, save, load }: Host, trials: number) {
  const uid = randomUUID();
  const database = scriptFile('bench/parts/database-restores.sh', { uid });
  const pause = scriptFile('lib/operations/volumes/pause.sh');
  /** Returns NaN if the restored database is inconsistent. */
  const transactionsIn = async (part: SavedPart) => {
    const printed = await load(`${database}\nmkdir -p restored; load_folder restored; check_database restored`, part);
    return Number(/"consistent (\d+)"/.exec(printed)?.[1]);
  };
  await run('cp', ['-a', 'dist/postgresql/.', `${here}/postgresql`]);
  const bad = { bad_restores: 0, restores: trials, bad_live_restores: 0, live_restores: Math.min(trials, liveTrials) };
  try {
    await sh(`${database}\nstart_database`);
    for (let trial = 0, before = -1; trial < trials; trial++) {
      const live = await save(`${pause}\nbefore_first_pass volume > since; save_folder data volume live`);
      const committed = Number(await sh(`${database}\nsql -c 'TABLE total'`));
      if (committed <= before) throw new Error('the writer has stopped');
      before = committed;
      const paused = await save(
        `${pause}\npause_pods bench 120 ${uid}; before_second_pass volume "$(< since)"; save_folder data volume paused; resume_pods bench`,
        live,
      );
      const restored = await transactionsIn(paused);
      if (!(restored >= committed)) bad.bad_restores++;
      if (trial < liveTrials && Number.isNaN(await transactionsIn(live))) bad.bad_live_restores++;
      process.stderr.write(`restore ${trial + 1}: ${restored} transactions, ${committed} before the pause\n`);
    }
    return bad;
  } finally {
    await sh(`${database}\nstop_database`);
  }
}

async function increments({ save }: Host, plain: Access, repositories: string) {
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
