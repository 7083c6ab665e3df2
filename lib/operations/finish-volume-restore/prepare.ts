import type { z } from 'zod';
import { loadKubeadmCluster } from '../installed-by-kubeadm';
import { type PreparedOperation, refusal } from '../prepared';
import { chosenControlPlane } from '../reached-host';
import { findClaim, isPending, readClusterStorage } from '../restore-volume/inspect';
import { formatSnapshotTime } from '../snapshots/chosen-snapshot';
import { requiredSafetyCopy, type SafetyCopy, setRestoreStateCommand } from '../volumes/load-state';
import { clearPending } from '../volumes/pending';
import { nameOf } from '../volumes/steps';
import { compileFinishVolumeRestore } from './compile';
import type { finishVolumeRestore } from './operation';

const idOf = ({ namespace, copy }: SafetyCopy) => `${namespace}/${copy}`;

export async function prepareFinishVolumeRestore(
  planId: string,
  asked: z.output<typeof finishVolumeRestore.form>,
): Promise<PreparedOperation> {
  const found = await loadKubeadmCluster(planId);
  if (found.refusal) return { ...found.refusal, form: asked };
  const { plan, revision } = found;
  const look = await readClusterStorage(planId);
  if ('problem' in look) return { plan, revision, form: asked, ...refusal('unreadable', look) };
  const all = look.kept.toSorted((a, b) => b.at - a.at);
  const kept = asked.copy ? all.find((each) => idOf(each) === asked.copy) : all[0];
  const choices = {
    copy: all.map((each) => ({ value: idOf(each), text: `${nameOf(each)}, ${formatSnapshotTime(each)}` })),
  };
  const known = { plan, revision, choices, form: { ...asked, copy: kept ? idOf(kept) : asked.copy } };
  if (!kept) return { ...known, ...refusal('no-copy') };
  const rollback = asked.keep === 'previous';
  const claim = findClaim(look, kept);
  const values = { volume: nameOf(kept), copy: idOf(kept), time: formatSnapshotTime(kept) };
  if (rollback && !kept.complete) return { ...known, ...refusal('incomplete', values) };
  const needed = requiredSafetyCopy(kept, all);
  if ((rollback || needed === kept) && claim?.status?.phase !== 'Bound')
    return { ...known, ...refusal('no-claim', values) };
  if (needed && !(rollback && needed === kept))
    return { ...known, ...refusal('unfinished', { ...values, copy: idOf(needed), time: formatSnapshotTime(needed) }) };
  if (!rollback && kept.complete && kept.load === 'unknown')
    return {
      ...known,
      ...refusal('unconfirmed', { ...values, command: setRestoreStateCommand(kept, kept.copy, 'finished') }),
    };
  // A later restore without a safety copy was interrupted, so this copy may contain the only complete data.
  if (!rollback && isPending(claim))
    return { ...known, ...refusal('pending', { ...values, command: clearPending(kept) }) };
  const host = await chosenControlPlane(plan, '');
  return {
    ...known,
    runbook: compileFinishVolumeRestore({ plan, host, volume: kept, copy: kept.copy }, rollback),
    sections: async () => [
      {
        title: { text: 'happens' },
        lines: [rollback ? 'rollback' : 'stays', 'release'].map((text) => ({ text: `what.${text}`, values })),
        inOrder: true,
      },
    ],
  };
}
