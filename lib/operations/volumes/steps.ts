import type { Step } from '@/lib/runbook/runbook';
import { sha256 } from '@/lib/runbook/sha256';
import { type StepDraft, step } from '@/lib/runbook/step';
import type { SavedVolume } from '@/lib/runbook/transfer';
import { scriptFile } from '@/lib/text/script-file';

export type Claim = Pick<SavedVolume, 'namespace' | 'claim'>;

export const nameOf = ({ namespace, claim }: Claim): string => `${namespace}/${claim}`;
/**
 * Returns a volume's part name in a backup. Underscores are safe separators, because Kubernetes names can't contain
 * them.
 */
export const volumePart = ({ namespace, claim }: Claim): string => `volume_${namespace}_${claim}`;
export const objectsPart = 'objects.json';

/** The folder on each build host that contains uploads and offline runtimes. */
export const buildFolder = '/opt/rainbond/grdata';
export const buildFolderPart = (host: string): string => `grdata_${host}`;

export const fileFunctions = (): string => scriptFile('lib/operations/volumes/files.sh');

/** `node` places a claim that has no volume yet. `more` lists additional claims to mount from the same namespace. */
type Mount = { node?: string; more?: string[] };

export function mountFunctions(volume: Claim, { node = '', more = [] }: Mount = {}): string {
  return scriptFile('lib/operations/volumes/mount.sh', {
    namespace: volume.namespace,
    claims: [volume.claim, ...more].join(' '),
    pod: `slipway-volume-${sha256(volume.claim).slice(0, 12)}`,
    node,
  });
}

/** Makes a script fail if the storage of a folder stops responding. It needs `fileFunctions`. @param folders shell words */
export const unlessStalled = (script: string, folders: string[]): string =>
  `use_volumes() {\n${script}\n}\nunless_stalled use_volumes require_storage ${folders.join(' ')}`;

/** The scripts of a transfer that runs `command` on the node of the volumes, with their folders in `$volume0`, `$volume1` and so on. */
export function mountedVolumeScripts(command: string, volume: Claim, mount: Mount = {}) {
  const functions = mountFunctions(volume, mount);
  const folders = [volume, ...(mount.more ?? [])].map((_claim, index) => `volume${index}=$(volume_folder ${index})`);
  const watched = folders.map((_folder, index) => `"$volume${index}"`);
  return {
    locate: `${functions}\nmount_claims`,
    script: [fileFunctions(), ...folders, unlessStalled(command, watched)].join('\n'),
    release: `${functions}\nunmount_claims --wait=false`,
  };
}

export const claimExists = ({ namespace, claim }: Claim): string =>
  `kubectl -n ${namespace} get persistentvolumeclaim ${claim}`;

export const claimIsBound = (volume: Claim): string =>
  `[ "$(${claimExists(volume)} -o 'jsonpath={.status.phase}')" = Bound ] || { echo 'Claim ${nameOf(volume)} is not bound' >&2; exit 1; }`;

/** Builds a step for one volume. Step IDs are numbered, because a claim name can be too long for a systemd unit. */
export function volumeStep(volume: Claim, index: number, draft: StepDraft): Step {
  const made = step(draft);
  const values = { ...made.title.values, volume: nameOf(volume) };
  return { ...made, id: `${draft.action}/volume-${index + 1}`, title: { ...made.title, values } };
}

/** Limits how many of these independent steps run concurrently, because each starts a restic process. */
export const throttleSteps = (steps: Step[]): Step[] => steps.map((each) => ({ ...each, throttled: true }));
