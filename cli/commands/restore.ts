import { BackupError } from '@/lib/store/backup/backup-error';
import { dropOldBackups, newBackupFile } from '@/lib/store/backup/kept-backups';
import { makeBackup } from '@/lib/store/backup/make-backup';
import { checkBackupFile } from '@/lib/store/backup/read-file';
import { restoreBackup } from '@/lib/store/backup/restore-backup';
import { getDataLocations } from '@/lib/store/data-places';
import { findMasterKey, masterKey, readMasterKey } from '@/lib/store/master-key';
import { openStore } from '@/lib/store/open-store';
import { reportBackupErrors } from '../backup-errors';
import { type Command, exitCodes, reasonOf, UnreadableError } from '../command';
import { selectSlipwayInstance } from '../service/own-console';
import { environmentFile } from '../service/systemd';

/** Restores Slipway's data from a backup. Works while Slipway is running. */
const command: Command = {
  arguments: 1,
  options: { replace: { type: 'boolean' }, key: { type: 'string' }, 'without-secrets': { type: 'boolean' } },
  run: (context, [name = ''], options) =>
    reportBackupErrors(context, async () => {
      const { translate, tell } = context;
      selectSlipwayInstance(process.env, environmentFile);
      const file = context.resolve(name);
      const fileKey = typeof options.key === 'string' ? keyIn(options.key) : undefined;
      // Validate the file before creating a database.
      await checkBackupFile(file);
      const store = await openStore({ make: true });
      if (!store) throw new BackupError('no-data');
      try {
        const keepWhatIsThere = async () => {
          const kept = await newBackupFile('before-restore');
          await makeBackup({ url: store.url, file: kept, key: findMasterKey(), withKey: false });
          tell(translate('cli.restore.kept', { file: kept }));
        };
        const { header, contents, stoppedRuns, pausedSchedules, passive } = await restoreBackup({
          url: store.url,
          file,
          fileKey,
          findKey: findMasterKey,
          key: masterKey,
          withoutSecrets: options['without-secrets'] === true,
          beforeReplacing: options.replace ? keepWhatIsThere : undefined,
        });
        // Prune only after the restore, because the restored file may be one of these backups.
        if (options.replace) await dropOldBackups('before-restore');
        const { version, madeAt } = header;
        const counts = contents ?? { people: 0, plans: 0, runs: 0, credentials: 0 };
        const places = await getDataLocations();
        tell(translate('cli.restore.done', { file: name, to: places.database, version, madeAt, ...counts }));
        if (counts.credentials > 0)
          tell(translate('cli.restore.key', { masterKey: places.masterKey ?? 'SLIPWAY_MASTER_KEY' }));
        if (stoppedRuns > 0) tell(translate('cli.restore.stoppedRuns', { count: stoppedRuns }));
        if (passive) tell(translate('cli.restore.passive'));
        else if (pausedSchedules > 0) tell(translate('cli.restore.pausedSchedules', { count: pausedSchedules }));
        tell(translate('cli.restore.leftOut'));
      } finally {
        await store.close();
      }
      return exitCodes.done;

      function keyIn(path: string): Buffer {
        try {
          return readMasterKey(context.resolve(path));
        } catch (error) {
          throw new UnreadableError(translate('cli.noFile', { path, reason: reasonOf(error) }));
        }
      }
    }),
};
export default command;
