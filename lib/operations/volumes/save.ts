import { temporaryPrefix } from '@/lib/modules/storage/names';
import type { Step } from '@/lib/runbook/runbook';
import { sha256 } from '@/lib/runbook/sha256';
import type { StepDraft } from '@/lib/runbook/step';
import type { SavedVolume } from '@/lib/runbook/transfer';
import { scriptFile } from '@/lib/text/script-file';
import type { ClusterVolumes } from './inspect';
import { backupSource } from './load-state';
import { mountFunctions, nameOf, volumePart, volumeStep } from './steps';

const script = (name: string) => scriptFile(`lib/operations/volumes/${name}.sh`);

/** Returns a script for the start and end of a backup that cleans up after backups and restores that lost their host. */
export const removeLeftovers = (): string =>
  `${script('temporary')}\nremove_temporary slipway- || echo 'warning: some temporary snapshots or clones remain. The next backup removes them'`;

/** Builds one backup step for each set of claims that must be consistent with each other. */
export function saveVolumeSteps(
  { volumes, kept, together = [] }: Pick<ClusterVolumes, 'volumes' | 'kept'> & Partial<ClusterVolumes>,
  common: Omit<StepDraft, 'action' | 'act' | 'verify'>,
): Step[] {
  const onNode = script('read');
  const onCluster = [
    script('temporary'),
    script('dump'),
    scriptFile('lib/runbook/rainbond/console/console-sql.sh'),
  ].join('\n');
  const sets = Map.groupBy(volumes, (each) => together.find((names) => names.includes(nameOf(each))) ?? each);
  return [...sets.values()].flatMap((set, index) => {
    const [first] = set;
    if (!first) return [];
    const { namespace } = first;
    const names = set.map(({ claim }) => claim);
    const prefix = `${temporaryPrefix}${sha256(nameOf(first)).slice(0, 10)}`;
    return volumeStep({ namespace, claim: names.join(', ') }, index, {
      ...common,
      action: 'back-up-volume',
      act: `kubectl -n ${namespace} get persistentvolumeclaim ${names.join(' ')} --ignore-not-found`,
      transfer: {
        kind: 'save-claims',
        namespace,
        claims: set.map((each) => backupSource(each, kept).claim),
        parts: set.map(volumePart),
        prefix,
        locate: `${mountFunctions(first)}\n${onCluster}`,
        script: onNode,
        release: `${script('temporary')}\nremove_temporary ${prefix}`,
      },
      verify: `kubectl -n ${namespace} get persistentvolumeclaim ${names.join(' ')} -o name`,
    });
  });
}

export const plannedMethods = ['snapshot', 'group', 'pause', 'dump', 'idle', 'live', 'copy'] as const;

/** Returns the backup method shown in the review. The step selects the actual method at run time. */
export function plannedMethod(
  volume: SavedVolume,
  { kept = [], configured = [], together = [] }: Partial<ClusterVolumes>,
): (typeof plannedMethods)[number] {
  if (backupSource(volume, kept) !== volume) return 'copy';
  const names = together.find((set) => set.includes(nameOf(volume))) ?? [nameOf(volume)];
  const set = configured.filter((each) => names.includes(nameOf(each)) && each.method !== 'live');
  const own = set.find((each) => nameOf(each) === nameOf(volume));
  if (!own) return volume.use;
  if (volume.use === 'live' && own.method === 'dump') return 'dump';
  if (volume.use === 'live' && set.some(({ method }) => method === 'pause')) return 'pause';
  if (!own.snapshots) return volume.use;
  return set.filter(({ snapshots }) => snapshots).length > 1 ? 'group' : 'snapshot';
}
