import type { z } from 'zod';
import { backupSettings } from '@/lib/recovery/settings';
import { rainbondNamespace } from '@/lib/runbook/backup-scope';
import { loadKubeadmCluster } from '../installed-by-kubeadm';
import { type PreparedOperation, type ReviewMessage, refusal, type Section } from '../prepared';
import { chosenControlPlane } from '../reached-host';
import { chosenBackup } from '../restore-platform/chosen-backup';
import { savedObjects } from '../restore-platform/saved-objects';
import { formatSnapshotTime } from '../snapshots/chosen-snapshot';
import { type SavedCopy, savedCopies } from '../volumes/saved-copy';
import { type Claim, nameOf } from '../volumes/steps';
import { compileVolumeRestore, type Destination } from './compile';
import { existingClaim, newClaim, writableClaims } from './destination';
import { findClaim, readClusterStorage } from './inspect';
import { checkLonghornRoom } from './longhorn-room';
import type { restoreVolume } from './operation';

type Asked = z.output<typeof restoreVolume.form>;

const isRainbonds = ({ namespace }: Claim) => namespace === rainbondNamespace;
const asChoices = (values: string[]) => values.map((value) => ({ value, text: value }));

/** The page shows only the fields that apply to the destination. */
function shownFields({ claim, newClaim, current, ...always }: Asked): PreparedOperation['form'] {
  if (always.destination === 'new') return { ...always, newClaim };
  return always.destination === 'existing' ? { ...always, claim, current } : { ...always, current };
}

export async function prepareVolumeRestore(planId: string, asked: Asked): Promise<PreparedOperation> {
  const found = await loadKubeadmCluster(planId);
  if (found.refusal) return { ...found.refusal, form: shownFields(asked) };
  const { plan, revision } = found;
  // The newest backup may be from after the claim was deleted.
  const {
    backup,
    choices: backups,
    why,
  } = await chosenBackup(
    planId,
    asked.backup,
    ({ volumes }) => !asked.volume || volumes.map(nameOf).includes(asked.volume),
  );
  const all = backup ? [...savedCopies(backup, (await backupSettings(planId))?.catalog ?? [])] : [];
  // The first volume is the default, so Rainbond's own come last.
  const copies = new Map(all.toSorted(([, a], [, b]) => Number(isRainbonds(a.volume)) - Number(isRainbonds(b.volume))));
  const volume = asked.volume || ([...copies.keys()][0] ?? '');
  const choices = { backup: backups, volume: asChoices([...copies.keys()]), claim: asChoices([]) };
  const known = {
    plan,
    revision,
    choices,
    form: shownFields({ ...asked, backup: backup?.id ?? asked.backup, volume }),
  };
  if (!backup) return { ...known, ...refusal(why) };
  const saved = copies.get(volume);
  if (!saved) return { ...known, ...refusal(volume ? 'not-saved' : 'no-volumes', { volume }) };
  const cluster = await readClusterStorage(planId);
  if ('problem' in cluster) return { ...known, ...refusal('unreadable', cluster) };
  choices.claim = asChoices(writableClaims(cluster, saved.volume).map(nameOf));
  const destination = await destinationOf(planId, { plan, cluster, saved }, asked);
  if ('why' in destination) return { ...known, ...destination };
  const room = checkLonghornRoom(cluster, destination, saved.bytes);
  if ('why' in room) return { ...known, ...room };
  return {
    ...known,
    runbook: compileVolumeRestore({ plan, host: await chosenControlPlane(plan, ''), ...destination }, saved),
    sections: async () => sectionsOf(destination, saved, saved.backup.id !== backup.id, room),
  };
}

async function destinationOf(planId: string, context: Parameters<typeof newClaim>[0], asked: Asked) {
  const { volume, backup } = context.saved;
  if (asked.destination === 'same') return existingClaim(context, nameOf(volume), asked.current);
  if (asked.destination === 'existing')
    return asked.claim ? existingClaim(context, asked.claim, asked.current) : refusal('choose-claim');
  const current = findClaim(context.cluster, volume)?.spec;
  if (current) return newClaim(context, asked.newClaim, current);
  const objects = await savedObjects(planId, backup);
  if ('problem' in objects) return refusal('unreadable-backup', objects);
  const { storageClassName, accessModes, resources } =
    objects.find(
      ({ kind, metadata }) =>
        kind === 'PersistentVolumeClaim' && `${metadata.namespace}/${metadata.name}` === nameOf(volume),
    )?.spec ?? {};
  return newClaim(context, asked.newClaim, { storageClassName, accessModes, resources });
}

const texts = {
  copy: { what: ['create', 'room', 'stop', 'keep', 'load', 'start'], notes: ['back', 'policy'] },
  overwrite: { what: ['room', 'stop', 'load', 'start'], notes: ['overwrite', 'policy'] },
  replace: { what: ['create', 'room', 'fill', 'stop', 'swap', 'start'], notes: ['retained'] },
  new: { what: ['create', 'room', 'fill'], notes: ['running', 'policy'] },
};

function sectionsOf(destination: Destination, saved: SavedCopy, older: boolean, room: ReviewMessage[]): Section[] {
  const { mode, volume } = destination;
  const created = mode === 'overwrite' ? null : destination.created;
  const values = {
    claim: nameOf(volume),
    time: formatSnapshotTime(saved.backup),
    mib: Math.ceil(saved.bytes / 2 ** 20),
    ...(created && {
      copy: `${volume.namespace}/${created.claim}`,
      size: created.spec.resources.requests.storage,
      class: created.spec.storageClassName,
    }),
  };
  const { what, notes: usual } = texts[mode];
  // The admission policy exempts Rainbond's namespace.
  const notes = isRainbonds(volume)
    ? [...(mode === 'new' ? [] : ['newer', 'operator']), ...usual.filter((text) => text !== 'policy')]
    : usual;
  const inPlace = mode === 'copy' || mode === 'overwrite';
  const source = nameOf(saved.volume);
  return [
    {
      title: { text: 'happens' },
      lines: [...(inPlace ? ['check'] : []), ...what].map((text) => ({ text: `what.${text}`, values })),
      inOrder: true,
    },
    {
      title: { text: 'notes' },
      lines: [
        ...room,
        ...(older ? [{ text: 'operations.restore-platform.gaps.older', values: { ...values, claim: source } }] : []),
        { text: `operations.restore-platform.methods.${saved.method}`, values: { claims: [source] } },
        ...notes.map((text) => ({ text: `note.${text}`, values })),
      ],
    },
  ];
}
