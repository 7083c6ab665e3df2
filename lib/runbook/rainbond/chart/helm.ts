import { rainbondOf } from '@/lib/modules/of-plan';
import { installVersionOf } from '@/lib/plan/images/rainbond-images';
import { operatorReplicas } from '@/lib/plan/rainbond/rainbond-failover';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import { archiveUpload } from '../../artifacts';
import type { Step, Upload } from '../../runbook';
import { waitFor } from '../../step';
import { clusterStep } from '../cluster-step';
import { pullSecretName } from '../images/registry';
import { movedConsoleLabel, namespace, release } from '../names';
import { startOperatorScript, stopOperatorScript } from '../platform/operator';
import type { RainbondTarget } from '../target';
import { chartPath } from './chart';
import { applyCrds } from './crds';
import { helmProgram } from './helm-program';
import { postRenderer } from './post-renderer';
import { prefilledCluster } from './prefilled-cluster';
import { valuesFile, valuesPath } from './values';

/** The chart's path, and a bash expression for its checksum. */
function chartOf({ charts, runner }: RainbondTarget): { word: string; path: string; uploads: Upload[] } {
  if (charts.kind === 'bundle') {
    const { upload } = archiveUpload(charts.chart, runner.zstd);
    return { word: charts.chart.sha256, path: upload.path, uploads: [upload] };
  }
  const path = chartPath(charts.source);
  return { word: `"$(sha256sum < ${path} | cut -c1-64)"`, path, uploads: [] };
}

/**
 * Bash that tracks the installed release and its inputs. The record is a Secret, because the checksum covers passwords.
 */
const stateFunctions = (input: string) => `wanted_input() { echo ${input}; }
${scriptFile('lib/runbook/rainbond/chart/helm-release.sh')}`;

/** Only a plan with an external database can have a moved console. */
function takeOverConsole({ plan, rainbond }: RainbondTarget): string {
  if (!rainbond.console || plan.database.kind !== 'external') return '';
  const parameters = { moved_label: movedConsoleLabel, planned_tag: installVersionOf(rainbond) };
  return `${scriptFile('lib/runbook/rainbond/console-move/take-over.sh', parameters)}
[ -z "$operator_was" ] || take_over_console || { operator_stays; exit 1; }
`;
}

/**
 * Installs the CRDs and the chart. Values are passed in a root-only file on tmpfs, never as arguments. Handles a
 * release left pending by an interrupted Helm, which would block later runs.
 */
export function rainbondHelm(target: RainbondTarget, needs: string[]): Step {
  const chart = chartOf(target);
  const helm = helmProgram(target);
  const render = postRenderer(target);
  const input = `${chart.word}-@{sha256:${valuesPath}}-${render.sha256}`;
  const state = stateFunctions(input);
  const { registry } = target.plan;
  const signsIn = registry.kind === 'external' && registry.credential !== '';
  const labelGateways = rainbondOf(target.plan).apisix
    ? `${scriptFile('lib/runbook/rainbond/gateway/gateway-config.sh')}\nwait_for 60 'the gateway pods' label_gateways\n`
    : '';
  return clusterStep(target, {
    action: 'rainbond-helm',
    phase: 'rainbond',
    needs,
    files: [valuesFile(target)],
    uploads: [...helm.uploads, ...chart.uploads],
    observe: `${state}
installed >/dev/null 2>&1 || exit 1`,
    act: `${state}
${helm.ready}
"$helm" version --short
${applyCrds(chart.path)}
${scriptFile('lib/runbook/rainbond/chart/helm-install.sh', { pull_secret: signsIn ? pullSecretName : '' })}
clear_pending_release
${render.ready}
${waitFor}
${labelGateways}${stopOperatorScript(operatorReplicas(target.plan))}
operator_stops
${takeOverConsole(target)}${prefilledCluster(target, chart.path, render.path)}echo 'Installing the Helm chart'
"$helm" upgrade --install ${release} ${quote(chart.path)} --namespace ${namespace} --values ${valuesPath} --post-renderer ${render.path} --skip-crds --history-max 5 --timeout 15m || {
  operator_stays
  exit 1
}
add_pull_secret
${startOperatorScript}
operator_starts
record_input`,
    verify: `${state}
installed || exit 1
kubectl -n ${namespace} get rainbondclusters.rainbond.io rainbondcluster -o name`,
    deadlineSeconds: { act: 1500 },
    estimateSeconds: 25,
  });
}
