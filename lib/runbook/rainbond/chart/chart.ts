import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import { CompileError } from '../../compile-error';
import { hostProxies } from '../../proxies';
import type { Step, StepFile } from '../../runbook';
import { sha256 } from '../../sha256';
import { file, stampPath, step } from '../../step';
import type { ChartRepository, RainbondTarget } from '../target';
import { helmProgram } from './helm-program';

const action = 'rainbond-chart';
/** The chart cache is readable only by root, because charts may come from a password-protected mirror. */
const chartFolder = '/var/lib/slipway/charts';
const tmpfs = `/run/slipway/${action}`;
/** Timeout for one repository request. */
const patienceSeconds = 90;

/** ID of the secret with the chart repository password. */
export const chartSecret = 'chart-repository-password';

/** The path of the downloaded chart on the Helm host. */
export const chartPath = ({ name, version }: ChartRepository): string => `${chartFolder}/${name}-${version}.tgz`;

const hostOf = (url: string): string => url.replace(/^[a-z]+:\/\//, '').split('/')[0] ?? '';

/**
 * Helm's credential files, used because command lines are visible to all users. They are on tmpfs and are deleted when
 * the step ends.
 */
function accessFiles({ protocol, url, user, credential, ca }: ChartRepository): StepFile[] {
  const password = `@{secret:${chartSecret}|json}`;
  const signsIn = credential !== '';
  const files: StepFile[] = ca === '' ? [] : [file(`${tmpfs}/ca.crt`, '0600', `${ca}\n`)];
  if (protocol === 'http') {
    const login = signsIn ? `\n    username: ${JSON.stringify(user)}\n    password: "${password}"` : '';
    const trusted = ca === '' ? '' : `\n    caFile: ${tmpfs}/ca.crt`;
    files.push(
      file(
        `${tmpfs}/repositories.yaml`,
        '0600',
        `apiVersion: v1\nrepositories:\n  - name: slipway\n    url: ${JSON.stringify(url)}${login}${trusted}\n`,
      ),
    );
  } else if (signsIn) {
    const login = { auths: { [hostOf(url)]: { username: user, password: '@secret@' } } };
    files.push(file(`${tmpfs}/registry.json`, '0600', `${JSON.stringify(login).replace('@secret@', password)}\n`));
  }
  return files;
}

/**
 * Bash that checks an archive's chart name and version. The metadata comes first in the archive, so Helm isn't needed.
 */
const isChart = ({ name, version }: ChartRepository) => `chart_is() { # FILE
  local found
  found=$(tar -xzO -f "$1" ${quote(`${name}/Chart.yaml`)} 2>/dev/null | awk '/^(name|version):/ { gsub(/["\\047\\r]/, "", $2); at[$1] = $2 } END { print at["name:"], at["version:"] }') || found=
  [ "$found" = ${quote(`${name} ${version}`)} ] || { echo "$1 is \${found:-not a chart}, expected ${name} ${version}"; return 1; }
}`;

/**
 * Bash that classifies Helm errors by message, since all have the same exit status. `complain KEY WHAT` fails the step,
 * and the run page maps the key to a cause.
 */
const complaints = ({ url }: ChartRepository) =>
  scriptFile('lib/runbook/rainbond/chart/chart-errors.sh', { chart_url: url, chart_host: hostOf(url) });

/** Bash that pulls the chart if the index has the version, and otherwise lists what is available. */
function pullFromIndex({ name, version }: ChartRepository): string {
  const options = `--repository-config ${tmpfs}/repositories.yaml --repository-cache "$work/cache"`;
  // Check for the index file, because only some Helm versions have an option to fail on an update error.
  return `said=$(timeout ${patienceSeconds} "$helm" repo update ${options} 2>&1) || said="$said$(late $?)"
[ -s "$work/cache/slipway-index.yaml" ] || fail "$said"
listed=$("$helm" search repo slipway/ --versions --devel ${options})
have=$(awk '$1 == "slipway/${name}" { print $2 }' <<< "$listed")
newest=$(awk 'NR <= 5' <<< "$have" | paste -sd ' ')
[ -n "$have" ] || complain chart "chart ${name} not found in the index; available charts: $(awk '$1 ~ "^slipway/" && !seen[$1]++ { sub("slipway/", "", $1); print $1 }' <<< "$listed" | awk 'NR <= 5' | paste -sd ' ')"
grep -qxF -- ${quote(version)} <<< "$have" || complain version "${name} ${version} not found in the index; newest versions: $newest"
said=$(timeout ${patienceSeconds} "$helm" pull slipway/${name} --version ${quote(version)} --destination "$work/new" ${options} 2>&1) || fail "$said$(late $?)"`;
}

function pullFromRegistry({ name, version, url, credential, ca }: ChartRepository): string {
  const login = credential === '' ? '' : ` --registry-config ${tmpfs}/registry.json`;
  const trusted = ca === '' ? '' : ` --ca-file ${tmpfs}/ca.crt`;
  return `said=$(timeout ${patienceSeconds} "$helm" pull ${quote(`${url}/${name}`)} --version ${quote(version)} --destination "$work/new"${login}${trusted} 2>&1) || fail "$said$(late $?)"`;
}

/**
 * Pulls the plan's exact chart version from a Helm repository, mirror or registry to the Helm host, where it is cached
 * for later runs. Null if the chart is bundled.
 */
export function rainbondChart(target: RainbondTarget): Step | null {
  const { charts, runner, needs } = target;
  if (charts.kind !== 'repository') return null;
  const { source } = charts;
  if (/^[a-z]+:\/\/[^/]*@/.test(source.url))
    throw new CompileError('value-unusable', { path: 'rainbond.chart.url', found: source.url.replace(/[^/]*@/, '') });
  const helm = helmProgram(target);
  const path = chartPath(source);
  const origin = sha256(`${source.url} ${source.name} ${source.version}`);
  const pull = source.protocol === 'http' ? pullFromIndex(source) : pullFromRegistry(source);
  const pulled = `pulled() {
  local sum
  [ -f ${path} ] || { echo '${path} not found'; return 1; }
  sum=$(sha256sum < ${path} | cut -c1-64)
  [ "$(cat ${stampPath(action)} 2>/dev/null)" = "${origin} $sum" ] || { echo '${path} came from another repository or was modified'; return 1; }
}`;
  return step({
    action,
    host: runner.host,
    phase: 'rainbond',
    needs,
    files: accessFiles(source),
    uploads: helm.uploads,
    observe: `${pulled}
pulled >/dev/null || exit 1`,
    act: `umask 077
${isChart(source)}
${complaints(source)}
${hostProxies}
${helm.ready}
pull_chart() {
${pull}
}
${scriptFile('lib/runbook/rainbond/chart/chart.act.sh', { chart_folder: chartFolder, chart_file: path, chart_origin: origin, chart_stamp: stampPath(action), chart_title: `${source.name} ${source.version} from ${source.url}` })}`,
    verify: `${pulled}
${isChart(source)}
pulled || exit 1
chart_is ${path} || exit 1
echo "${source.name} ${source.version}, sha256 $(sha256sum < ${path} | cut -c1-64)"`,
    deadlineSeconds: { act: 300 },
    estimateSeconds: 5,
  });
}
