import { serversOf } from '@/lib/modules/of-plan';
import { hostsWithRole, type Plan } from '@/lib/plan/schema';
import type { Manifest } from '@/lib/recovery/manifest';
import { rainbondNamespace, restoreAwaitedLabel } from '@/lib/runbook/backup-scope';
import { type Runbook, runbookSchema, type Step } from '@/lib/runbook/runbook';
import { type StepDraft, step, waitFor } from '@/lib/runbook/step';
import { type ObjectStage, snapshotParts } from '@/lib/runbook/transfer';
import { quote } from '@/lib/text/quote';
import { type ScriptParameters, scriptFile } from '@/lib/text/script-file';
import { dumpedDatabase, rbdDbFunctions } from '../back-up-platform/compile';
import { clearPending, pendingFunctions, withPendingLabel } from '../volumes/pending';
import { earlierBackups } from '../volumes/saved-copy';
import { loadFolder, savedFolder } from '../volumes/saved-folder';
import {
  buildFolder,
  buildFolderPart,
  claimExists,
  claimIsBound,
  fileFunctions,
  mountedVolumeScripts,
  nameOf,
  objectsPart,
  throttleSteps,
  unlessStalled,
  volumePart,
  volumeStep,
} from '../volumes/steps';
import { type RestoredClaim, replacedClasses, restoredClaims, restoredStorage, type Source } from './claims';
import { operatorManagedWorkloads } from './operators';
import { firstRestoreAction } from './progress';

const script = (name: string, parameters: ScriptParameters = {}) =>
  scriptFile(`lib/operations/restore-platform/${name}.sh`, parameters);
const mysqlScript = (name: string, parameters: ScriptParameters = {}) =>
  scriptFile(`lib/operations/restore-mysql/${name}.sh`, parameters);
const idsOf = (steps: Step[]) => steps.map(({ id }) => id);

type Restore = Source & { plan: Plan; host: string; claims: RestoredClaim[] };
type Draft = Omit<StepDraft, 'host' | 'observe' | 'needs' | 'phase'>;

/** The transfer that loads one part of the backup. */
function loadOf({ parts }: Manifest, part: string) {
  const saved = parts[part];
  if (!saved) throw new Error(`the backup's manifest has no part ${part}`);
  return { kind: 'load' as const, part, snapshot: saved.snapshot };
}

/** Estimates a transfer's duration at 50 MB/s. */
const secondsFor = (bytes = 0) => 5 + Math.round(bytes / 50e6);

/**
 * Installs the plan, then stops Rainbond, restores its databases and volumes, and restarts it. Applications are created
 * last, once their volumes and images exist. The cluster gets new keys and a new etcd, because restoring the old state
 * would bring back the old nodes and volumes.
 */
export function compilePlatformRestore(plan: Plan, install: Runbook, source: Source): Runbook {
  const host = install.steps.find(({ action }) => action === 'verify-nodes')?.host ?? '';
  const restore = { ...source, plan, host, claims: restoredClaims(plan, source) };
  // Defer the test application: on the empty platform it would only delay the restore and prove nothing about it.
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
  const own = restore.claims.filter(({ namespace, copy }) => copy && namespace === rainbondNamespace);
  const rainbond = plan.rainbond.kind !== 'none' && script('stop', { claims: own.map(({ claim }) => claim).join(' ') });

  then('restore-data', { ...objects(restore, 'namespaces', 'replace'), action: firstRestoreAction });
  // This must precede claim creation: rbd-worker deletes claims of components that aren't in its database.
  if (rainbond)
    then('restore-data', {
      action: 'restore-stop-rainbond',
      act: `${rainbond}\nstop_rainbond`,
      verify: `${rainbond}\nrainbond_stopped`,
      deadlineSeconds: { act: 1800 },
      estimateSeconds: 40,
    });
  then('restore-data', objects(restore, 'definitions', 'keep'));
  together([...databaseSteps(restore), ...throttleSteps([...volumeSteps(restore), ...buildFolderSteps(restore)])]);
  const pending = `${pendingFunctions()}\n${script('block-pending')}`;
  const unloaded = plannedUnloaded(restore);
  const warnings = Object.entries(unloaded).map(
    ([why, names]) => `echo ${quote(`Warning: not loaded (${why}): ${names}`)}`,
  );
  const block = stepOf('restore-data', {
    action: 'restore-block-pending',
    act: [pending, ...warnings, 'block_pending'].join('\n'),
    verify: `${pending}\nwait_for 90 'the admission policy' pending_is_blocked`,
    deadlineSeconds: { verify: 600 },
    estimateSeconds: 3,
  });
  together([{ ...block, title: { ...block.title, values: { ...block.title.values, ...unloaded } } }]);
  if (rainbond)
    then('restore-applications', {
      action: 'restore-start-rainbond',
      act: `${rainbond}\nstart_rainbond`,
      verify: mysqlScript('started'),
      deadlineSeconds: { act: 3600 },
      estimateSeconds: 60,
    });
  // kubectl continues after a rejected object, so skipping this step loses only the rejected objects.
  then('restore-applications', { ...objects(restore, 'applications', 'replace'), skippable: true });
  then('restore-applications', { ...objects(restore, 'extensions', 'keep'), skippable: true });
  // The restored database has the old cluster's address and certificates, and older backups have uploaded packages in
  // the build hosts' folders.
  for (const action of ['rainbond-register-region', 'rainbond-packages', 'rainbond-ready'])
    together(install.steps.filter((each) => each.action === action).map(repeated));
  const applications = script('applications', { label: restoreAwaitedLabel });
  const awaited = stepOf('restore-applications', {
    action: 'restore-await-applications',
    skippable: true,
    act: `${pendingFunctions()}
${applications}
${script('operators', { operated: operatorManagedWorkloads(source.objects, restore.claims).join('\n') })}
ignore_blocked
wait_for 900 'the applications' all_running
wait_for 900 'the workloads of operators' operated_running
awaited
kubectl label deployments,statefulsets,daemonsets --all-namespaces -l ${restoreAwaitedLabel} ${restoreAwaitedLabel}-`,
    verify: `${applications}\nleft=$(awaited -o name) || exit 1\n[ -z "$left" ]`,
    deadlineSeconds: { act: 2100 },
    estimateSeconds: 30,
  });
  together([awaited, ...(test ? [{ ...repeated(test), skippable: true as const }] : [])]);
  return runbookSchema.parse({
    ...install,
    kind: 'restore-platform',
    phases: [...install.phases, { id: 'restore-data' }, { id: 'restore-applications' }],
    steps,
  });
}

/** The volumes that get no step, by reason and with spaces between, for `unloadedVolumes`. */
function plannedUnloaded({ claims, backup }: Restore): Record<string, string> {
  const lacking = backup.missing.filter(({ what, name }) => what === 'volume' && name !== '*').map(({ name }) => name);
  const data = new Map(claims.map((claim) => [nameOf(claim), claim.data]));
  const names = new Set([...data.keys(), ...backup.volumes.map(nameOf), ...lacking]);
  const byReason = Map.groupBy(names, (name) => {
    const found = data.get(name);
    // A claim that was created or bound during the backup has data that its saved object doesn't show.
    return lacking.includes(name) && (!found || found === 'none') ? 'missing' : (found ?? 'deleted');
  });
  return Object.fromEntries(
    [...byReason].filter(([why]) => why !== 'load' && why !== 'none').map(([why, list]) => [why, list.join(' ')]),
  );
}

const without = (removed: Step, steps: Step[]): Step[] =>
  steps
    .filter((each) => each !== removed)
    .map((each) => ({
      ...each,
      needs: [...new Set(each.needs.flatMap((id) => (id === removed.id ? removed.needs : id)))],
    }));

function objects(restore: Restore, stage: ObjectStage, existing: 'replace' | 'keep'): Draft {
  const { plan, backup, claims } = restore;
  const classes = replacedClasses(plan, restore);
  const storage = stage === 'definitions' && { storage: restoredStorage(restore, claims) };
  return {
    action: `restore-${stage}`,
    act: `${waitFor}\nwait_for 120 'the Kubernetes API' kubectl get --raw /readyz`,
    transfer: {
      ...loadOf(backup, objectsPart),
      objects: { stage, classes, ...storage, ...(restore.rehearsal && { rehearsal: true as const }) },
      script: script('objects', { existing }),
    },
    verify: 'kubectl get --raw /readyz',
    estimateSeconds: 5,
  };
}

/** Restores the registry password before the chart is installed, because Rainbond's operator reads it only once. */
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
          act: `${rbdDbFunctions()}\nawait_rbd_db 300`,
          script: `${rbdDbFunctions()}\nload_rbd_db`,
          verify: `${rbdDbFunctions()}\ncount_accounts`,
        };
  return [
    step({
      ...{ action: 'restore-databases', host, phase: 'restore-data', needs: [], observe: 'exit 1', ...scripts },
      transfer: { ...loadOf(backup, part), script: load },
      deadlineSeconds: { verify: 3600 },
      estimateSeconds: 15 + secondsFor(backup.parts[part]?.bytes),
    }),
  ];
}

function volumeSteps({ claims, host }: Restore): Step[] {
  const loaded = claims.flatMap(({ copy, ...claim }) => (copy ? [{ ...claim, copy }] : []));
  return loaded.flatMap(({ copy, folder, node = '', ...volume }, index) => {
    const keptMarker = `/run/slipway/kept-volume-${index + 1}`;
    const scripts = folder
      ? {
          locate: `echo ${quote(node)}`,
          script: `${fileFunctions()}\n${unlessStalled(script('static-folder', { static_folder: folder, kept_marker: keptMarker }), [quote(folder)])}`,
        }
      : mountedVolumeScripts('load_folder "$volume0"', volume, { node });
    const load = volumeStep(volume, index, {
      ...{ action: 'restore-volume-data', host, phase: 'restore-data', needs: [], observe: 'exit 1', skippable: true },
      // Wait explicitly for a static volume's claim to bind, because no helper pod does.
      act: folder
        ? `kubectl -n ${volume.namespace} wait '--for=jsonpath={.status.phase}=Bound' persistentvolumeclaim/${volume.claim} --timeout=120s`
        : claimExists(volume),
      transfer: loadFolder(copy.backup, volumePart(volume), withPendingLabel(volume, scripts)),
      verify: `${claimIsBound(volume)}\n${clearPending(volume)}`,
      estimateSeconds: 10 + secondsFor(copy.bytes),
    });
    if (!folder) return [load];
    // Only the host knows whether the folder had files. A failure of this step puts the volume into the run's result.
    const check = `[ ! -e ${keptMarker} ] || { echo ${quote(`${folder} already contained files, so the backup was not loaded`)} >&2; exit 1; }`;
    const common = { host: node, phase: 'restore-data', needs: [load.id], observe: 'exit 1', estimateSeconds: 1 };
    return [
      load,
      volumeStep(volume, index, {
        ...common,
        action: 'restore-static-loaded',
        optional: true,
        act: check,
        verify: check,
      }),
    ];
  });
}

/**
 * Restores each build host's folder from the latest copy with the same host name, or else another host's. Files from
 * the install are preserved.
 */
function buildFolderSteps({ plan, backup, catalog }: Restore): Step[] {
  const others = Object.keys(backup.parts).filter((part) => part.startsWith('grdata_'));
  return hostsWithRole(plan, 'build').flatMap(({ name: host }, index) => {
    const missing = backup.missing.some(({ what, name }) => what === 'build-folder' && name === host);
    const own = (missing ? earlierBackups(backup, catalog) : [backup]).find((each) =>
      savedFolder(each, buildFolderPart(host)),
    );
    const part = own ? buildFolderPart(host) : others[index % others.length];
    if (!part) return [];
    return step({
      ...{ action: 'restore-build-folder', host, phase: 'restore-data', needs: [], observe: 'exit 1', skippable: true },
      act: `mkdir -p ${buildFolder}`,
      transfer: loadFolder(own ?? backup, part, { script: `${fileFunctions()}\nload_folder ${buildFolder} merge` }),
      verify: `ls -d ${buildFolder}`,
      estimateSeconds: secondsFor(savedFolder(own ?? backup, part)?.bytes),
    });
  });
}
