import { distributionOf } from '@/lib/modules/of-plan';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import type { Runbook } from '@/lib/runbook/runbook';
import { file } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import { singleStep } from '../single-step';
import type { SnapshotFile } from '../snapshots/snapshot-file';

const trial = '/var/lib/slipway/etcd/trial';
const secrets = '/run/slipway/try-etcd-restore';

export type TriedSnapshot = SnapshotFile & {
  /** Of the open snapshot. */
  openBytes: number;
  /** What etcd was at before it was taken; '0' when that isn't known. */
  revision: string;
};

/** One host with etcd is enough: the data that a restore makes there differ only by names. */
export function compileTrial(plan: Plan, host: PlanHost, snapshot: TriedSnapshot): Runbook {
  const { manifests, pki } = distributionOf(plan).paths;
  const sealed = `${trial}/snapshot.sealed`;
  const { artifact, sha256, bytes, openBytes, revision } = snapshot;
  return singleStep(
    plan,
    host,
    'try-etcd-restore',
    {
      uploads: [{ artifact, path: sealed, sha256, sizeBytes: bytes, kept: true }],
      files: [file(`${secrets}/password`, '0600', '@{secret:snapshot-password}\n')],
      act: scriptFile('lib/operations/try-etcd-restore/try.sh', {
        ...{ trial, sealed, secrets, revision, bytes: String(openBytes) },
        ...{ manifests, pki: `${pki}/etcd` },
      }),
      verify: `for left in ${trial} ${secrets}; do
  [ ! -e "$left" ] || { echo "$left still exists" >&2; exit 1; }
done
echo 'Removed all test restore files from this host'`,
      deadlineSeconds: { act: 1800 },
      estimateSeconds: 30,
    },
    [{ id: 'snapshot-password', scope: 'snapshot', snapshot: snapshot.id }],
  );
}
