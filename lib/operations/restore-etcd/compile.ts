import { distributionOf, networks, traitsOf } from '@/lib/modules/of-plan';
import { firstControlPlane } from '@/lib/plan/hosts/helm-host';
import { etcdHostsOf, etcdMembers } from '@/lib/plan/kubernetes/etcd-layout';
import { hostsWithRole, internalAddressOf, type Plan, type PlanHost } from '@/lib/plan/schema';
import { etcdFunctions } from '@/lib/runbook/health';
import { restoredOnOutput } from '@/lib/runbook/kubernetes/version-output';
import { type Runbook, runbookSchema, type Step } from '@/lib/runbook/runbook';
import { file, type StepDraft, step, stepId, waitFor } from '@/lib/runbook/step';
import { type ScriptParameters, scriptFile } from '@/lib/text/script-file';
import { markFirstControlPlane } from '../remove-host/compile';
import type { SnapshotFile } from '../snapshots/snapshot-file';
import { storageRestartSteps } from '../storage-steps';

/** Each phase starts after the previous one has finished on every host. */
const phases = ['restore-etcd-prepare', 'restore-etcd-stop', 'restore-etcd'] as const;
const sealed = '/var/lib/slipway/etcd/snapshot.sealed';
const previous = '/var/lib/slipway/etcd/previous';
const secrets = '/run/slipway/restore-etcd';

/**
 * Creates a new etcd cluster from a snapshot. The data is first restored next to the current data, so an unusable
 * snapshot causes no downtime. API servers then stay stopped until all members are back.
 * @param hosts the etcd hosts to restore. Any others are considered lost and must not respond.
 */
export function compileRestore(plan: Plan, hosts: PlanHost[], snapshot: SnapshotFile): Runbook {
  const { manifests } = distributionOf(plan).paths;
  const script = (name: string, parameters: ScriptParameters = {}) =>
    scriptFile(`lib/operations/restore-etcd/${name}.sh`, parameters);
  const moving = (name: string, parameters: ScriptParameters = {}) => script(name, { manifests, ...parameters });
  const members = hosts.map((host) => `${host.name}=https://${internalAddressOf(host)}:2380`).join(',');
  const lost = etcdMembers(plan).filter(({ name }) => hosts.every((host) => host.name !== name));
  const apart = etcdHostsOf(plan).length > 0;
  const planes = apart ? hostsWithRole(plan, 'control-plane') : hosts;
  const all = [...new Set([...hosts, ...planes])];
  const onEach = (
    action: string,
    phase: (typeof phases)[number],
    on: PlanHost[],
    before: Step[],
    draft: (host: PlanHost) => Pick<StepDraft, 'act' | 'verify' | 'estimateSeconds'> & Partial<StepDraft>,
  ): Step[] =>
    on.map((host) =>
      step({ action, phase, host: host.name, observe: 'exit 1', needs: before.map(({ id }) => id), ...draft(host) }),
    );
  const [first] = planes;
  if (!first) throw new Error('a restore needs a control plane');
  // In clusters created by Slipway, an install re-adds the lost hosts, and must start from a surviving control plane.
  const begins =
    distributionOf(plan).made && lost.some(({ name }) => name === firstControlPlane(plan)?.name) ? first : null;
  const prepared = onEach('restore-etcd-prepare', 'restore-etcd-prepare', hosts, [], (host) => ({
    uploads: [
      { artifact: snapshot.artifact, path: sealed, sha256: snapshot.sha256, sizeBytes: snapshot.bytes, kept: true },
    ],
    files: [
      file(`${secrets}/password`, '0600', '@{secret:snapshot-password}\n'),
      file(`${secrets}/token`, '0600', '@{secret:etcd-cluster-token}\n'),
    ],
    act: moving('prepare', {
      ...{ name: host.name, address: internalAddressOf(host), members, sealed, secrets },
      others: lost.map(internalAddressOf).join(' '),
    }),
    verify: `${moving('places')}
data=$(etcd_data)
[ -d "$data/slipway-new/member" ] || { echo "The restored etcd data was not found in $data" >&2; exit 1; }
echo 'Prepared a new etcd data directory from the snapshot. Nothing has been stopped yet'`,
    deadlineSeconds: { act: 1800 },
    estimateSeconds: 10,
  }));
  const stopped = onEach('restore-etcd-stop', 'restore-etcd-stop', all, prepared, () => ({
    act: moving('stop'),
    verify: `${script('silent')}
silent || exit 1
echo 'Neither the API server nor etcd is running on this host'`,
    deadlineSeconds: { act: 300 },
    estimateSeconds: 40,
  }));
  const swapped = onEach('restore-etcd-data', 'restore-etcd', hosts, stopped, () => ({
    act: moving('swap'),
    verify: `${moving('places')}
[ -d "$(etcd_data)/member" ] && [ -f $manifests/etcd.yaml ] || { echo 'The etcd data directory or static pod manifest is missing' >&2; exit 1; }
echo 'etcd is starting with the restored data'`,
    estimateSeconds: 2,
  }));
  // One host at a time, so that the member with the newest data wins.
  const carried: Step[] = [];
  for (const host of traitsOf('storage', plan.storage.kind).stateInEtcd ? hosts : []) {
    const address = internalAddressOf(host);
    const functions = moving('previous-data', { address, trial: previous, pki: '/etc/kubernetes/pki/etcd' });
    carried.push(
      ...onEach('restore-etcd-replicas', 'restore-etcd', [host], [...swapped, ...carried], () => ({
        act: `${functions}\ncarry_over_previous_data`,
        verify: host === hosts.at(-1) ? `${functions}\nreport_records` : `${etcdFunctions}\netcd_votes ${address}`,
        deadlineSeconds: { act: 1800 },
        estimateSeconds: 15,
      })),
    );
  }
  const restored = [...swapped, ...carried];
  const voting = onEach('restore-etcd-vote', 'restore-etcd', apart ? hosts : [], restored, (host) => ({
    act: moving('vote', { own: internalAddressOf(host) }),
    verify: `${etcdFunctions}\netcd_votes ${internalAddressOf(host)}`,
    deadlineSeconds: { act: 400 },
    estimateSeconds: 15,
  }));
  // Recorded as soon as the restore counts, because a later step may fail.
  const version = {
    id: restoredOnOutput,
    secret: false,
    read: `grep -m 1 -oE 'kube-apiserver:v[0-9.]+' ${manifests}/kube-apiserver.yaml | grep -oE 'v[0-9.]+$' || echo unknown`,
  };
  const started = onEach('restore-etcd-start', 'restore-etcd', planes, apart ? voting : restored, (host) => {
    const own = internalAddressOf(host);
    const member = internalAddressOf(apart ? (hosts[0] ?? host) : host);
    return {
      act: moving('start', { own, member }),
      verify: `${waitFor}
${scriptFile('lib/runbook/kubernetes/api-ready.sh')}
${etcdFunctions}
wait_for 60 etcd etcd_votes ${member}
wait_for 60 'the API server' api_ready ${own}:6443
etcd_votes ${member}`,
      outputs: host.name === first.name ? [version] : [],
      deadlineSeconds: { act: 900, verify: 150 },
      estimateSeconds: 60,
    };
  });
  return runbookSchema.parse({
    formatVersion: 1,
    kind: 'restore-etcd',
    plan: plan.name,
    hosts: all.map(({ name, address, roles }) => ({ name, address, roles })),
    phases: phases.map((id) => ({ id })),
    secrets: [
      { id: 'snapshot-password', scope: 'snapshot', snapshot: snapshot.id },
      { id: 'etcd-cluster-token', scope: 'run', kind: 'hex-32' },
    ],
    steps: [
      ...[...prepared, ...stopped, ...restored, ...voting, ...started],
      step({
        action: 'restore-etcd-proof',
        phase: 'restore-etcd',
        host: first.name,
        needs: started.map(({ id }) => id),
        observe: 'exit 1',
        act: script('proof', {
          addresses: planes.map(internalAddressOf).join(' '),
          lost: apart ? '' : lost.map(({ name }) => name).join(' '),
          networks: networks()
            .map(({ namespace }) => namespace)
            .join(' '),
        }),
        verify: `${waitFor}
wait_for 90 'the Kubernetes API' kubectl get --raw /readyz
echo 'The cluster accepts reads and writes'`,
        deadlineSeconds: { act: 600 },
        estimateSeconds: 15,
      }),
      ...storageRestartSteps(plan, lost.length === 0).map((draft) =>
        step({ ...draft, phase: 'restore-etcd', host: first.name, needs: [stepId('restore-etcd-proof', first)] }),
      ),
      ...(begins
        ? [
            step({
              ...markFirstControlPlane(plan, begins),
              phase: 'restore-etcd',
              needs: [stepId('restore-etcd-proof', first)],
            }),
          ]
        : []),
    ],
    ...(begins && { begins: begins.name }),
    watch: null,
  });
}
