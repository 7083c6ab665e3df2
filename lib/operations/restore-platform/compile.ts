import { serversOf } from '@/lib/modules/of-plan';
import { storageClassOf } from '@/lib/plan/kubernetes/storage-class';
import { hostsWithRole, type Plan } from '@/lib/plan/schema';
import type { Manifest } from '@/lib/recovery/manifest';
import { awaitedLabel, rainbondNamespace } from '@/lib/runbook/backup-scope';
import { type Runbook, runbookSchema, type Step } from '@/lib/runbook/runbook';
import { type StepDraft, step, waitFor } from '@/lib/runbook/step';
import { type ObjectStage, type SavedVolume, snapshotParts } from '@/lib/runbook/transfer';
import { type ScriptParameters, scriptFile } from '@/lib/text/script-file';
import { dumpedDatabase, rbdDbFunctions } from '../back-up-platform/compile';
import {
  buildFolder,
  buildFolderPart,
  claimExists,
  claimIsBound,
  fewAtOnce,
  fileFunctions,
  objectsPart,
  onMounted,
  volumePart,
  volumeStep,
} from '../volumes/steps';
import { firstRestoreAction } from './progress';

const script = (name: string, parameters: ScriptParameters = {}) =>
  scriptFile(`lib/operations/restore-platform/${name}.sh`, parameters);
const mysqlScript = (name: string, parameters: ScriptParameters = {}) =>
  scriptFile(`lib/operations/restore-mysql/${name}.sh`, parameters);
const idsOf = (steps: Step[]) => steps.map(({ id }) => id);

type Restore = { plan: Plan; backup: Manifest; host: string };
type Draft = Omit<StepDraft, 'host' | 'observe' | 'needs' | 'phase'>;

/** What loads a part of the backup. */
export function loadOf({ parts }: Manifest, part: string) {
  const saved = parts[part];
  if (!saved) throw new Error(`the backup's manifest has no part ${part}`);
  return { kind: 'load' as const, part, snapshot: saved.snapshot };
}

/** At 50 MB/s. */
const secondsFor = ({ parts }: Manifest, part: string) => 5 + Math.round((parts[part]?.bytes ?? 0) / 50e6);

/**
 * The plan's install, followed by the backup: Rainbond stops, gets its databases and volumes, and starts
 * again. Applications are created last, when their volumes and images are there. The cluster gets new keys and a new etcd, because the old
 * ones would bring back the old nodes and volumes.
 */
export function compilePlatformRestore(plan: Plan, install: Runbook, backup: Manifest): Runbook {
  const host = install.steps.find(({ action }) => action === 'verify-nodes')?.host ?? '';
  const restore = { plan, backup, host };
  // On the empty platform it would only delay the applications, and prove nothing about the restored one.
  const test = install.steps.find(({ action }) => action === 'rainbond-test-application');
  const steps = withRegistryLogin(restore, test ? without(test, install.steps) : install.steps);
  let needs = idsOf(steps);
  const together = (added: Step[]) => {
    steps.push(...added.map((each) => ({ ...each, needs: [...needs, ...each.needs] })));
    if (added.length > 0) needs = idsOf(added);
  };
  const stepOf = (phase: string, draft: Draft) => step({ ...draft, host, phase, needs: [], observe: 'exit 1' });
  const then = (phase: string, draft: Draft) => together([stepOf(phase, draft)]);
  const repeated = (each: Step) => ({
    ...each,
    id: `${each.action}/restored`,
    phase: 'restore-applications',
    needs: [],
  });
  const own = backup.volumes.filter(({ namespace }) => namespace === rainbondNamespace);
  const rainbond = plan.rainbond.kind !== 'none' && script('stop', { claims: own.map(({ claim }) => claim).join(' ') });

  then('restore-data', { ...objects(restore, 'namespaces', 'replace'), action: firstRestoreAction });
  // Before the claims are created: rbd-worker deletes those of components that its database doesn't have.
  if (rainbond)
    then('restore-data', {
      action: 'restore-stop-rainbond',
      act: `${rainbond}\nstop_rainbond`,
      verify: `${rainbond}\nrainbond_stopped`,
      deadlineSeconds: { act: 1800 },
      estimateSeconds: 40,
    });
  then('restore-data', objects(restore, 'definitions', 'keep'));
  together([...databaseSteps(restore), ...fewAtOnce([...volumeSteps(restore), ...buildFolderSteps(restore)])]);
  if (rainbond)
    then('restore-applications', {
      action: 'restore-start-rainbond',
      act: `${rainbond}\nstart_rainbond`,
      verify: mysqlScript('started'),
      deadlineSeconds: { act: 3600 },
      estimateSeconds: 60,
    });
  then('restore-applications', objects(restore, 'applications', 'replace'));
  then('restore-applications', objects(restore, 'extensions', 'keep'));
  // The restored database has the old cluster's address and certificates.
  for (const action of ['rainbond-register-region', 'rainbond-ready'])
    together(install.steps.filter((each) => each.action === action).map(repeated));
  const applications = script('applications', { label: awaitedLabel });
  const awaited = stepOf('restore-applications', {
    action: 'restore-await-applications',
    act: `${applications}
${waitFor}
wait_for 900 'the applications' all_running
awaited
kubectl label deployments,statefulsets,daemonsets --all-namespaces -l ${awaitedLabel} ${awaitedLabel}-`,
    verify: `${applications}\nleft=$(awaited -o name) || exit 1\n[ -z "$left" ]`,
    deadlineSeconds: { act: 960 },
    estimateSeconds: 30,
  });
  together([awaited, ...(test ? [repeated(test)] : [])]);
  return runbookSchema.parse({
    ...install,
    kind: 'restore-platform',
    phases: [...install.phases, { id: 'restore-data' }, { id: 'restore-applications' }],
    steps,
  });
}

const without = (removed: Step, steps: Step[]): Step[] =>
  steps
    .filter((each) => each !== removed)
    .map((each) => ({
      ...each,
      needs: [...new Set(each.needs.flatMap((id) => (id === removed.id ? removed.needs : id)))],
    }));

function objects({ plan, backup }: Restore, stage: ObjectStage, existing: 'replace' | 'keep'): Draft {
  const now = storageClassOf(plan)?.name ?? 'local-path';
  const classes = backup.storageClass ? { [backup.storageClass]: now } : {};
  return {
    action: `restore-${stage}`,
    act: `${waitFor}\nwait_for 120 'the Kubernetes API' kubectl get --raw /readyz`,
    transfer: { ...loadOf(backup, objectsPart), objects: { stage, classes }, script: script('objects', { existing }) },
    verify: 'kubectl get --raw /readyz',
    estimateSeconds: 5,
  };
}

/** Rainbond's operator reads the registry's password only once, so it has to be there before the chart. */
function withRegistryLogin(restore: Restore, steps: Step[]): Step[] {
  return steps.flatMap((each) => {
    if (each.action !== 'rainbond-hub-password') return [each];
    const { host, phase, needs } = each;
    const login = step({ ...objects(restore, 'registry-login', 'replace'), host, phase, needs, observe: 'exit 1' });
    return [login, { ...each, needs: [login.id] }];
  });
}

function databaseSteps({ plan, backup, host }: Restore): Step[] {
  const database = dumpedDatabase(plan);
  if (!database) return [];
  const part = snapshotParts.mysql;
  const mysql = scriptFile('lib/modules/database/mysql.sh');
  const { script: load, ...scripts } =
    database === 'own'
      ? {
          act: `${mysql}\n${waitFor}\nwait_for 120 'a writable MySQL primary' primary`,
          script: script('load-mysql', { statements: mysqlScript('statements') }),
          verify: mysqlScript('compare', {
            members: serversOf(plan, 'database').length,
            kind: plan.database.kind,
            sums: mysqlScript('sums'),
          }),
        }
      : {
          act: 'kubectl -n rbd-system wait --for=condition=Ready pod/rbd-db-0 --timeout=300s',
          script: `${rbdDbFunctions()}\nload_rbd_db`,
          verify: `${rbdDbFunctions()}\ncount_accounts`,
        };
  return [
    step({
      ...{ action: 'restore-databases', host, phase: 'restore-data', needs: [], observe: 'exit 1', ...scripts },
      transfer: { ...loadOf(backup, part), script: load },
      deadlineSeconds: { verify: 3600 },
      estimateSeconds: 15 + secondsFor(backup, part),
    }),
  ];
}

/** Volumes that shared a node share one again, because one pod may mount them all. */
function newNodeOf({ plan, backup }: Restore, { node }: SavedVolume): string {
  if (!node) return '';
  if (plan.hosts.some(({ name }) => name === node)) return node;
  const workers = hostsWithRole(plan, 'worker');
  const old = [...new Set(backup.volumes.flatMap((each) => each.node ?? []))];
  return workers[old.indexOf(node) % workers.length]?.name ?? '';
}

/** A static volume's data are outside the cluster, and may be newer than the backup. */
function volumeSteps(restore: Restore): Step[] {
  const { backup, host } = restore;
  return backup.volumes
    .filter((volume) => !volume.static)
    .map((volume, index) =>
      volumeStep(volume, index, {
        ...{ action: 'restore-volume-data', host, phase: 'restore-data', needs: [], observe: 'exit 1' },
        act: claimExists(volume),
        transfer: {
          ...loadOf(backup, volumePart(volume)),
          ...onMounted('replace_folder "$volume0"', volume, { node: newNodeOf(restore, volume) }),
        },
        verify: claimIsBound(volume),
        estimateSeconds: 10 + secondsFor(backup, volumePart(volume)),
      }),
    );
}

/** A build host gets its namesake's folder, or else another one's. What the install has put there stays. */
function buildFolderSteps({ plan, backup }: Restore): Step[] {
  const saved = Object.keys(backup.parts).filter((part) => part.startsWith('grdata_'));
  return hostsWithRole(plan, 'build').flatMap(({ name: host }, index) => {
    const part = saved.find((each) => each === buildFolderPart(host)) ?? saved[index % saved.length];
    if (!part) return [];
    return step({
      ...{ action: 'restore-build-folder', host, phase: 'restore-data', needs: [], observe: 'exit 1' },
      act: `mkdir -p ${buildFolder}`,
      transfer: { ...loadOf(backup, part), script: `${fileFunctions()}\nunpack_folder ${buildFolder}` },
      verify: `ls -d ${buildFolder}`,
      estimateSeconds: secondsFor(backup, part),
    });
  });
}
