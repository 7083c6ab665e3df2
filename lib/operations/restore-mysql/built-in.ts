import { dumpEndMarker } from '@/lib/runbook/kept-data';
import { clusterStep } from '@/lib/runbook/rainbond/cluster-step';
import type { Runbook, Step } from '@/lib/runbook/runbook';
import type { StepDraft } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import { clusterRunbook, type MysqlTarget } from '../back-up-mysql/compile';
import { rbdDbFunctions } from '../back-up-platform/compile';
import type { SnapshotFile } from '../snapshots/snapshot-file';
import { encryptedBackupPath, phases, startRainbond, withBackupDecryption } from './compile';

/** `compileMysqlRestore` for Rainbond's built-in MySQL, which has one server and no proxies. */
export function compileBuiltInRestore(
  target: MysqlTarget,
  snapshot: SnapshotFile & { at: number },
  before: boolean,
): Runbook {
  const [prepare, restore] = phases;
  const steps: Step[] = [];
  const then = (
    action: string,
    phase: string,
    draft: Pick<StepDraft, 'act' | 'verify' | 'estimateSeconds'> & Partial<StepDraft>,
    opens = false,
  ) => {
    const { parameters, ...files } = withBackupDecryption(snapshot, action);
    const own = scriptFile('lib/operations/restore-mysql/built-in.sh', {
      ...parameters,
      id: snapshot.id,
      last_line: dumpEndMarker,
    });
    steps.push(
      clusterStep(target, {
        ...{ action, phase, observe: 'exit 1', needs: steps.slice(-1).map(({ id }) => id), ...draft },
        ...(opens && files),
        act: `${rbdDbFunctions()}\n${own}\n${draft.act}`,
        // The backup's password file exists only while the `act` script runs.
        verify: `${rbdDbFunctions()}\n${opens ? '' : own}\n${draft.verify}`,
      }),
    );
  };
  const dump = `${scriptFile('lib/operations/back-up-platform/with-sum.sh')}\n${rbdDbFunctions()}\nwith_sum dump_rbd_db`;
  if (before)
    then('restore-mysql-before', prepare, {
      // After an interrupted restore, the rollback is the backup that the first attempt took.
      observe: `${rbdDbFunctions()}\nrestoring=$(rbd_db_restoring) || exit 3\n[ -n "$restoring" ] || exit 1`,
      act: 'await_rbd_db 120',
      verify: 'rbd_databases',
      keeps: { of: 'mysql', read: dump, deadlineSeconds: 6 * 3600, newest: null },
      estimateSeconds: 15,
    });
  const check = { act: 'check_backup', verify: 'rbd_databases', deadlineSeconds: { act: 3600 }, estimateSeconds: 5 };
  then('restore-mysql-check', prepare, check, true);
  then('restore-rbd-db-stop', restore, {
    act: 'stop_clients',
    verify: 'clients_stopped',
    deadlineSeconds: { act: 900 },
    estimateSeconds: 60,
  });
  const load = {
    act: 'load_backup',
    // The operator always creates `console`, whereas REGION_DB_NAME can rename `region`.
    verify: `rbd_databases | grep -x console || { echo 'rbd-db has no console database after the load' >&2; exit 1; }`,
    deadlineSeconds: { act: 12 * 3600 },
    estimateSeconds: 30,
  };
  then('restore-rbd-db-load', restore, load, true);
  const start = startRainbond(snapshot);
  then('restore-mysql-start', restore, { ...start, act: `rm -f ${encryptedBackupPath}\n${start.act}` });
  return clusterRunbook(target, 'restore-mysql', {
    phases: [...phases],
    steps,
    secrets: [{ id: 'snapshot-password', scope: 'snapshot', snapshot: snapshot.id }],
  });
}
