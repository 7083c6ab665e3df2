import type { z } from 'zod';
import { rainbondNamespace } from '@/lib/runbook/backup-scope';
import { installedByKubeadm } from '../installed-by-kubeadm';
import { type Prepared, refusal } from '../prepared';
import { chosenControlPlane } from '../reached-host';
import { chosenBackup } from '../restore-platform/chosen-backup';
import { momentOf } from '../snapshots/chosen-snapshot';
import { type KeptCopy, neededCopy } from '../volumes/load-state';
import { lookAtVolumes } from '../volumes/look';
import { type Claim, nameOf } from '../volumes/steps';
import { compileVolumeRestore } from './compile';
import type { restoreVolume } from './operation';

export async function prepareVolumeRestore(
  planId: string,
  asked: z.output<typeof restoreVolume.form>,
): Promise<Prepared> {
  const found = await installedByKubeadm(planId);
  if (found.refusal) return { ...found.refusal, form: asked };
  const { plan, revision } = found;
  const { backup, choices: backups, why } = await chosenBackup(planId, asked.backup);
  // Rainbond's own volumes fit only the database of the same moment.
  const names = (backup?.volumes ?? []).filter(({ namespace }) => namespace !== rainbondNamespace).map(nameOf);
  const form = { backup: backup?.id ?? asked.backup, volume: asked.volume || (names[0] ?? '') };
  const choices = { backup: backups, volume: names.map((value) => ({ value, text: value })) };
  const known = { plan, revision, form, choices };
  if (!backup) return { ...known, ...refusal(why) };
  if (!names.includes(form.volume)) return { ...known, ...refusal(form.volume ? 'not-saved' : 'no-volumes', form) };
  const look = await lookAtVolumes(planId);
  if ('problem' in look) return { ...known, ...refusal('unreadable', look) };
  const volume = look.volumes.find((each) => nameOf(each) === form.volume);
  if (!volume) return { ...known, ...refusal('no-claim', form) };
  // A new copy would hold only the fragment.
  if (neededCopy(volume, look.kept)) return { ...known, ...refusal('unfinished', form) };
  const copy = copyNameOf(volume, look.kept);
  const live = backup.volumes.some((each) => nameOf(each) === form.volume && each.use === 'live');
  const values = { copy: `${volume.namespace}/${copy}`, time: momentOf(backup) };
  return {
    ...known,
    runbook: compileVolumeRestore({ plan, host: await chosenControlPlane(plan, ''), volume, copy }, backup),
    sections: async () => [
      {
        title: { text: 'happens' },
        lines: ['check', 'stop', 'keep', 'load', 'start'].map((text) => ({ text: `what.${text}`, values })),
        inOrder: true,
      },
      {
        title: { text: 'notes' },
        lines: [...(live ? ['live'] : []), 'room', 'back'].map((text) => ({ text: `note.${text}` })),
      },
    ],
  };
}

/** Never that of an earlier copy, which may be the only one of its data. */
export function copyNameOf({ namespace, claim }: Claim, kept: Pick<KeptCopy, 'namespace' | 'copy'>[]): string {
  for (let number = 1; ; number++) {
    const name = `${claim.slice(0, 200).replace(/[.-]+$/, '')}-before-restore-${number}`;
    if (!kept.some((each) => each.namespace === namespace && each.copy === name)) return name;
  }
}
