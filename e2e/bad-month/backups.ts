import { expect } from '@playwright/test';
import { type Action, expectHealth, type Month, type Occurrence } from './month';
import { completeRun, expectSuccess, losesHost, overlapRun, runOperation, startRun, waitForEnd } from './runs';
import { type AppName, expectProgress } from './writes';

type Backup = { id: string; missing: { name: string }[] };

/** A backup that loses a host may fail or lack volumes, if Slipway says so. Any other must have both applications' volumes. */
export async function backUp(month: Month, event?: Occurrence): Promise<void> {
  const { cluster, writes } = month;
  const marks = () => ({ orders: writes.orders.ledger.last, files: writes.files.ledger.last });
  const began = marks();
  const run = await startRun(cluster, 'back-up-platform');
  // By then the snapshot, its clone and the mount exist.
  if (event) await overlapRun(run, event, `default/${writes.orders.claim}: reading`);
  const { state } = await waitForEnd(run);
  const ended = marks();
  const [newest] = (await cluster.api.send<{ backups: Backup[] }>('GET', 'backups')).backups;
  const missing = newest?.missing.filter(({ name }) => Object.values(writes).some(({ claim }) => name.includes(claim)));
  if (!event || !losesHost(event)) {
    await expectSuccess(run);
    expect(missing, 'volumes that the backup lacks').toEqual([]);
  }
  const span = (name: AppName) => ({ began: began[name], ended: ended[name] });
  const usable = state === 'succeeded' && missing?.length === 0;
  month.backup =
    usable && newest ? { id: newest.id, spans: { orders: span('orders'), files: span('files') } } : undefined;
  if (!usable)
    await expectHealth(cluster, { problems: expect.arrayContaining([expect.objectContaining({ topic: 'backups' })]) });
}

export const restoreVolume: Action = async (month, event) => {
  const name = event.target as AppName;
  const { claim, ledger, writer } = month.writes[name];
  if (!month.backup) await backUp(month);
  const { cluster, backup } = month;
  if (!backup) throw new Error('There is no backup to restore');
  // These writes must disappear, which shows that the restore happened.
  await expectProgress(writer, name);
  const began = ledger.last;
  month.restoring = name;
  await completeRun(
    await startRun(cluster, 'restore-volume', { backup: backup.id, volume: `default/${claim}` }),
    event,
  );
  month.restoring = undefined;
  ledger.restore(backup.spans[name], { began, ended: ledger.last });
  await expectProgress(writer, name);
  await runOperation(cluster, 'finish-volume-restore');
};

/** Only Kubernetes objects go back in time: the volumes and MySQL must keep every write. */
export const restoreEtcd: Action = async ({ cluster }, event) => {
  const { api } = event.platform;
  const began = api.last();
  await runOperation(cluster, 'back-up-etcd');
  await expectProgress(api, 'the Kubernetes API');
  await completeRun(await startRun(cluster, 'restore-etcd'), event);
  event.platform.rolledBack = { began, ended: api.last() };
};
