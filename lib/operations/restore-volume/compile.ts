import type { V1ObjectMeta } from '@kubernetes/client-node';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import { pendingLabel, rainbondNamespace, safetyCopyLabel } from '@/lib/runbook/backup-scope';
import type { Runbook, Step } from '@/lib/runbook/runbook';
import { sha256 } from '@/lib/runbook/sha256';
import { type StepDraft, step } from '@/lib/runbook/step';
import type { ClaimSpec } from '@/lib/runbook/transfer';
import { type ScriptParameters, scriptFile } from '@/lib/text/script-file';
import { clusterRunbook } from '../back-up-mysql/compile';
import { setRestoreStateCommand } from '../volumes/load-state';
import { clearPending, pendingFunctions, withPendingLabel } from '../volumes/pending';
import type { SavedCopy } from '../volumes/saved-copy';
import { loadFolder } from '../volumes/saved-folder';
import {
  type Claim,
  claimExists,
  claimIsBound,
  fileFunctions,
  mountedVolumeScripts,
  mountFunctions,
  nameOf,
  volumePart,
} from '../volumes/steps';

/** `node` is set for a node-local volume. */
type Volume = Claim & { node?: string };
/** A claim that the restore creates in the volume's namespace: a safety copy, a staging claim or the destination. */
type Created = { claim: string; spec: ClaimSpec };
export type Destination = { volume: Volume } & (
  | { mode: 'overwrite' }
  | { mode: 'copy' | 'new'; created: Created }
  | { mode: 'replace'; created: Created; metadata: V1ObjectMeta }
);
export type VolumeRestoreOptions = { plan: Plan; host: PlanHost; volume: Volume };
export type Draft = Omit<StepDraft, 'host' | 'observe' | 'needs' | 'phase'>;

/** Builds a runbook that runs the steps sequentially on one control plane. */
export function sequentialRunbook({ plan, host }: VolumeRestoreOptions, kind: string, drafts: Draft[]): Runbook {
  const steps: Step[] = [];
  for (const draft of drafts)
    steps.push(
      step({ ...draft, host: host.name, phase: kind, observe: 'exit 1', needs: steps.slice(-1).map(({ id }) => id) }),
    );
  const runner = { host: host.name, kubeconfig: 'admin.conf' as const, zstd: false };
  return clusterRunbook({ plan, runner }, kind, { phases: [kind], steps });
}

const workloads = ({ namespace, claim }: Claim) =>
  `${pendingFunctions()}\nworkloads=$(workloads_of ${namespace} ${claim})`;

/** Returns a script that fails while a pod uses the claim, such as a Job pod or a pod that an operator restarted. */
export const unused = (volume: Claim): string => `${mountFunctions(volume)}
users=$(users_of ${volume.claim})
[ -z "$users" ] || { echo "These pods still use the volume. Stop them, then retry: $users" >&2; exit 1; }`;

/** Omits a script unless the volume is one of Rainbond's own. */
const forRainbond = ({ namespace }: Claim, text: string) => (namespace === rainbondNamespace ? `${text}\n` : '');

export const stopApplication = (volume: Claim): Draft => ({
  action: 'restore-volume-stop',
  act: `${workloads(volume)}
${script('terminating')}
protect_terminating ${volume.namespace} ${volume.claim} "$workloads"
${forRainbond(volume, `${script('operator')}\nstop_operator`)}stop_workloads ${volume.namespace} $workloads
${forRainbond(volume, '# Pods without a grace period leave the API 2 s before their processes end.\nsleep 3')}`,
  verify: unused(volume),
  deadlineSeconds: { act: 1800 },
  estimateSeconds: 30,
});

/** @param first a script to run before the workloads start */
export const startApplication = (volume: Claim, first = ''): Draft => ({
  action: 'restore-volume-start',
  act: `${first}\n${workloads(volume)}\nfor workload in $workloads; do resume ${volume.namespace} "$workload"; done
${forRainbond(volume, `${script('operator')}\nstart_operator`)}`,
  verify: `${workloads(volume)}
blocked=$(blocked_workloads)
for workload in $workloads; do
  if grep -qxF "${volume.namespace} $workload" <<< "$blocked"; then echo "Warning: $workload has another volume that is not restored yet"
  else kubectl -n ${volume.namespace} rollout status "$workload" --timeout=600s; fi
done`,
  deadlineSeconds: { verify: 1800 },
  estimateSeconds: 30,
});

const script = (name: string, parameters: ScriptParameters = {}) =>
  scriptFile(`lib/operations/restore-volume/${name}.sh`, parameters);

/** Serializes a claim without a literal `@`, so that no annotation is mistaken for a runbook placeholder. */
const claimManifest = (metadata: V1ObjectMeta, spec: ClaimSpec) =>
  JSON.stringify({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec }).replaceAll('@', '\\u0040');

export const applyPendingPolicy = (): string => `${pendingFunctions()}\napply_pending_policy`;

/** Creates a claim without the original's labels, because Rainbond deletes claims labelled with a deleted component. */
function createClaim({ namespace }: Claim, { claim, spec }: Created, label: string, annotations = {}): Draft {
  const labels = { [label]: 'true', 'slipway.io/local-volumes': 'true' };
  const manifest = claimManifest({ name: claim, labels, annotations }, spec);
  return {
    action: 'restore-volume-create',
    act: script('create-claim', { namespace, claim, label, manifest }),
    verify: claimExists({ namespace, claim }),
    estimateSeconds: 2,
  };
}

const checkBackup = (volume: Claim, saved: SavedCopy): Draft => ({
  action: 'restore-volume-check',
  act: applyPendingPolicy(),
  transfer: loadFolder(saved.backup, volumePart(saved.volume), { script: `${fileFunctions()}\ncheck_saved_folder` }),
  verify: claimExists(volume),
  estimateSeconds: 20,
});

/**
 * Checks free space by mounting the volumes, which also provisions them. Users can skip the check, because sparse files
 * count at full size.
 */
const checkRoom = (volume: Volume, { bytes }: SavedCopy, more: string[] = []): Draft => ({
  action: 'restore-volume-room',
  skippable: true,
  act: claimExists(volume),
  transfer: {
    kind: 'local',
    ...mountedVolumeScripts(`${script('room')}\ncheck_room ${bytes} "$volume0" "\${volume1:-}"`, volume, {
      node: volume.node,
      more,
    }),
  },
  verify: claimIsBound(volume),
  estimateSeconds: 15,
});

/** @param marks a script to run once no pod uses the volume */
const load = (volume: Volume, saved: SavedCopy, marks = ''): Draft => ({
  action: 'restore-volume-load',
  act: `${unused(volume)}\n${marks}`,
  transfer: loadFolder(
    saved.backup,
    volumePart(saved.volume),
    withPendingLabel(volume, mountedVolumeScripts('load_folder "$volume0"', volume, { node: volume.node })),
  ),
  verify: `${claimIsBound(volume)}\n${clearPending(volume)}`,
  estimateSeconds: 30,
});

function withCopy(volume: Volume, created: Created, saved: SavedCopy): Draft[] {
  const { namespace, claim, node } = volume;
  const copy = created.claim;
  const complete = `kubectl -n ${namespace} annotate --overwrite persistentvolumeclaim ${copy} slipway.io/copy-complete=true`;
  return [
    checkBackup(volume, saved),
    createClaim(volume, created, safetyCopyLabel, { [safetyCopyLabel]: claim }),
    checkRoom(volume, saved, [copy]),
    stopApplication(volume),
    {
      action: 'restore-volume-keep',
      act: unused(volume),
      transfer: {
        kind: 'local',
        ...mountedVolumeScripts('pack_folder "$volume0" | replace_folder "$volume1"', volume, { node, more: [copy] }),
      },
      verify: claimIsBound({ namespace, claim: copy }),
      estimateSeconds: 30,
    },
    load(volume, saved, `${complete}\n${setRestoreStateCommand(volume, copy, 'unfinished')}`),
    startApplication(volume, setRestoreStateCommand(volume, copy, 'finished')),
  ];
}

function withNewVolume(
  { volume, created, metadata }: Extract<Destination, { mode: 'replace' }>,
  saved: SavedCopy,
): Draft[] {
  const { namespace, claim } = volume;
  const staging = { ...volume, claim: created.claim };
  const manifest = claimManifest({ ...metadata, name: claim }, created.spec);
  const swap = script('swap', {
    namespace,
    claim,
    staging: staging.claim,
    manifest,
    swap_id: sha256(nameOf(staging)).slice(0, 32),
  });
  return [
    // The label excludes the staging claim from backups. It has no safety copy annotation, so it isn't offered for
    // rollback.
    createClaim(volume, created, safetyCopyLabel),
    checkRoom(staging, saved),
    load(staging, saved),
    stopApplication(volume),
    {
      action: 'restore-volume-swap',
      act: swap,
      verify: claimIsBound(volume),
      deadlineSeconds: { act: 900 },
      estimateSeconds: 20,
    },
    startApplication(volume),
  ];
}

function draftsOf(destination: Destination, saved: SavedCopy): Draft[] {
  const { volume } = destination;
  switch (destination.mode) {
    case 'copy':
      return withCopy(volume, destination.created, saved);
    case 'overwrite':
      return [
        checkBackup(volume, saved),
        checkRoom(volume, saved),
        stopApplication(volume),
        load(volume, saved),
        startApplication(volume),
      ];
    case 'replace':
      return withNewVolume(destination, saved);
    case 'new': {
      const create = createClaim(volume, destination.created, pendingLabel);
      const act = `${applyPendingPolicy()}\n${unused(volume)}\n${create.act}`;
      return [{ ...create, act }, checkRoom(volume, saved), load(volume, saved)];
    }
  }
}

/** The backup, the quota and the capacity are all checked before the application stops. */
export const compileVolumeRestore = (order: VolumeRestoreOptions & Destination, saved: SavedCopy): Runbook =>
  sequentialRunbook(order, 'restore-volume', draftsOf(order, saved));
