import { z } from 'zod';
import * as platformBackups from '@/app/plans/[planId]/backups/actions';
import * as backupList from '@/app/plans/[planId]/backups/list-actions';
import { saveVolumeMethod } from '@/app/plans/[planId]/backups/volume-actions';
import { createPlanFromBackup, listBackupOrigins } from '@/app/recovery/actions';
import { volumeMethodsSchema } from '@/lib/operations/volumes/methods';
import { nothing, planId } from './answers';
import { describedSchema, type Operation, operation } from './operation';
import * as readings from './readings';

export const platformBackupOperations: Operation[] = [
  operation(
    'GET /deleted-plans',
    'listDeletedPlans',
    'Lists deleted plans that still have snapshots. These are downloaded and deleted like those of any plan.',
    readings.readDeletedPlans,
    z.array(describedSchema('`planId`, `name`, `snapshots`, and the ids of `damaged` ones')),
  ),
  operation(
    'GET /plans/{planId}/backups',
    'getPlatformBackups',
    'Reads the backup target, its backups, schedules and last check. GET /plans/{planId}/recovery-key downloads the recovery key.',
    readings.readPlatformBackups,
    describedSchema(
      '`list` has every backup and snapshot with its `origin`, `places`, `partial`, `missing` parts, `volumes` and `snapshots`. `backups` has only the complete platform backups. Also `rehearsal`, `target`, `lastGood`, `schedule`, `checks`, `lastCheck`, and a `warning` or null',
    ),
  ),
  operation(
    'PUT /plans/{planId}/backups/target',
    'saveBackupTarget',
    'Tests and sets the target of platform backups, and creates a restic repository there. Null removes the setting and leaves the data.',
    platformBackups.saveBackupTarget,
    nothing,
  ),
  operation(
    'GET /plans/{planId}/backups/volumes',
    'listVolumeMethods',
    'Lists the backup method of each claim, and how it was last saved.',
    readings.readVolumeMethods,
    volumeMethodsSchema,
  ),
  operation(
    'PUT /plans/{planId}/backups/volumes/{namespace}/{claim}',
    'saveVolumeMethod',
    'Sets how a claim is backed up, or excludes it. A dump `command` also needs `kubeconfig:read`.',
    saveVolumeMethod,
    nothing,
  ),
  operation(
    'PUT /plans/{planId}/backups/schedule',
    'schedulePlatformBackups',
    'Sets when `back-up-platform` runs and how many backups are kept; null turns it off.',
    platformBackups.schedulePlatformBackups,
    nothing,
  ),
  operation(
    'PUT /plans/{planId}/backups/checks',
    'scheduleBackupChecks',
    'Sets when the backups at the target are verified, reading a share of the data each time; null turns it off.',
    platformBackups.scheduleBackupChecks,
    nothing,
  ),
  operation(
    'POST /plans/{planId}/backups/checks',
    'checkBackupsNow',
    'Starts a check of the backups in the background.',
    platformBackups.checkBackupsNow,
    nothing,
  ),
  operation(
    'POST /plans/{planId}/backups/refresh',
    'refreshBackupList',
    'Reads the list of backups from the target again.',
    backupList.refreshBackupList,
    nothing,
  ),
  operation(
    'POST /plans/{planId}/backups/{id}/retrieve',
    'retrieveFromBackup',
    'Copies the etcd snapshot, the MySQL dump or the keys of one of this cluster’s backups from the target to the Slipway server.',
    backupList.retrieveFromBackup,
    z.object({ snapshot: z.string().meta({ description: 'For the form of `restore-etcd` or `restore-mysql`' }) }),
  ),
  operation(
    'DELETE /plans/{planId}/backups/{id}',
    'deleteClusterBackup',
    'Deletes a backup from the target, the Slipway server and the off-site copies.',
    backupList.deleteClusterBackup,
    nothing,
  ),
  operation(
    'POST /recovery/origins',
    'listBackupOrigins',
    'Lists the clusters that have backups at a target. Changes nothing.',
    listBackupOrigins,
    z.array(describedSchema('`id`, `name`, the number of `backups`, and the time of the `newest`')),
  ),
  operation(
    'POST /recovery',
    'createPlanFromBackup',
    'Creates a plan from the newest backup at a target, for the operation `restore-platform`. `source` is a bundle folder or a mirror of github.com that has restic.',
    createPlanFromBackup,
    planId,
  ),
];
