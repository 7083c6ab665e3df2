import { applicationAddress } from '@/lib/cluster/entry-ports';
import type { Plan } from '@/lib/plan/schema';
import { oneTimeRequests } from '@/lib/recovery/objects';
import { rainbondNamespace } from '@/lib/runbook/backup-scope';
import { type ClaimSpec, saveMethods } from '@/lib/runbook/transfer';
import type { ReviewMessage, Section } from '../prepared';
import { formatSnapshotTime } from '../snapshots/chosen-snapshot';
import { originOf } from '../snapshots/origin';
import { nameOf } from '../volumes/steps';
import { type Demand, exceedsCapacity } from './capacity';
import type { RestoredClaim, Source } from './claims';
import { lacksSavedConsole } from './saved-release';

const summaryOf = ({ storageClassName, accessModes, resources }: Partial<ClaimSpec>) =>
  [storageClassName, ...(accessModes ?? []), resources?.requests.storage].filter(Boolean).join(', ');

/** The review of a platform restore. */
export function restoreSections(
  plan: Plan,
  source: Source,
  claims: RestoredClaim[],
  demands: Demand[],
  production: string[] | null,
): Section[] {
  const { backup, objects } = source;
  const named = (text: string, matches: (claim: RestoredClaim) => boolean): ReviewMessage[] =>
    claims.some(matches) ? [{ text, values: { claims: claims.filter(matches).map(nameOf) } }] : [];
  const older = claims.flatMap(({ copy }) =>
    copy && copy.backup.id !== backup.id
      ? { text: 'gaps.older', values: { claim: nameOf(copy.volume), time: formatSnapshotTime(copy.backup) } }
      : [],
  );
  const changes = claims.flatMap(({ spec, saved, folder, node, copy, ...names }): ReviewMessage[] => {
    const claim = nameOf(names);
    if (folder && copy) return [{ text: 'storage.folder', values: { claim, place: `${node}:${folder}` } }];
    if (!spec || names.namespace === rainbondNamespace) return [];
    const [from, to] = [summaryOf(saved.spec ?? {}), summaryOf(spec)];
    return from === to ? [] : [{ text: 'storage.changed', values: { claim, from, to } }];
  });
  const capacity = ({ kind, place, needed, found }: Demand) => ({
    text: `capacity.${found === undefined ? 'unknown' : kind}`,
    values: { place, needed: Math.ceil(needed * 10) / 10, found: Math.floor((found ?? 0) * 10) / 10 },
  });
  const names = oneTimeRequests(objects);
  const hosts = backup.missing.filter(({ what }) => what === 'build-folder').map(({ name }) => name);
  const address = applicationAddress(plan);
  const sections: Section[] = [
    { title: { text: 'capacity.short' }, lines: demands.filter(exceedsCapacity).map(capacity) },
    {
      title: { text: 'gaps.title' },
      lines: [
        ...older,
        ...named('gaps.missing', ({ data, namespace }) => data === 'missing' && namespace !== rainbondNamespace),
        ...named('gaps.rainbond', ({ data, namespace }) => data === 'missing' && namespace === rainbondNamespace),
        ...(hosts.length > 0 ? [{ text: 'gaps.builds', values: { hosts } }] : []),
      ],
    },
    {
      title: { text: 'happens' },
      inOrder: true,
      lines: [
        { text: 'what.install' },
        {
          text: 'what.data',
          values: { time: formatSnapshotTime(backup), count: claims.filter(({ copy }) => copy).length },
        },
        { text: 'what.applications' },
      ],
    },
    {
      title: { text: 'methods.title' },
      lines: saveMethods.flatMap((method) => named(`methods.${method}`, ({ copy }) => copy?.method === method)),
    },
    {
      title: { text: 'storage.title' },
      lines: [
        ...named('storage.old-folder', ({ data }) => data === 'old-folder'),
        ...demands.filter((demand) => !exceedsCapacity(demand)).map(capacity),
        ...changes,
        ...named('storage.external', ({ data }) => data === 'external'),
      ],
    },
    {
      title: { text: 'notes' },
      lines: [
        { text: 'note.origin', values: { origin: originOf(backup) } },
        production ? { text: 'note.rehearsal', values: { production } } : { text: 'note.old' },
        ...(address && !production ? [{ text: 'note.dns', values: { address } }] : []),
        ...(lacksSavedConsole(plan, objects) ? [{ text: 'note.console' }] : []),
        { text: 'note.keys' },
        ...(names.length > 0 ? [{ text: 'note.requests', values: { names } }] : []),
        ...(plan.database.kind === 'external' ? [{ text: 'note.database' }] : []),
      ],
    },
  ];
  return sections.filter(({ lines }) => lines.length > 0);
}
