import * as snapshots from '@/app/plans/[planId]/snapshots/actions';
import * as copies from '@/app/plans/[planId]/snapshots/copy-actions';
import { nothing } from './answers';
import { describedSchema, type Operation, operation } from './operation';
import * as readings from './readings';

export const snapshotOperations: Operation[] = [
  operation(
    'GET /plans/{planId}/snapshots',
    'listSnapshots',
    'Lists the snapshots of the cluster’s etcd, or the backups of its MySQL, the newest first. GET /plans/{planId}/snapshots/{id} downloads one.',
    readings.readSnapshots,
    describedSchema(
      '`snapshots` with their ids, `schedule`, and `trouble` when the last one failed or is old, one is damaged, or the schedule is paused',
    ),
  ),
  operation(
    'PUT /plans/{planId}/snapshots/schedule',
    'scheduleSnapshots',
    'Sets when snapshots are taken; null ends them.',
    snapshots.scheduleSnapshots,
    nothing,
  ),
  operation(
    'DELETE /plans/{planId}/snapshots/{id}',
    'deleteSnapshot',
    'Deletes a snapshot.',
    snapshots.removeSnapshot,
    nothing,
  ),
  operation(
    'GET /plans/{planId}/copies',
    'getCopies',
    'Reads where copies of the snapshots go, and whether they are up to date.',
    readings.readCopies,
    describedSchema(
      '`place`, null while there is none; `last` has the ids of `copied` ones and the snapshots `onlyThere`; `trouble`',
    ),
  ),
  operation(
    'PUT /plans/{planId}/copies',
    'saveCopies',
    'Has snapshots copied to a folder or to S3; null ends that. `credential` is the id of a stored password.',
    copies.saveCopies,
    nothing,
  ),
  operation(
    'POST /plans/{planId}/copies/try',
    'tryCopies',
    'Writes, reads and deletes a small file in a place for copies.',
    copies.tryCopies,
    nothing,
  ),
  operation('POST /plans/{planId}/copies', 'copyNow', 'Copies what isn’t copied yet.', copies.copyNow, nothing),
  operation(
    'POST /plans/{planId}/copies/{id}/fetch',
    'fetchSnapshot',
    'Brings a snapshot back that only the copies have.',
    copies.fetchSnapshot,
    nothing,
  ),
];
