import type { Plan, PlanHost } from '@/lib/plan/schema';
import type { Manifest } from '@/lib/recovery/manifest';
import { keptCopyLabel } from '@/lib/runbook/backup-scope';
import type { Runbook, Step } from '@/lib/runbook/runbook';
import { type StepDraft, step } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import { clusterRunbook } from '../back-up-mysql/compile';
import { loadOf } from '../restore-platform/compile';
import { markLoad } from '../volumes/load-state';
import { type Claim, claimExists, claimIsBound, mountFunctions, onMounted, volumePart } from '../volumes/steps';

/** `node`: of a volume that is tied to one. `copy`: the claim for its current data. */
export type VolumeOrder = { plan: Plan; host: PlanHost; volume: Claim & { node?: string }; copy: string };
export type Draft = Omit<StepDraft, 'host' | 'observe' | 'needs' | 'phase'>;

/** One step after the other, on one control plane. */
export function inSequence({ plan, host }: VolumeOrder, kind: string, drafts: Draft[]): Runbook {
  const steps: Step[] = [];
  for (const draft of drafts)
    steps.push(
      step({ ...draft, host: host.name, phase: kind, observe: 'exit 1', needs: steps.slice(-1).map(({ id }) => id) }),
    );
  const runner = { host: host.name, kubeconfig: 'admin.conf' as const, zstd: false };
  return clusterRunbook({ plan, runner }, kind, { phases: [kind], steps });
}

const workloads = ({ namespace, claim }: Claim) =>
  `${scriptFile('lib/operations/volumes/workloads.sh')}\nworkloads=$(workloads_of ${namespace} ${claim})`;

/** bash: fails while a pod uses the claim, such as a Job's, or one that an operator has started again. */
export const unused = (volume: Claim): string => `${mountFunctions(volume)}
users=$(users_of ${volume.claim})
[ -z "$users" ] || { echo "These pods still use the volume. Stop them, then retry: $users" >&2; exit 1; }`;

export const stopApplication = (volume: Claim): Draft => ({
  action: 'restore-volume-stop',
  act: `${workloads(volume)}\nstop_workloads ${volume.namespace} $workloads`,
  verify: unused(volume),
  deadlineSeconds: { act: 1800 },
  estimateSeconds: 30,
});

/** @param first bash that runs before the workloads start */
export const startApplication = (volume: Claim, first: string): Draft => ({
  action: 'restore-volume-start',
  act: `${first}\n${workloads(volume)}\nfor workload in $workloads; do resume ${volume.namespace} "$workload"; done`,
  verify: `${workloads(volume)}
for workload in $workloads; do kubectl -n ${volume.namespace} rollout status "$workload" --timeout=600s; done`,
  deadlineSeconds: { verify: 1800 },
  estimateSeconds: 30,
});

export function compileVolumeRestore(order: VolumeOrder, backup: Manifest): Runbook {
  const { volume, copy } = order;
  const { namespace, claim, node } = volume;
  const load = loadOf(backup, volumePart(volume));
  const keep = scriptFile('lib/operations/restore-volume/keep.sh', { namespace, claim, copy, label: keptCopyLabel });
  return inSequence(order, 'restore-volume', [
    {
      action: 'restore-volume-check',
      act: claimExists(volume),
      transfer: {
        ...load,
        script: 'tar -tf - | wc -l | sed "s/$/ files and folders are in the backup/"\ncat > /dev/null',
      },
      verify: claimIsBound(volume),
      estimateSeconds: 20,
    },
    stopApplication(volume),
    {
      action: 'restore-volume-keep',
      act: `${keep}\ncreate_copy`,
      transfer: {
        kind: 'local',
        ...onMounted('pack_folder "$volume0" | replace_folder "$volume1"', volume, { node, more: [copy] }),
      },
      verify: claimIsBound({ namespace, claim: copy }),
      estimateSeconds: 30,
    },
    {
      action: 'restore-volume-load',
      act: `${unused(volume)}\n${keep}\nmark_complete\n${markLoad(volume, copy, 'unfinished')}`,
      transfer: { ...load, ...onMounted('replace_folder "$volume0"', volume, { node }) },
      verify: claimIsBound(volume),
      estimateSeconds: 30,
    },
    startApplication(volume, markLoad(volume, copy, 'finished')),
  ]);
}
