import { readFileSync } from 'node:fs';
import path from 'node:path';
import { databaseSecret } from '@/lib/modules/database/external/traits';
import { storageClassOf } from '@/lib/plan/kubernetes/storage-class';
import { rainbondClaims } from '@/lib/plan/rainbond/rainbond-claims';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import { CompileError } from '../../compile-error';
import { type Runbook, runbookSchema, type SecretSpec, type Step } from '../../runbook';
import { file, recheckWithRetry, step, stepId, waitFor } from '../../step';
import { consoleOf } from '../chart/values-common';
import { clusterSecrets, clusterStep } from '../cluster-step';
import { consoleVariables } from '../console/console-variables';
import { movedConsoleLabel, namespace } from '../names';
import type { RainbondTarget } from '../target';
import { httpRequestScript } from '../verify/entry-proof';
import { claimManifest } from '../volumes/claims';

/** The cluster details needed to migrate the Rainbond console. */
export type ConsoleTarget = Pick<RainbondTarget, 'plan' | 'rainbond' | 'runner' | 'entryAddress'>;

/** An existing Rainbond console that runs in Docker on one of the plan's hosts. */
export type DockerConsole = {
  /** The name of the host that runs the container. */
  host: string;
  /** The container name. Rainbond's documentation uses `rainbond-allinone`. */
  container: string;
  /** Host folder mounted at /app/data. Rainbond's documentation uses `/root/rainbonddata`. */
  dataFolder: string;
  /** Port of the new Rainbond console at the endpoint, while the old one still uses 7070. */
  port: number;
};

export const dockerConsoleDefaults = { container: 'rainbond-allinone', dataFolder: '/root/rainbonddata', port: 7071 };

const component = 'rbd-app-ui';
const movedObjects = `rbdcomponents.rainbond.io,persistentvolumeclaims -l ${movedConsoleLabel}=true`;
const scripts = 'lib/runbook/rainbond/console-move';
const accessOutput = 'migration-kubeconfig';
const imageOutput = 'console-image';

/**
 * The manifest that `grctl migrate` would create. That command would expose the database password in the process list.
 * It has one replica until an install takes it over (console-move/take-over.sh).
 */
function manifest({ plan, rainbond }: ConsoleTarget, { port }: DockerConsole): string {
  const { database } = plan;
  if (database.kind !== 'external') throw new CompileError('console-needs-database', {});
  const env = {
    DB_TYPE: 'mysql',
    MYSQL_HOST: database.host,
    MYSQL_PORT: String(database.port),
    MYSQL_USER: database.user,
    MYSQL_DB: database.consoleDatabase,
  };
  const settings = consoleOf({ plan, rainbond: { ...rainbond, console: true } }, consoleVariables({ plan })).env ?? [];
  const lines = [...Object.entries(env).map(([name, value]) => ({ name, value })), ...settings].map(
    (variable) => `  - ${JSON.stringify(variable)}`,
  );
  return `apiVersion: rainbond.io/v1alpha1
kind: RbdComponent
metadata:
  name: ${component}
  namespace: ${namespace}
  labels: {belongTo: rainbond-operator, creator: Rainbond, name: ${component}, port: ${JSON.stringify(String(port))}, ${movedConsoleLabel}: "true"}
  annotations: {slipway.io/console-move-begin: started}
spec:
  replicas: 1
  priorityComponent: false
  image: "@{output:${imageOutput}}"
  imagePullPolicy: IfNotPresent
  env:
${lines.join('\n')}
  - {name: MYSQL_PASS, value: "@{secret:${databaseSecret}|json}"}
`;
}

/** Creates the 6.x console's claim before the operator does. Its ReadWriteOnce claim would rule out more replicas. */
function sharedClaimScript({ plan, rainbond }: ConsoleTarget): string {
  const storage = storageClassOf(plan);
  const claim = rainbondClaims({ ...plan, rainbond: { ...rainbond, console: true } }).find(
    (each) => each.component === component,
  );
  if (!claim || !storage?.shared || !('sharedVolumes' in rainbond && rainbond.sharedVolumes)) return '';
  // An existing cluster may lack the plan's StorageClass.
  return `class=$(kubectl get storageclass ${quote(storage.name)} --ignore-not-found -o name)
claim=$(kubectl -n ${namespace} get persistentvolumeclaims ${claim.name} --ignore-not-found -o name)
if [ -n "$class" ] && [ -z "$claim" ]; then
  kubectl create -f - <<< ${quote(claimManifest(claim, storage, movedConsoleLabel))}
fi
`;
}

/** Adds missing database settings to RainbondCluster, which the operator passes to the Rainbond console. */
function databasePatch({ plan: { database } }: ConsoleTarget): string {
  if (database.kind !== 'external') return '{}';
  const { host, port, user: username, consoleDatabase: name } = database;
  const text = JSON.stringify({ spec: { uiDatabase: { host, port, username, name, password: '' } } });
  return text.replace('"password":""', `"password":"@{secret:${databaseSecret}|json}"`);
}

function steps(target: ConsoleTarget, old: DockerConsole): Step[] {
  const { host: runner } = target.runner;
  const at = (action: string, host: string) => stepId(action, { name: host });
  const { container } = old;
  const oldConsole = scriptFile(`${scripts}/old.sh`, { container });
  const newConsole = scriptFile(`${scripts}/new.sh`);
  const program = readFileSync(path.resolve(/* turbopackIgnore: true */ `${scripts}/database.py`), 'utf8');
  const manifestPath = '/run/slipway/console-component/component.yaml';
  const patchPath = '/run/slipway/console-component/database.json';
  const responds = `${httpRequestScript}
new_responds() {
  local line
  line=$(http_ask ${target.entryAddress} ${old.port} ${target.entryAddress} /console/config/info | head -n 1 | tr -d '\\r') || true
  case $line in 'HTTP/1.'*' 200'*) echo "the new console at ${target.entryAddress}:${old.port} returned $line" ;; *) echo "the new console at ${target.entryAddress}:${old.port} did not return a successful response ($line)"; return 1 ;; esac
}`;
  return [
    clusterStep(target, {
      action: 'console-access',
      phase: 'migrate',
      needs: [],
      observe: `kubectl -n ${namespace} get rainbondclusters.rainbond.io rainbondcluster -o name >/dev/null 2>&1 || exit 1`,
      act: `echo 'No RainbondCluster found in ${namespace}. Install Rainbond on this cluster before migrating the console' >&2; exit 1`,
      verify: `kubectl -n ${namespace} get rainbondclusters.rainbond.io rainbondcluster -o name`,
      outputs: [{ id: accessOutput, secret: true, read: 'kubectl config view --raw --flatten --minify' }],
      estimateSeconds: 1,
    }),
    withKubeconfig({
      action: 'console-inspect',
      host: old.host,
      needs: [at('console-access', runner)],
      observe: 'exit 1',
      act: scriptFile(`${scripts}/inspect.act.sh`, {
        container,
        data_folder: old.dataFolder,
        series: Number.parseInt(target.rainbond.kind, 10),
      }),
      verify: `${oldConsole}\n${waitFor}\n! old_runs || wait_for 90 'the old console' old_responds`,
      outputs: [
        { id: imageOutput, secret: false, read: `docker container inspect -f '{{.Config.Image}}' ${quote(container)}` },
      ],
      estimateSeconds: 3,
    }),
    clusterStep(target, {
      action: 'console-component',
      phase: 'migrate',
      needs: [at('console-inspect', old.host)],
      files: [file(manifestPath, '0600', manifest(target, old)), file(patchPath, '0600', databasePatch(target))],
      observe: `${newConsole}
${responds}
found=$(of_new 'go-template={{index .metadata.labels "${movedConsoleLabel}"}}') || exit 2
case $found in true) ;; '') exit 1 ;; *) echo 'The cluster already has a Rainbond console that was not created by a migration' >&2; exit 2 ;; esac
new_ready && new_responds || exit 1`,
      act: `${newConsole}
${waitFor}
database=$(kubectl -n ${namespace} get rainbondclusters.rainbond.io rainbondcluster -o 'jsonpath={.spec.uiDatabase.host}')
if [ -z "$database" ]; then
  kubectl -n ${namespace} patch rainbondclusters.rainbond.io rainbondcluster --type merge --patch-file ${patchPath} >/dev/null
fi
${sharedClaimScript(target)}kubectl apply -f ${manifestPath}
echo "The nodes need image $(of_new 'jsonpath={.spec.image}'). If they cannot pull it, copy it with docker save and ctr -n k8s.io images import"
wait_for 900 'the new console' new_ready`,
      verify: `${responds}\n${recheckWithRetry('new_responds')}`,
      deadlineSeconds: { act: 960 },
      estimateSeconds: 90,
    }),
    withKubeconfig({
      action: 'console-switch',
      host: old.host,
      needs: [at('console-component', runner)],
      observe: 'exit 1',
      act: `${waitFor}
${responds}
${scriptFile(`${scripts}/switch.act.sh`, { container, database_program: program })}`,
      verify: `${oldConsole}
${responds}
! old_runs || fail 'The old console is still running'
${recheckWithRetry('new_responds')}
echo "Container $container is stopped. The container and its data are kept for rollback"`,
      deadlineSeconds: { act: 3600 },
      estimateSeconds: 30,
    }),
  ];
}

/** A step on the Docker host whose `act` can use kubectl. */
function withKubeconfig(draft: Omit<Parameters<typeof step>[0], 'phase'>): Step {
  const kubeconfig = `/run/slipway/${draft.action}/kubeconfig`;
  return step({
    ...draft,
    phase: 'migrate',
    files: [file(kubeconfig, '0600', `@{output:${accessOutput}}\n`)],
    act: `command -v kubectl >/dev/null || { echo 'kubectl not found on this host. Copy kubectl from the cluster to /usr/local/bin, then retry' >&2; exit 1; }
export KUBECONFIG=${kubeconfig}
${draft.act}`,
  });
}

/**
 * Rollback: starts the old Rainbond console and removes the one that the migration created. Neither database changes.
 */
function stepsBack(target: ConsoleTarget, old: DockerConsole): Step[] {
  const oldConsole = scriptFile(`${scripts}/old.sh`, { container: old.container });
  return [
    step({
      action: 'console-start-old',
      host: old.host,
      phase: 'return',
      needs: [],
      observe: `${oldConsole}\n[ ! -e "$move_folder/restart-policy" ] && ! was_moved && old_runs && old_responds || exit 1`,
      act: `${oldConsole}\nstart_old`,
      verify: `${oldConsole}\n${waitFor}\nwait_for 300 'the old console' old_responds`,
      deadlineSeconds: { verify: 330 },
      estimateSeconds: 60,
    }),
    clusterStep(target, {
      action: 'console-remove-new',
      phase: 'return',
      needs: [stepId('console-start-old', { name: old.host })],
      observe: `left=$(kubectl -n ${namespace} get ${movedObjects} -o name) || exit 2
[ -z "$left" ] || exit 1`,
      act: `kubectl -n ${namespace} delete ${movedObjects} --timeout=120s`,
      verify: `left=$(kubectl -n ${namespace} get ${movedObjects} -o name) || exit 1
[ -z "$left" ] || { echo 'The console created by the migration still exists' >&2; exit 1; }`,
      estimateSeconds: 10,
    }),
  ];
}

function secretsOf({ plan, runner }: ConsoleTarget, needsDatabase: boolean): SecretSpec[] {
  const { database } = plan;
  const own: SecretSpec[] =
    needsDatabase && database.kind === 'external'
      ? [{ id: databaseSecret, scope: 'credential', credential: database.credential, part: 'password' }]
      : [];
  return [...own, ...clusterSecrets(plan, runner)];
}

function runbookOf(
  target: ConsoleTarget,
  old: DockerConsole,
  phase: string,
  list: Step[],
  needsDatabase: boolean,
): Runbook {
  const { plan } = target;
  if (!plan.hosts.some(({ name }) => name === old.host)) throw new CompileError('facts-missing', { host: old.host });
  const used = new Set([old.host, target.runner.host]);
  // The run page uses these to show the Rainbond console's address and offer the reverse operation.
  const { container, dataFolder, port } = old;
  const said = { container, dataFolder, port: String(port), address: target.entryAddress };
  return runbookSchema.parse({
    formatVersion: 1,
    kind: 'migrate-console',
    plan: plan.name,
    hosts: plan.hosts
      .filter(({ name }) => used.has(name))
      .map(({ name, address, roles }) => ({ name, address, roles })),
    phases: [{ id: phase }],
    secrets: secretsOf(target, needsDatabase),
    steps: list.map((each) => ({ ...each, title: { ...each.title, values: { ...each.title.values, ...said } } })),
    watch: null,
  });
}

/**
 * Migrates the Rainbond console from Docker into the cluster: creates the component, copies the data, and stops the
 * old container without deleting anything.
 * @throws CompileError without an external database, since data on one pod's disk would be no improvement
 */
export function compileConsoleMigration(target: ConsoleTarget, old: DockerConsole): Runbook {
  return runbookOf(target, old, 'migrate', steps(target, old), true);
}

/** Rolls back to the Rainbond console in Docker. */
export function compileConsoleRollback(target: ConsoleTarget, old: DockerConsole): Runbook {
  return runbookOf(target, old, 'return', stepsBack(target, old), false);
}
