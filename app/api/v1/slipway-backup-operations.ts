import { z } from 'zod';
import { resumeSlipway } from '@/app/plans/schedule-actions';
import * as backups from '@/app/settings/backups/actions';
import { lookAtBackup, restoreKept } from '@/app/settings/backups/restore-actions';
import { nothing } from './answers';
import { describedSchema, type Operation, operation } from './operation';
import * as readings from './readings';

export const slipwayBackupOperations: Operation[] = [
  operation(
    'GET /backups',
    'listBackups',
    'Lists backups, and how the last one went. GET /settings/backups/{name} downloads one, POST /settings/backups/upload takes one.',
    readings.readBackups,
    describedSchema('`state` of the last backup, `schedule`, `backups` with their names, and the last `restore`'),
  ),
  operation(
    'POST /backups',
    'makeBackup',
    'Begins a backup, with or without the master key.',
    backups.makeBackup,
    nothing,
  ),
  operation(
    'PUT /backups/schedule',
    'scheduleBackups',
    'Sets when backups are made; null ends them.',
    backups.scheduleBackups,
    nothing,
  ),
  operation(
    'GET /backups/{name}',
    'lookAtBackup',
    'Reads a backup to its end: what it has, what a restore replaces, and whether it needs a master key.',
    lookAtBackup,
    describedSchema('What a restore would do'),
  ),
  operation(
    'POST /backups/{name}/restore',
    'restoreBackup',
    'Replaces everything by a backup; what is there is saved first. Until it ends the console answers 503. Access tokens are then those of the backup.',
    restoreKept,
    z.object({ ticket: z.string() }),
  ),
  operation('DELETE /backups/{name}', 'deleteBackup', 'Deletes a backup.', backups.removeBackup, nothing),
  operation(
    'GET /instance',
    'getInstance',
    'Reads whether this Slipway is a passive copy, which sends no alerts or heartbeat and revokes no kubeconfigs.',
    readings.readInstance,
    z.object({ passive: z.boolean() }),
  ),
  operation(
    'POST /instance/resume',
    'resumeSlipway',
    'Makes a restored copy active, and resumes all its schedules. Stop the original Slipway first.',
    resumeSlipway,
    z.object({ resumed: z.number().int().meta({ description: 'Number of schedules' }) }),
  ),
];
