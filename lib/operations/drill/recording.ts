import { hasManagedMysql } from '@/lib/modules/database/in-cluster';
import { networkOf } from '@/lib/modules/of-plan';
import { storageClassOf } from '@/lib/plan/kubernetes/storage-class';
import type { Layout, Target } from '@/lib/runbook/context';
import { probeImage } from '@/lib/runbook/probe-image';
import { consoleUrlAt } from '@/lib/runbook/rainbond/console/console-setup';
import { builtInRegistry } from '@/lib/runbook/rainbond/images/registry';
import { testApplicationNamespace } from '@/lib/runbook/rainbond/names';
import { entryAddressOf } from '@/lib/runbook/rainbond/target';
import { testManifests, testResponseBody } from '@/lib/runbook/rainbond/verify/test-application';
import { healthCheck } from '@/lib/runbook/rolling/health-gate';
import type { StepFile } from '@/lib/runbook/runbook';
import { file, scriptHead } from '@/lib/runbook/step';
import { type ScriptParameters, scriptFile } from '@/lib/text/script-file';
import { maxHealthCheckAgeSeconds } from './fault';
import type { Prediction, ProbeName } from './measurement';

/** Storage may have to rebuild whole volumes. */
export const recoverySeconds = 1800;
const applicationFile = 'application.yaml';

export type Recording = {
  host: Target;
  /** A control plane that runs the probes. */
  observer: Target;
  /** A worker that runs the probe pods. */
  bystander: Target;
  seconds: number;
  predictions: [ProbeName, Prediction][];
  urls: string[];
  /** ID of the output with the predictions for `urls`. */
  urlPredictions: string;
};

/** Defines the bash function `whole`, which checks cluster health. */
export const clusterHealthScript = (layout: Layout): string =>
  `${healthCheck(layout, [])}\n${scriptFile('lib/operations/drill/whole.sh')}`;

function entryOf({ plan, hosts }: Layout): string {
  const nodes = hosts.map(({ address, roles }) => ({ internalIP: address, gateway: roles.includes('gateway') }));
  return entryAddressOf(plan, nodes);
}

function parametersOf(layout: Layout, probe: ProbeName): ScriptParameters {
  const { plan, endpoint } = layout;
  const entry = () => entryOf(layout);
  const storage = storageClassOf(plan);
  switch (probe) {
    case 'api':
      return { api_url: `https://${endpoint.address}:${endpoint.port}` };
    case 'database':
      return { own_mysql: Number(hasManagedMysql(plan)) };
    case 'volume':
      return { storage_class: storage?.name ?? '', access_mode: storage?.shared ? 'ReadWriteMany' : 'ReadWriteOnce' };
    case 'registry':
      return { registry_url: `https://${builtInRegistry}`, registry_at: `${entry()}:443`, registry_ca: 'none' };
    case 'console':
      return { console_url: consoleUrlAt(entry()) };
    case 'application':
      return { entry: entry(), application_manifests: applicationFile, application_answer: testResponseBody };
  }
}

/** Places one replica on each of these nodes. */
function placement(nodes: Target[]): string {
  const terms = nodes.map(({ name }) => ({ matchFields: [{ key: 'metadata.name', operator: 'In', values: [name] }] }));
  const apart = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'slipway-proof' } } };
  const affinity = {
    nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: terms } },
    podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [apart] },
  };
  return `      affinity: ${JSON.stringify(affinity)}\n      tolerations: [{operator: Exists, effect: NoSchedule}]\n`;
}

/** The files of the service that records one host's drill. */
export function recordingFiles(layout: Layout, recording: Recording): StepFile[] {
  const { host, observer, bystander, seconds, predictions, urls, urlPredictions } = recording;
  const { rainbond } = layout.plan;
  const own = (name: string, parameters: ScriptParameters) => scriptFile(`lib/operations/drill/${name}.sh`, parameters);
  const faultWait = maxHealthCheckAgeSeconds + 60;
  const script = [
    `#!/bin/bash\n${scriptHead}${clusterHealthScript(layout)}`,
    probeImage,
    own('probes/sampling', {
      namespace: testApplicationNamespace,
      bystander: bystander.name,
      pod_seconds: faultWait + seconds + recoverySeconds + 1200,
    }),
    own('probes/host', { host_address: host.address, host_port: layout.etcdHosts.includes(host) ? 2379 : 10250 }),
    ...predictions.map(([probe]) => own(`probes/${probe}`, parametersOf(layout, probe))),
    ...(urls.length > 0 ? [own('probes/urls', { url_entry: entryOf(layout), url_list: urls.join(' ') })] : []),
    own('evaluate', {
      host: host.name,
      observer: observer.name,
      planned: seconds,
      predictions: predictions.map((each) => each.join('=')).join(' '),
    }),
    own('record', {
      probes: [...predictions.map(([probe]) => probe), ...urls.map((_, index) => `url${index + 1}`)].join(' '),
      seconds,
      fault_wait: faultWait,
      recovery_wait: recoverySeconds,
      network_namespace: networkOf(layout.plan)?.namespace ?? 'kube-system',
    }),
  ];
  const nodes = host.worker || layout.workers.includes(host) ? [host, bystander] : [bystander];
  const inFolder = (name: string, content: string) => file(`/run/slipway/drill-start-probes/${name}`, '0600', content);
  return [
    inFolder('record.sh', `${script.join('\n')}\n`),
    ...(urls.length > 0 ? [inFolder('urls', `@{output:${urlPredictions}}\n`)] : []),
    ...(rainbond.kind === 'none'
      ? []
      : [inFolder(applicationFile, testManifests({ rainbond }, nodes.length, placement(nodes)))]),
  ];
}
