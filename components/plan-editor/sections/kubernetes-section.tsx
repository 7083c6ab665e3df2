'use client';
import { useTranslations } from 'next-intl';
import { choices } from '@/lib/modules/choices';
import { componentsOf, defaultPodNetwork, onExistingCluster } from '@/lib/modules/of-plan';
import { isKubeadmCluster } from '@/lib/plan/kubernetes/kubeadm-cluster';
import { defaultVxlanPort } from '@/lib/plan/network/pod-transport';
import { bundleVersions } from '@/lib/plan/releases/bundle-versions';
import type { Plan } from '@/lib/plan/schema';
import { useEditor, usePlan } from '../editor-context';
import { MutedText, TwoColumnFields } from '../editor-layout';
import { LockNote } from '../fields/lock-note';
import { OptionList } from '../fields/option-list';
import { OverrideEditor } from '../fields/override-editor';
import { PlanField, PlanNumber } from '../fields/plan-field';
import { ComponentFields } from './component-fields';
import { ExistingClusterFields } from './existing-cluster-fields';
import { KubernetesSwitches } from './kubernetes-switches';

type Kubernetes = Plan['kubernetes'];

/** Step 3: Kubernetes distribution, version, network ranges and configuration overrides. */
export function KubernetesSection() {
  const t = useTranslations('editor.kubernetes');
  const modules = useTranslations('modules.distribution');
  const plan = usePlan();
  const { edit, bundle, readOnly, locked } = useEditor();
  const lock = locked?.['kubernetes.distribution'];
  const { kubernetes } = plan;
  const existing = onExistingCluster(plan);
  const bundled = bundle.reading?.index ? bundleVersions(bundle.reading.index).kubernetes : null;
  const fetched = componentsOf(plan);
  const set = (change: Partial<Kubernetes>, field: string) =>
    edit((now) => ({ ...now, kubernetes: { ...now.kubernetes, ...change } }), field && `kubernetes.${field}`);
  return (
    <>
      <div>
        {' '}
        <OptionList<Kubernetes['distribution']>
          field="kubernetes.distribution"
          label={t('distribution')}
          value={kubernetes.distribution}
          disabled={readOnly}
          onChange={(distribution) =>
            set({ distribution, cni: defaultPodNetwork({ kubernetes: { distribution } }) }, '')
          }
          choices={choices.distribution.map((value) => ({
            value,
            name: modules(`${value}.name`),
            text: modules(`${value}.text`),
            disabled: lock !== undefined && value !== kubernetes.distribution,
          }))}
        />
        {lock && <LockNote reason={lock} />}
      </div>
      {existing && <ExistingClusterFields set={set} />}
      <TwoColumnFields>
        <PlanField
          mono
          path="kubernetes.version"
          label={t('version')}
          hint={bundled && bundled !== kubernetes.version ? t('bundled', { version: bundled }) : undefined}
          value={kubernetes.version}
          onChange={(version) => set({ version: version.trim() }, 'version')}
        />
        <PlanField
          mono
          path="kubernetes.clusterDomain"
          label={t('clusterDomain')}
          value={kubernetes.clusterDomain}
          onChange={(clusterDomain) => set({ clusterDomain: clusterDomain.trim() }, 'clusterDomain')}
        />
        {!existing && <Ranges set={set} />}
      </TwoColumnFields>
      {existing && <MutedText>{t('asItIs')}</MutedText>}
      {!existing && <PodTransport set={set} />}
      <KubernetesSwitches />
      {!existing && (
        <PlanNumber
          mono
          path="kubernetes.applicationFailoverSeconds"
          label={t('applicationFailover.label')}
          hint={t('applicationFailover.hint')}
          min={0}
          max={3600}
          value={kubernetes.applicationFailoverSeconds}
          onChange={(applicationFailoverSeconds) => set({ applicationFailoverSeconds }, 'applicationFailoverSeconds')}
          onClear={() => set({ applicationFailoverSeconds: undefined }, 'applicationFailoverSeconds')}
        />
      )}
      {isKubeadmCluster(plan) && <Overrides existing={existing} />}
      {fetched.length > 0 && <ComponentFields components={fetched} />}
    </>
  );
}

type SetKubernetes = (change: Partial<Kubernetes>, field: string) => void;

function Ranges({ set }: { set: SetKubernetes }) {
  const t = useTranslations('editor.kubernetes');
  const { kubernetes } = usePlan();
  return (
    <>
      <PlanField
        mono
        path="kubernetes.podCidr"
        label={t('podCidr')}
        value={kubernetes.podCidr}
        onChange={(podCidr) => set({ podCidr: podCidr.trim() }, 'podCidr')}
      />
      <PlanField
        mono
        path="kubernetes.serviceCidr"
        label={t('serviceCidr')}
        value={kubernetes.serviceCidr}
        onChange={(serviceCidr) => set({ serviceCidr: serviceCidr.trim() }, 'serviceCidr')}
      />
      <PlanNumber
        mono
        path="kubernetes.nodeCidrMaskSize"
        label={t('nodeMask')}
        min={16}
        max={30}
        value={kubernetes.nodeCidrMaskSize}
        onChange={(nodeCidrMaskSize) => set({ nodeCidrMaskSize }, 'nodeCidrMaskSize')}
      />
    </>
  );
}

function PodTransport({ set }: { set: SetKubernetes }) {
  const t = useTranslations('editor.kubernetes.transport');
  const { flannelBackend = 'vxlan', vxlanPort } = usePlan().kubernetes;
  const { readOnly, locked } = useEditor();
  const lock = locked?.['kubernetes.flannelBackend'];
  return (
    <>
      <div>
        <h2 style={{ marginBottom: 8 }}>{t('label')}</h2>
        <OptionList<typeof flannelBackend>
          field="kubernetes.flannelBackend"
          label={t('label')}
          value={flannelBackend}
          disabled={readOnly || lock !== undefined}
          onChange={(backend) =>
            set({ flannelBackend: backend === 'vxlan' ? undefined : backend, vxlanPort: undefined }, '')
          }
          choices={[
            { value: 'vxlan', name: 'VXLAN', text: t('vxlan') },
            { value: 'host-gw', name: 'host-gw', text: t('hostGw') },
          ]}
        />
        {lock && <LockNote reason={lock} />}
      </div>
      {flannelBackend === 'vxlan' && (
        <PlanNumber
          mono
          path="kubernetes.vxlanPort"
          label={t('port')}
          hint={t('portHint')}
          placeholder={String(defaultVxlanPort)}
          min={1024}
          max={29_999}
          value={vxlanPort}
          onChange={(port) => set({ vxlanPort: port }, 'vxlanPort')}
          onClear={() => set({ vxlanPort: undefined }, 'vxlanPort')}
        />
      )}
    </>
  );
}

/** Configuration overrides for hosts that Slipway sets up. */
function Overrides({ existing }: { existing: boolean }) {
  const t = useTranslations('editor.kubernetes');
  const { kubernetes } = usePlan();
  const { edit } = useEditor();
  const setOverride = (change: Partial<Kubernetes['overrides']>, field: string) =>
    edit(
      (now) => ({
        ...now,
        kubernetes: { ...now.kubernetes, overrides: { ...now.kubernetes.overrides, ...change } },
      }),
      `kubernetes.overrides.${field}`,
    );
  return (
    <div style={{ display: 'flex', flexDirection: 'column', gap: 12 }}>
      <div>
        <h2>{t('overrides')}</h2>
        <MutedText>{t(existing ? 'overridesOfAdded' : 'overridesText')}</MutedText>
      </div>
      <OverrideEditor
        path="kubernetes.overrides.kubeadm"
        label={t('kubeadmOverride')}
        language="YAML"
        placeholder={'kind: KubeletConfiguration\napiVersion: kubelet.config.k8s.io/v1beta1\nmaxPods: 180'}
        value={kubernetes.overrides.kubeadm}
        onChange={(kubeadm) => setOverride({ kubeadm }, 'kubeadm')}
      />
      <OverrideEditor
        path="kubernetes.overrides.containerd"
        label={t('containerdOverride')}
        language="TOML"
        placeholder={'[debug]\n  level = "info"'}
        value={kubernetes.overrides.containerd}
        onChange={(containerd) => setOverride({ containerd }, 'containerd')}
      />
    </div>
  );
}
