import { isDeepStrictEqual } from 'node:util';
import type { Installed } from '@/lib/cluster/installed';
import { onExistingCluster } from '@/lib/modules/of-plan';
import { firstControlPlane } from '@/lib/plan/hosts/helm-host';
import type { BundleIndex } from '@/lib/plan/images/bundle-index';
import { kubeadmImagesOf } from '@/lib/plan/images/kubernetes-images';
import { etcdHostsOf, hasUnmanagedEtcd, nodeHostsOf } from '@/lib/plan/kubernetes/etcd-layout';
import { bundleVersions } from '@/lib/plan/releases/bundle-versions';
import { recommendedContainerdVersions } from '@/lib/plan/releases/containerd-lines';
import { isAtLeast, kubernetesMinor } from '@/lib/plan/releases/version';
import { hostsWithRole, internalAddressOf, type Plan } from '@/lib/plan/schema';
import type { CompileErrorCode } from '@/lib/runbook/compile-error';
import type { Runbook } from '@/lib/runbook/runbook';
import { apiPause } from '../api-pause';
import type { ReviewMessage, Section } from '../prepared';
import { isNeverEvictable } from '../remove-host/inspect';
import { describeDelayedEvictions } from '../remove-host/judge';
import { isNewMinor } from './compile';
import type { DeprecatedApi } from './deprecated-apis';
import type { PreUpgradeState } from './inspect';
import { exceededLimits } from './limits';
import type { IneligibleVersion } from './versions';

/** Reasons to refuse the upgrade. Messages: `operations.upgrade-kubernetes.refused.<code>`. */
export const refusalCodes = [
  'no-cluster',
  'not-ours',
  'no-containerd',
  'changed',
  'unasked',
  'no-bundle',
  'no-sources',
  'no-version',
  'no-such-version',
  'no-etcd',
  'cgroup-v1',
  'ill',
  'risks',
] as const;
/** Messages for compile error codes are in `runbook.errors`. */
export type Refusal = {
  code: (typeof refusalCodes)[number] | CompileErrorCode;
  values: Record<string, string | number>;
};

/**
 * Sections of the latest plan that are not applied yet. The upgrade's new revision would wrongly record them as
 * applied.
 */
export function unappliedPlanSections({ plan, uninstalledBy }: Installed, newest: Plan): string[] {
  const hostsOf = ({ hosts }: Plan) =>
    hosts.map((host) => ({ name: host.name, address: internalAddressOf(host), roles: host.roles.toSorted() }));
  const kubernetesOf = ({ kubernetes }: Plan) => ({ ...kubernetes, version: '', components: undefined });
  const parts: Record<string, [unknown, unknown]> = {
    hosts: [hostsOf(plan), hostsOf(newest)],
    entry: [plan.entry, newest.entry],
    kubernetes: [kubernetesOf(plan), kubernetesOf(newest)],
    ...Object.fromEntries(
      (['storage', 'etcd', 'registry', 'database'] as const).map((part) => [part, [plan[part], newest[part]]]),
    ),
    // An uninstall removes Rainbond from the cluster but not from the plan.
    ...(uninstalledBy === null && { rainbond: [plan.rainbond, newest.rainbond] }),
  };
  return Object.entries(parts).flatMap(([part, [before, after]]) => (isDeepStrictEqual(before, after) ? [] : [part]));
}

/** Input for the upgrade's review. */
export type KubernetesUpgradeInput = {
  plan: Plan;
  version: string;
  look: PreUpgradeState;
  unfit: IneligibleVersion[];
  index: BundleIndex;
  runbook: Runbook;
};

/** API versions that the target version removes, with the Helm releases whose manifests use them. */
function goneWith(version: string, { deprecated, helm }: PreUpgradeState): (DeprecatedApi & { releases: string[] })[] {
  const minor = kubernetesMinor(version) ?? 0;
  return deprecated
    .filter(({ removedIn }) => removedIn <= minor)
    .map((each) => ({
      ...each,
      releases: (helm ?? []).filter(({ apis }) => apis.includes(each.api)).map(({ name }) => name),
    }));
}

const risk = (text: string, values: ReviewMessage['values'] = {}, below: ReviewMessage[] = []): ReviewMessage => ({
  text: `risk.${text}`,
  values,
  ...(below.length > 0 && { below }),
});

/** Data loss and downtime risks that the user must accept. */
export function risksOf({
  plan,
  version,
  look,
}: Pick<KubernetesUpgradeInput, 'plan' | 'version' | 'look'>): ReviewMessage[] {
  const { running, drains } = look;
  const newMinor = isNewMinor(running.kubelet, version);
  const gone = goneWith(version, look);
  const leaving = newMinor ? Object.values(drains) : [];
  const alone = leaving.flatMap((drain) => drain.alone);
  const stuck = leaving.flatMap(({ held }) => held).filter(isNeverEvictable);
  const planes = hostsWithRole(plan, 'control-plane').length;
  return [
    ...(newMinor ? exceededLimits(plan, version, look.images) : []),
    ...(gone.length > 0
      ? [
          risk(
            'apis',
            { count: gone.length, version },
            gone.map(({ api, resource, by, releases }) => ({
              text: 'api',
              values: { api, resource, by: by.join(', ') || 'none', releases: releases.join(', ') || 'none' },
            })),
          ),
        ]
      : []),
    ...(alone.length > 0
      ? [
          risk(
            'alone',
            { count: alone.length },
            alone.map((pod) => ({ text: 'pod', values: { pod } })),
          ),
        ]
      : []),
    ...(stuck.length > 0
      ? [
          risk(
            'stuck',
            { count: stuck.length },
            stuck.map(({ pod, budget, why, needed }) => ({ text: `held.${why}`, values: { pod, budget, needed } })),
          ),
        ]
      : []),
    ...(planes < (etcdHostsOf(plan).length > 0 || hasUnmanagedEtcd(plan) ? 2 : 3)
      ? [risk('few', { count: planes })]
      : []),
    // In a single-node cluster, evicted pods can't be rescheduled.
    ...(newMinor && nodeHostsOf(plan).length === 1 ? [risk('one')] : []),
  ];
}

/** Whether to install the bundle's containerd. Never downgrades, or replaces one that Slipway didn't install. */
export const shouldUpgradeRuntime = ({
  plan,
  index,
  look,
}: Pick<KubernetesUpgradeInput, 'plan' | 'index' | 'look'>): boolean =>
  !onExistingCluster(plan) && isAtLeast(bundleVersions(index).containerd ?? '', look.containerd) === true;

function notesOf({ plan, version, look, index }: KubernetesUpgradeInput): ReviewMessage[] {
  const { running, drains, containerd, helm, since, strangers } = look;
  const newMinor = isNewMinor(running.kubelet, version);
  const leaving = newMinor ? Object.values(drains) : [];
  const waiting = describeDelayedEvictions(leaving.flatMap(({ held }) => held));
  const pinned = leaving.flatMap(({ volumes }) => volumes).filter(({ claim }) => claim !== '');
  const local = leaving.flatMap((drain) => drain.local);
  const existing = onExistingCluster(plan);
  const next = bundleVersions(index).containerd ?? '';
  const stays = shouldUpgradeRuntime({ plan, index, look }) ? next : containerd;
  const wanted = recommendedContainerdVersions(stays, version);
  return [
    ...apiPause(plan),
    ...(kubeadmImagesOf(version) ? [] : [{ text: 'note.unlisted', values: { version } }]),
    ...waiting,
    ...(pinned.length > 0
      ? [
          {
            text: 'note.pinned',
            values: { count: pinned.length },
            below: pinned.map(({ name, claim }) => ({ text: 'volume', values: { name, claim } })),
          },
        ]
      : []),
    ...(local.length > 0 ? [{ text: 'note.local', values: { count: local.length } }] : []),
    ...(newMinor && goneWith(version, look).length === 0
      ? [
          {
            text: 'note.noApis',
            values: { since: `${new Date(since).toISOString().slice(0, 16).replace('T', ' ')} UTC` },
          },
        ]
      : []),
    ...(newMinor && helm === null ? [{ text: 'note.helm' }] : []),
    ...(plan.entry.api.kind === 'host' && plan.hosts.length > 1
      ? [{ text: 'note.endpoint', values: { host: firstControlPlane(plan)?.name ?? '' } }]
      : []),
    ...(strangers.length > 0
      ? [{ text: 'note.strangers', values: { hosts: strangers, count: strangers.length } }]
      : []),
    ...(newMinor ? [{ text: 'note.changes', values: { minor: `1.${kubernetesMinor(version)}` } }] : []),
    ...(existing ? [{ text: 'note.programs' }, { text: 'note.yours' }] : []),
    ...(hasUnmanagedEtcd(plan) ? [{ text: 'note.etcd', values: { version } }] : []),
    ...(next !== containerd && !existing
      ? [{ text: stays === next ? 'note.containerd' : 'note.olderContainerd', values: { found: containerd, next } }]
      : []),
    ...(wanted === null ? [] : [{ text: 'note.recommended', values: { found: stays, wanted, version } }]),
  ];
}

const megabyte = 1_000_000;

/** Describes the artifacts that hosts receive, and their source. */
export function describeUpgradeArtifacts({
  plan,
  index,
  runbook,
}: Pick<KubernetesUpgradeInput, 'plan' | 'index' | 'runbook'>): ReviewMessage[] {
  const { artifacts } = plan;
  const uploads = new Map(runbook.steps.flatMap((step) => step.uploads).map((upload) => [upload.artifact, upload]));
  const bytes = [...uploads.values()].reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  const parts = index.images.filter(
    ({ path, parts: layers = [] }) => uploads.has(path) || layers.some((layer) => uploads.has(layer)),
  );
  const tags = [...new Set(parts.flatMap((image) => image.tags))].toSorted();
  return [
    artifacts.kind === 'bundle'
      ? { text: 'supplies.bundle', values: { folder: artifacts.folder, size: bytes / megabyte } }
      : { text: 'supplies.online', values: { size: bytes / megabyte } },
    {
      text: 'supplies.images',
      values: { count: tags.length },
      below: tags.map((image) => ({ text: 'image', values: { image } })),
    },
    { text: 'supplies.packages' },
  ];
}

/** Describes the run's steps, in order. */
function stepsSaid({ plan, version, look, runbook }: KubernetesUpgradeInput): ReviewMessage[] {
  const newMinor = isNewMinor(look.running.kubelet, version);
  const members = etcdHostsOf(plan).map(({ name }) => name);
  const workers = nodeHostsOf(plan).length - hostsWithRole(plan, 'control-plane').length;
  const etcd = runbook.steps.some(({ action }) => action === 'upgrade-etcd');
  const line = (text: string, values: ReviewMessage['values'] = {}): ReviewMessage => ({
    text: `does.${text}`,
    values: { version, ...values },
  });
  return [
    line('prepare'),
    line('snapshot'),
    ...(etcd ? [line('etcd', { found: look.etcd })] : []),
    ...(members.length > 0 ? [line('etcd-hosts', { hosts: members })] : []),
    line('control-planes', { hosts: hostsWithRole(plan, 'control-plane').map(({ name }) => name) }),
    line(newMinor ? 'nodes' : 'kubelets'),
    ...(workers > 0
      ? [line('workers', { count: workers, atOnce: Math.max(1, Math.min(newMinor ? look.atOnce : 1, workers - 1)) })]
      : []),
    line(onExistingCluster(plan) ? 'pods' : 'network'),
    line('plan'),
  ];
}

const unfitSaid = ({ version, why, first }: IneligibleVersion): ReviewMessage => ({
  text: `version.${why}`,
  values: { version, first: first || 'none' },
});

/** The sections of the review page. */
export function upgradeSections(upgrading: KubernetesUpgradeInput, against: Refusal[]): Section[] {
  const { look, version, unfit } = upgrading;
  const sections: Section[] = [
    {
      title: { text: 'section.against' },
      lines: against.map(({ code, values }) => ({ text: `refused.${code}`, values })),
    },
    {
      title: { text: 'section.versions' },
      lines: [
        { text: 'version.now', values: { found: look.running.oldest, version } },
        ...unfit.filter(({ why }) => why !== 'older').map(unfitSaid),
        ...unfit
          .filter(({ why }) => why === 'older')
          .slice(0, 1)
          .map(unfitSaid),
      ],
    },
    { title: { text: 'section.risks' }, lines: risksOf(upgrading) },
    { title: { text: 'section.notes' }, lines: notesOf(upgrading) },
    { title: { text: 'section.supplies' }, lines: describeUpgradeArtifacts(upgrading) },
    { title: { text: 'section.happens' }, lines: stepsSaid(upgrading), inOrder: true },
    {
      title: { text: 'section.back' },
      lines: ['before', 'component', 'end', 'retry'].map((text) => ({
        text: `way.${text}`,
        values: { version, found: look.running.oldest },
      })),
    },
  ];
  return sections.filter(({ lines }) => lines.length > 0);
}
