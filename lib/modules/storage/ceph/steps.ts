import { diskPath } from '@/lib/plan/facts';
import { hostsWithRole, type Plan, type PlanHost } from '@/lib/plan/schema';
import { archiveUpload, findFile } from '@/lib/runbook/artifacts';
import { CompileError } from '@/lib/runbook/compile-error';
import { after } from '@/lib/runbook/milestones';
import { clusterStep } from '@/lib/runbook/rainbond/cluster-step';
import type { Step } from '@/lib/runbook/runbook';
import type { ServiceTarget } from '@/lib/runbook/service-target';
import { sha256 } from '@/lib/runbook/sha256';
import { applyWithRetryScript, file, step, waitFor } from '@/lib/runbook/step';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import type { ModuleSettings, Steps } from '../../module';
import { distributionOf } from '../../of-plan';
import { storageNamespace } from '../names';
import { storageTestNamespace, storageTestStep } from '../proof';
import { assertValidStorageClassName, checksumAnnotation, markOf, storageClassScripts } from '../storage-class-scripts';
import { cephLabel, cephNamespace, ioBlockingHealthChecks } from './daemons';
import { diskAt, isLoop } from './disks';
import { classManifest, clusterManifest, driverManifest, provisioner } from './manifests';
import { manifests } from './release';

type Ceph = ModuleSettings<'storage', 'ceph'>;

const folder = '/var/lib/slipway/storage';
const script = (name: string, parameters: Record<string, string>) =>
  scriptFile(`lib/modules/storage/ceph/${name}.sh`, parameters);
const apply = 'kubectl apply --server-side --force-conflicts';
/** Bash that checks an object's manifest checksum annotation. */
const marked = (object: string, sum: string, otherwise: string) =>
  `[ "$(mark_of -n ${cephNamespace} get ${object})" = ${sum} ] || { echo '${otherwise}'; return 1; }`;

/** Rechecks the disks before passing them to Rook, because preflight results may be days old. */
function disksOf(plan: Plan, { name, disks = [] }: PlanHost): Step {
  const { kubeletKubeconfig, pki } = distributionOf(plan).paths;
  const state = script('disks-fit', { chosen: disks.join(' ') });
  return step({
    action: 'ceph-disks',
    host: name,
    phase: 'storage',
    needs: after('cluster-ready'),
    observe: `${state}
has_own_ceph && disks_fit >/dev/null || exit 1`,
    act: `${state}
disks_fit >&2
if ! has_own_ceph; then
  # OSDs older than this timestamp belong to a previous host with the same name.
  kubectl --kubeconfig ${kubeletKubeconfig} annotate --overwrite node ${quote(name)} "slipway.io/ceph-since=$(date -u +%FT%TZ)" >/dev/null
  install -D -m 0644 ${pki}/ca.crt "$ceph_stamp"
fi`,
    verify: `${state}
has_own_ceph || { echo "$ceph_stamp is missing or belongs to another cluster" >&2; exit 1; }
disks_fit >&2
echo "Disks available for Ceph: $chosen"`,
    estimateSeconds: 1,
  });
}

/** Installs Rook from the upstream manifests, with the plan's CSI driver settings. */
function rook(target: ServiceTarget, storage: Ceph): Step {
  const found = manifests.map(({ path }) => findFile(target.bundle, 'Rook', `^${path.replaceAll('.', '\\.')}$`));
  const uploads = found.map((each) => archiveUpload(each, true).upload);
  const paths = uploads.map(({ path }) => path);
  const loop = hostsWithRole(target.plan, 'ceph').some(({ name, disks = [] }) =>
    disks.some((path) => isLoop(diskAt(target.hosts.find((host) => host.name === name)?.facts, path))),
  );
  const driver = file(`${folder}/ceph-driver.yaml`, '0644', driverManifest(storage));
  const sum = sha256([...found.map((each) => each.sha256), driver.content, loop].join());
  const operator = 'deployment rook-ceph-operator';
  const functions = `${script('rook', { loop: String(loop) })}
${markOf}
as_wanted() {
  ${marked(operator, sum, 'Rook is not installed, or its manifests are outdated')}
  rook_runs
}`;
  return clusterStep(target, {
    action: 'rook',
    phase: 'storage',
    needs: after('cluster-ready', 'network-ready'),
    uploads,
    files: [driver],
    observe: `${functions}
command -v kubectl >/dev/null || exit 1
as_wanted >/dev/null 2>&1 || exit 1`,
    act: `${functions}
${applyWithRetryScript}
apply_long -f ${paths.slice(0, -1).join(' -f ')} >/dev/null
kubectl wait --for condition=established --timeout 60s crd drivers.csi.ceph.io operatorconfigs.csi.ceph.io >/dev/null
as_planned < ${paths.at(-1)} | apply_long -f - -f ${driver.path}
kubectl -n ${cephNamespace} annotate --overwrite ${operator} ${checksumAnnotation}=${sum} >/dev/null`,
    verify: `${functions}
${waitFor}
wait_for 600 Rook as_wanted
echo 'Rook is running'`,
    deadlineSeconds: { act: 300, verify: 630 },
    estimateSeconds: 30,
  });
}

const steps: Steps<'storage', 'ceph'> = (target, storage) => {
  const hosts = hostsWithRole(target.plan, 'ceph');
  assertValidStorageClassName(storage.storageClass);
  // The plan rules already reject such paths. Check again because they are interpolated into scripts.
  const unusable = hosts.flatMap(({ disks = [] }) => disks).find((path) => !diskPath.test(path));
  if (unusable !== undefined) throw new CompileError('value-unusable', { path: 'hosts.disks', found: unusable });

  const cluster = file(`${folder}/ceph.yaml`, '0644', clusterManifest(target.plan, storage));
  const storageClass = file(`${folder}/ceph-class.yaml`, '0644', classManifest(storage));
  const made = storageClassScripts(storage.storageClass, provisioner, storageClass.path);
  const before = [...hosts.map((host) => disksOf(target.plan, host)), rook(target, storage)];
  const sum = sha256(cluster.content);
  const wanted = hosts.map(({ name, disks = [] }) => `${name}=${disks.length}`).join(' ');
  const object = `cephcluster ${cephNamespace}`;
  const state = `${script('ceph', { wanted, stopping: ioBlockingHealthChecks.join('|') })}
${made.state}
as_wanted() {
  class_is || return 1
  ${marked(object, sum, 'Ceph is not installed, or does not match the plan')}
  ceph_runs
}`;
  const ceph = clusterStep(target, {
    action: 'ceph',
    phase: 'storage',
    needs: before.map(({ id }) => id),
    files: [cluster, storageClass],
    observe: `${state}
command -v kubectl >/dev/null || exit 1
as_wanted >/dev/null 2>&1 && [ -z "$(orphans)" ] || exit 1`,
    act: `${state}
${made.refuse}
kubectl label --overwrite nodes ${hosts.map(({ name }) => quote(name)).join(' ')} ${cephLabel}=true >/dev/null
give_up_orphans
${apply} -f ${cluster.path}
rook annotate --overwrite ${object} ${checksumAnnotation}=${sum} >/dev/null
${made.make}`,
    verify: `${state}
${waitFor}
# Poll slowly: startup takes minutes, and each check competes with it for CPU.
slowly() { as_wanted || { sleep 4; return 1; }; }
wait_for 1500 Ceph slowly
echo "Ceph is running: $(ceph health)"`,
    deadlineSeconds: { observe: 90, act: 300, verify: 1560 },
    estimateSeconds: 240,
  });
  return {
    steps: [...before, ceph, storageTestStep(target, storage.storageClass, [ceph.id])],
    namespaces: [cephNamespace, storageNamespace, storageTestNamespace],
  };
};
export default steps;
