import { distributionOf } from '@/lib/modules/of-plan';
import { etcdMembers } from '@/lib/plan/kubernetes/etcd-layout';
import { isKubeadmCluster } from '@/lib/plan/kubernetes/kubeadm-cluster';
import { hostsWithRole, internalAddressOf, type Plan, type PlanHost } from '@/lib/plan/schema';
import { scriptFile } from '@/lib/text/script-file';
import type { Runbook } from '../runbook';
import { type StepDraft, stampPath, step } from '../step';

const action = 'back-up-etcd';

/**
 * Step fields that download an etcd snapshot to Slipway.
 * @param host a control plane
 * @param newest number of scheduled snapshots to retain; null for an unscheduled snapshot
 */
export function etcdSnapshot(plan: Plan, host: PlanHost, newest: number | null) {
  const { manifests } = distributionOf(plan).paths;
  const own = internalAddressOf(host);
  const members = etcdMembers(plan).map(internalAddressOf);
  const addresses = members.toSorted((a, b) => Number(b === own) - Number(a === own)).join(' ');
  const script = (name: string) => scriptFile(`lib/runbook/kubernetes/etcd-snapshot/${name}.sh`, { addresses });
  return {
    act: script('inspect'),
    verify: `${script('member')}
echo "Taking the snapshot from etcd member $(member_to_ask)"`,
    outputs: [
      { id: 'etcd-revision', read: script('revision'), secret: false },
      {
        id: 'kubernetes-version',
        read: `sed -n 's/^ *image: .*kube-apiserver:v\\{0,1\\}\\([^@"]*\\).*/\\1/p' ${manifests}/kube-apiserver.yaml`,
        secret: false,
      },
    ],
    keeps: { read: script('snapshot'), deadlineSeconds: 3600, newest },
    deadlineSeconds: { act: 120 },
    estimateSeconds: 10,
  } satisfies Partial<StepDraft>;
}

/** Phases that don't change etcd data, and so can run during the snapshot. */
const besides = [
  ...['prepare', 'runtime', 'images', 'entry', 'verify'],
  ...['uninstall-look', 'upgrade-rainbond', 'back-up-mysql'],
];

/**
 * Adds an etcd snapshot before the first change to a running cluster. A failed snapshot doesn't stop the run, which may
 * be repairing the cluster.
 * @param runner the host that runs cluster-wide steps
 */
export function withSnapshot(runbook: Runbook, plan: Plan, runner: string): Runbook {
  const controlPlanes = hostsWithRole(plan, 'control-plane');
  const host = controlPlanes.find(({ name }) => name === runner) ?? controlPlanes[0];
  const { steps, phases, hosts } = runbook;
  const precedes = steps.filter(({ phase }) => !besides.includes(phase));
  const [first] = precedes;
  if (!host || !first || !isKubeadmCluster(plan)) return runbook;
  const snapshot = step({
    ...etcdSnapshot(plan, host, null),
    ...{ action, host: host.name, phase: action, needs: [] },
    precedes: precedes.map(({ id }) => id),
    observe: distributionOf(plan).made
      ? `# there is no cluster before the first install, or after kubeadm reset, which leaves the stamp
[ ! -f ${stampPath('kubeadm-init')} ] || [ ! -f ${distributionOf(plan).paths.pki}/ca.crt ] || exit 1`
      : 'exit 1',
  });
  const { name, address, roles } = host;
  return {
    ...runbook,
    hosts: hosts.some((each) => each.name === name) ? hosts : [...hosts, { name, address, roles }],
    phases: phases.flatMap((phase) => (phase.id === first.phase ? [{ id: action }, phase] : [phase])),
    steps: steps.flatMap((each) => (each === first ? [snapshot, each] : [each])),
  };
}
