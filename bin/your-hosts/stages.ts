import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import type { StoredPlan } from '@/cli/apply/answers';
import { applyPlan } from '@/cli/apply/apply-plan';
import { checkHosts, reviewAfterPreflight } from '@/cli/apply/check-hosts';
import { emptyResult } from '@/cli/apply/result';
import { reviewFindingLines } from '@/cli/apply/review-lines';
import { exitCodes } from '@/cli/command';
import type { BackupOverview } from '@/lib/operations/back-up-platform/overview';
import type { Drill } from '@/lib/operations/drill/drills';
import type { VolumeMethods } from '@/lib/operations/volumes/methods';
import { compareRows, findDatabase, queryOf, writeRows } from './database';
import { onHost, readMachines } from './hosts';
import { finishOperation, hasFailed, RunFailure, startOperation, waitUntilIdle } from './operations';
import { saveProgress } from './progress';
import { applicationName, deployPostgres, inRainbond } from './rainbond';
import { retry } from './retry';
import type { Stages } from './run-stages';
import { planPath, type Session } from './session';

const rowsAtDrill = 1000;
const rowsAtBackup = 2000;

/** Each stage can be repeated after a failure or an interruption. */
export const stages: Stages = { install, deploy, drill, backup, reset, restore, verify };

async function install(session: Session): Promise<void> {
  const { api, progress, options, translate } = session;
  if (progress.planId) await waitUntilIdle(session);
  const result = emptyResult();
  // Record the plan's ID as soon as it is announced: the process may be killed during the install.
  const print = (text: string) => {
    progress.planId ??= result.plan?.id ?? undefined;
    saveProgress(session);
    session.print(text);
  };
  try {
    const applyOptions = { ...options, yes: true, 'plan-id': progress.planId };
    if ((await applyPlan({ ...session, print }, api, session, applyOptions, result)) !== exitCodes.done)
      throw new RunFailure(translate('cli.yourHosts.installFailed'), result.run?.failedSteps ?? []);
  } catch (error) {
    // A failure is more useful with the hosts' systems, but the hosts may be unreachable.
    if (progress.planId) progress.machines = await readMachines(session).catch(() => []);
    throw error;
  }
}

async function deploy(session: Session): Promise<void> {
  session.progress.machines = await readMachines(session);
  session.progress.alias = await deployPostgres(session);
  await writeRows(queryOf(session), 0, rowsAtDrill);
}

async function drill(session: Session): Promise<void> {
  const { api, progress, options, translate } = session;
  // Storage failover can take most of 3 minutes or longer, which makes the short drill inconclusive.
  const wasTooShort = () => progress.drill.some(({ probes }) => probes.some(({ result }) => result === 'too-short'));
  const long = wasTooShort();
  const form = { only: options['drill-hosts'] ?? '', minutes: long ? '8' : '3', accept: 'yes' };
  // Slipway refuses a drill until the cluster has all its redundancy.
  await retry(session, () => startOperation(session, 'drill', form));
  const failure = await finishOperation(session).catch((error: Error) => error);
  // This route is outside /api/v1.
  const report = await api.get<Drill>(`/../runs/${progress.runId}/drill-report?format=json`);
  progress.drill = report.measurements;
  if (failure) throw failure;
  if (report.result !== 'passed') {
    progress.runId = undefined;
    if (report.result === 'incomplete' && !long && wasTooShort()) return drill(session);
    throw new Error(translate('cli.yourHosts.drillFailed', { url: api.url + report.href }));
  }
  await expectRows(session, rowsAtDrill);
}

async function backup(session: Session): Promise<void> {
  await writeRows(queryOf(session), rowsAtDrill, rowsAtBackup);
  const { volume } = await onHost(session, (host) => findDatabase(session, host));
  session.progress.backupId ??= await takeBackup(session, volume);
  saveProgress(session);
  // If this row exists after the restore, the data survived the reset and didn't come from the backup.
  await writeRows(queryOf(session), rowsAtBackup, rowsAtBackup + 1);
}

/** Returns the ID of a complete backup with a consistent copy of the volume. */
export async function takeBackup(session: Session, volume: string): Promise<string> {
  const { api, progress, translate } = session;
  const backups = `${planPath(session)}/backups`;
  const readVolume = async () => {
    const { problem, volumes } = await api.get<VolumeMethods>(`${backups}/volumes`);
    if (problem) throw new Error(problem);
    return volumes.find(({ namespace, claim }) => `${namespace}/${claim}` === volume);
  };
  const target = { kind: 'folder', path: path.join(session.folder, 'backups') };
  await mkdir(target.path, { recursive: true });
  await waitUntilIdle(session);
  await api.send('PUT', `${backups}/target`, { target });
  await api.send('PUT', `${backups}/schedule`, { schedule: null });
  if (!(await readVolume())?.snapshots)
    await api.send('PUT', `${backups}/volumes/${volume}`, { method: 'pause', pauseSeconds: 120 });
  // An earlier attempt's run may have succeeded with an unusable backup.
  progress.runId = undefined;
  await startOperation(session, 'back-up-platform');
  await finishOperation(session);
  const [newest] = (await api.get<BackupOverview>(backups)).backups;
  const method = (await readVolume())?.last?.method;
  if (!newest || newest.id !== progress.runId || (method !== 'snapshot' && method !== 'paused'))
    throw new Error(translate('cli.yourHosts.badBackup', { url: `${api.url}${planPath(session)}/cluster/backups` }));
  return newest.id;
}

async function reset(session: Session): Promise<void> {
  await startOperation(session, 'reset');
  await finishOperation(session);
}

async function restore(session: Session): Promise<void> {
  const { api, progress, translate } = session;
  if (!progress.runId) {
    const { id, plan } = await api.get<StoredPlan>(planPath(session));
    await checkHosts(session, api, plan, session.knownHosts, async () => false);
    const { findings } = await reviewAfterPreflight(session, api, id);
    for (const line of reviewFindingLines(translate, findings)) session.print(line);
    await startOperation(session, 'restore-platform', { backup: String(progress.backupId), accept: 'yes' });
  } else if (await hasFailed(session)) {
    // Only the same run can continue on a partly restored cluster.
    await api.send('POST', `/runs/${progress.runId}/retry`, {});
  }
  await finishOperation(session);
}

async function verify(session: Session): Promise<void> {
  await expectRows(session, rowsAtBackup);
  // Tests a write, and leaves the rows as they are for a repeated attempt.
  await queryOf(session)('UPDATE your_hosts SET content = content');
  const applications = await inRainbond(session, (rainbond) => rainbond.applications());
  if (!applications.includes(applicationName)) throw new Error(session.translate('cli.yourHosts.noApplication'));
}

async function expectRows(session: Session, count: number): Promise<void> {
  const { missing, extra } = await compareRows(queryOf(session), count);
  if (missing + extra > 0) throw new Error(session.translate('cli.yourHosts.wrongRows', { missing, extra }));
}
