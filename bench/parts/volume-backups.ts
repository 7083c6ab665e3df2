import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { connect } from '../../lib/hosts/connect';
import { labFolder, labTarget } from '../../lib/hosts/testing/lab-target';
import type { SavedPart } from '../../lib/recovery/manifest';
import { folderTransfers, sshShell } from '../../lib/recovery/testing/folders';
import { provideRestic } from '../../lib/recovery/testing/restic';
import { hostResticFolder } from '../../lib/recovery/volumes/host';
import { scriptFile } from '../../lib/text/script-file';
import { measureTransfers, newRepository } from './volume-transfers';

const run = promisify(execFile);
/** Paths of the shared folder on the lab host and on this machine. */
const [onHost, here] = ['/srv/shared/volume-backups', path.join(labFolder, 'shared/volume-backups')];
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
    const shell = sshShell(connection);
    const host = { ...folderTransfers(await newRepository(`${folder}/database`), shell, onHost), sh };
    return { ...(await badRestores(host, trials)), ...(await measureTransfers({ shell, onHost, here }, folder)) };
  } finally {
    process.env = environment;
    await sh(`rm -rf ${onHost} ${hostResticFolder}`).finally(() => connection.close());
    await rm(folder, { recursive: true });
  }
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
