import { parse, stringify } from 'yaml';
import { storageEviction } from '@/lib/plan/kubernetes/eviction';
import type { Plan } from '@/lib/plan/schema';
import type { Context, Target } from '@/lib/runbook/context';
import { apiReady, etcdFunctions } from '@/lib/runbook/health';
import { type Document, overrideDocuments } from '@/lib/runbook/overridden-file';
import { rollingPhase } from '@/lib/runbook/rolling/changes';
import type { Step, StepFile } from '@/lib/runbook/runbook';
import { file, recheckWithRetry, step } from '@/lib/runbook/step';
import { type ScriptParameters, scriptFile } from '@/lib/text/script-file';
import { etcdFolder } from './etcd-folder';
import { handover } from './handover';
import { etcdConfig, initConfig, joinConfig, standaloneKubeletConfig } from './kubeadm-config';
import { type SettingsPart, settingsStamp } from './settings-stamp';

/** Input for applying changed kubeadm overrides to a running cluster. `before` is the installed plan. */
type Change = { context: Context; before: Plan };

const script = (name: string, parameters: ScriptParameters = {}) =>
  scriptFile(`lib/modules/distribution/kubeadm/${name}.sh`, parameters);

/** Returns the configuration documents that `kubeadm init` phases need to write this host's files, without secrets. */
function documentsOf(context: Context, host: Target): Document[] {
  if (context.etcdHosts.includes(host)) return overrideDocuments(etcdConfig(context, host, '').content);
  const [init = {}, ...others] = overrideDocuments(initConfig(context, '').file.content);
  const { nodeRegistration, patches } = host === context.first ? init : parse(joinConfig(context, host, '').content);
  const { bootstrapTokens: _tokens, certificateKey: _key, ...rest } = init;
  const localAPIEndpoint = { advertiseAddress: host.address, bindPort: 6443 };
  return [{ ...rest, localAPIEndpoint, nodeRegistration, patches }, ...others];
}

/**
 * scratch.yaml uses a separate certificate folder, because kubeadm never replaces certificates and treats a worker's
 * keyless CA as external.
 */
function configFiles(context: Context, host: Target, folder: string): StepFile[] {
  const documents = documentsOf(context, host);
  const scratch = documents.map((each) => {
    if (each.kind === 'ClusterConfiguration') return { ...each, certificatesDir: `${folder}/pki` };
    if (each.kind !== 'KubeletConfiguration') return each;
    const x509 = { clientCAFile: '/etc/kubernetes/pki/ca.crt' };
    return { ...each, authentication: { x509, ...(each.authentication as object) } };
  });
  // kubeadm reads YAML 1.1, in which a bare `on` is a boolean.
  const text = (all: object[]) =>
    all.map((each) => stringify(each, { compat: 'yaml-1.1', lineWidth: 0 })).join('---\n');
  return [
    file(`${folder}/kubeadm.yaml`, '0600', text(documents)),
    file(`${folder}/scratch.yaml`, '0600', text(scratch)),
  ];
}

/** Commands that print the kubelet configuration in effect. */
const liveKubeletConfig: Partial<Record<SettingsPart, string>> = {
  kubelet: 'cat /var/lib/kubelet/config.yaml',
  'config-maps': "kubectl -n kube-system get configmap kubelet-config -o 'jsonpath={.data.kubelet}'",
};

/** Stamps cover only the user's settings, so they don't show that an earlier release set no eviction thresholds. */
function evictionCheck({ plan, etcdHosts }: Context, host: Target, part: SettingsPart): string {
  const read = liveKubeletConfig[part];
  if (!read || !storageEviction(plan) || etcdHosts.includes(host)) return '';
  return `\n[[ $(${read}) == *evictionHard:* ]] || exit 1`;
}

function settingsStep(
  { context, before }: Change,
  host: Target,
  part: SettingsPart,
  scriptsOf: (folder: string) => { act: string; verify: string; files?: StepFile[] },
): Step {
  const action = `configure-${part}`;
  const folder = `/run/slipway/${action}`;
  const { check, begin, end } = settingsStamp(part, context.plan, before);
  const { act, verify, files = configFiles(context, host, folder) } = scriptsOf(folder);
  return step({
    ...{ action, host: host.name, phase: rollingPhase, needs: [], files, verify },
    observe: check + evictionCheck(context, host, part),
    act: `${begin}\n${act}\n${end}`,
    deadlineSeconds: { act: 1200 + rolloutSeconds(context) },
    estimateSeconds: 1,
  });
}

const rolloutSeconds = ({ hosts }: Context): number => 120 + 45 * hosts.length;

export const staticPodSettings = (change: Change, host: Target, part: 'etcd' | 'control-plane'): Step =>
  settingsStep(change, host, part, (folder) => ({
    act: script('roll-static-pods.act', {
      ...handover(change.context, host),
      ...{ folder, part, data: etcdFolder(change.context.plan) },
    }),
    verify:
      part === 'etcd'
        ? `${etcdFunctions}\n${recheckWithRetry(`etcd_votes ${host.address}`)}`
        : `${apiReady}\n${recheckWithRetry(`api_ready ${host.address}:6443`)}`,
  }));

export const kubeletSettings = (change: Change, host: Target): Step =>
  settingsStep(change, host, 'kubelet', (folder) => ({
    ...(change.context.etcdHosts.includes(host) && {
      files: [standaloneKubeletConfig(change.context, `${folder}/kubelet.yaml`)],
    }),
    act: script('roll-kubelet-settings.act', { folder, name: host.name }),
    verify: 'systemctl is-active kubelet',
  }));

/** Updates the ConfigMaps after the hosts, so that joins and upgrades read only settings that are known to work. */
export const clusterSettings = (change: Change, host: Target): Step[] => [
  settingsStep(change, host, 'config-maps', (folder) => ({
    act: `${script('same-cluster')}
same_cluster ${folder}/kubeadm.yaml
kubeadm init phase upload-config all --config ${folder}/kubeadm.yaml`,
    verify: 'kubectl -n kube-system get configmap kubeadm-config kubelet-config -o name',
  })),
  settingsStep(change, host, 'kube-proxy', (folder) => ({
    act: script('roll-kube-proxy.act', { folder, seconds: rolloutSeconds(change.context) }),
    verify: 'kubectl -n kube-system rollout status daemonset kube-proxy --timeout=90s',
  })),
];
