import { internalAddressOf, type Plan } from '@/lib/plan/schema';
import { scriptFile } from '@/lib/text/script-file';
import { withSnapshot } from '../../kubernetes/etcd-snapshot';
import { type Runbook, runbookSchema, type Step } from '../../runbook';
import { stepId, waitFor } from '../../step';
import { clusterSecrets, clusterStep } from '../cluster-step';
import { namespace, release } from '../names';
import type { RainbondTarget } from '../target';
import { removeHostFiles, removeRegistryHostsEntries } from './uninstall-hosts';

/** Input for uninstalling Rainbond. */
export type UninstallTarget = Pick<RainbondTarget, 'runner'> & {
  plan: Plan;
  /** Hosts from whose `/etc/hosts` the built-in registry's name is removed. */
  hostNames: string[];
  /** Hosts from which `/opt/rainbond` is also removed. May be empty. */
  hostFiles: string[];
};
const found = scriptFile('lib/runbook/rainbond/uninstall/find-objects.sh');
const phases = ['uninstall-look', 'uninstall', 'verify'];

/**
 * Uninstalls Rainbond: first the operator, because objects whose finalizers have no controller would hang; then claims,
 * while their provisioner still runs; then the rest. Application namespaces, external data, images and Kubernetes are
 * preserved.
 */
export function compileUninstall(target: UninstallTarget): Runbook {
  const { plan, runner, hostNames, hostFiles } = target;
  const cluster = [
    look(target),
    stopOperator(target),
    uninstallRelease(target),
    deleteNamespace(target),
    unmark(target),
  ];
  const gone = stepId('uninstall-namespace', { name: runner.host });
  const hosts = [
    ...hostNames.map((host) => removeRegistryHostsEntries(host, gone)),
    ...hostFiles.map((host) => removeHostFiles(host, gone)),
  ];
  const runbook = runbookSchema.parse({
    formatVersion: 1,
    kind: 'uninstall-rainbond',
    plan: plan.name,
    hosts: plan.hosts
      .filter(({ name }) => name === runner.host || hostNames.includes(name) || hostFiles.includes(name))
      .map(({ name, address, roles }) => ({ name, address, roles })),
    phases: phases.map((id) => ({ id })),
    secrets: clusterSecrets(plan, runner),
    steps: [...cluster, ...hosts, verifyGone(target, hosts)],
    watch: null,
  });
  return withSnapshot(runbook, plan, runner.host);
}

const after = ({ runner }: UninstallTarget, action: string): string[] => [stepId(action, { name: runner.host })];

/** Logs the existing resources before anything is deleted. */
function look(target: UninstallTarget): Step {
  return clusterStep(target, {
    action: 'uninstall-look',
    phase: 'uninstall-look',
    needs: [],
    observe: `${found}
all=$(found_all) || exit 3
[ -z "$all" ] || exit 1`,
    act: `${found}
echo 'To be deleted:'
found_all | sed 's/^/  /'
echo 'PersistentVolumeClaims in ${namespace} (their data is deleted unless the volume is retained):'
kubectl -n ${namespace} get persistentvolumeclaims -o 'go-template={{range .items}}  {{.metadata.name}} {{.spec.resources.requests.storage}} {{.spec.storageClassName}} {{.spec.volumeName}}{{"\\n"}}{{end}}'
echo 'Pods:'
kubectl -n ${namespace} get pods -o name | sed 's/^/  /'`,
    verify: `${waitFor}
wait_for 60 'the API server' kubectl get --raw /readyz
echo 'The log above lists everything that will be deleted'`,
    // The step is read-only, and the API responds slowly just after a host failure.
    deadlineSeconds: { act: 300 },
    estimateSeconds: 2,
  });
}

/** Observe and verify scripts that succeed if `asked` prints nothing. @param said the success message */
const nothingLeft = (functions: string, asked: string, said: string) => ({
  observe: `${functions}
left=$(${asked}) || exit 3
[ -z "$left" ] || exit 1`,
  verify: `${functions}
left=$(${asked}) || exit 1
[ -z "$left" ] || { echo "not removed: $left" >&2; exit 1; }
echo '${said}'`,
});

function stopOperator(target: UninstallTarget): Step {
  const pods = `operator_pods() { kubectl -n ${namespace} get pods -o name | { grep '^pod/rainbond-operator' || true; }; }`;
  return clusterStep(target, {
    action: 'uninstall-operator',
    phase: 'uninstall',
    needs: after(target, 'uninstall-look'),
    observe: `${pods}
${found}
left=$(found_webhooks) || exit 3
pods=$(operator_pods) || exit 3
[ -z "$left$pods" ] || exit 1`,
    act: `${pods}
${found}
${waitFor}
for deployment in $(kubectl -n ${namespace} get deployments -o name | { grep '/rainbond-operator' || true; }); do
  kubectl -n ${namespace} scale "$deployment" --replicas=0
done
stopped() { local left; left=$(operator_pods) || return 1; [ -z "$left" ] || { echo "$left"; return 1; }; }
wait_for 90 'the operator to stop' stopped
found_webhooks | xargs -r kubectl delete --ignore-not-found`,
    verify: `${pods}
${found}
left=$(found_webhooks && operator_pods) || exit 1
[ -z "$left" ] || { echo "not removed: $left" >&2; exit 1; }
echo 'The operator is stopped, and its webhooks are removed'`,
    deadlineSeconds: { act: 180 },
    estimateSeconds: 10,
  });
}

function uninstallRelease(target: UninstallTarget): Step {
  const records = `records() { kubectl -n ${namespace} get secrets -l owner=helm,name=${release} -o name; }`;
  return clusterStep(target, {
    action: 'uninstall-release',
    phase: 'uninstall',
    needs: after(target, 'uninstall-operator'),
    ...nothingLeft(`${records}\n${found}`, 'records && found_cluster_wide', 'The Helm release is removed'),
    act: `${records}
${scriptFile('lib/runbook/rainbond/uninstall/uninstall-release.act.sh')}`,
    deadlineSeconds: { act: 900 },
    estimateSeconds: 60,
  });
}

function deleteNamespace(target: UninstallTarget): Step {
  return clusterStep(target, {
    action: 'uninstall-namespace',
    phase: 'uninstall',
    needs: after(target, 'uninstall-release'),
    ...nothingLeft(found, 'found_namespace && found_crds', 'The namespace and custom resource definitions are deleted'),
    act: scriptFile('lib/runbook/rainbond/uninstall/uninstall-namespace.act.sh'),
    deadlineSeconds: { act: 400 },
    estimateSeconds: 30,
  });
}

/** Keeps Slipway's own labels, which reflect the plan's roles regardless of Rainbond. */
function unmark(target: UninstallTarget): Step {
  return clusterStep(target, {
    action: 'uninstall-marks',
    phase: 'uninstall',
    needs: after(target, 'uninstall-namespace'),
    ...nothingLeft(
      found,
      'found_marks && found_dns',
      'The Rainbond node labels, annotations and CoreDNS records are removed',
    ),
    act: scriptFile('lib/runbook/rainbond/uninstall/uninstall-marks.act.sh'),
    deadlineSeconds: { act: 240 },
    estimateSeconds: 10,
  });
}

/** Names and addresses of the hosts whose /etc/hosts this run changes. */
const knownNodes = ({ plan, hostNames }: UninstallTarget): string[] =>
  plan.hosts
    .filter(({ name }) => hostNames.includes(name))
    .flatMap((host) => [host.name, host.address, internalAddressOf(host)]);

function verifyGone(target: UninstallTarget, hosts: Step[]): Step {
  return clusterStep(target, {
    action: 'uninstall-verify',
    phase: 'verify',
    needs: [...after(target, 'uninstall-marks'), ...hosts.map(({ id }) => id)],
    observe: 'exit 1',
    act: "echo 'Checking for remaining Rainbond resources'",
    verify: scriptFile('lib/runbook/rainbond/uninstall/uninstall.verify.sh', {
      known_nodes: knownNodes(target).join(' '),
    }),
    deadlineSeconds: { act: 120 },
    estimateSeconds: 3,
  });
}
