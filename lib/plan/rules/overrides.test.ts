import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { modelOf } from '@/lib/plan/availability/model';
import { reviewChartValues } from '@/lib/plan/overrides/chart-values';
import { type Fields, isFields } from '@/lib/plan/overrides/override-keys';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import type { Plan } from '@/lib/plan/schema';
import { mergedValues } from '@/lib/runbook/overridden-file';
import { chartValues } from '@/lib/runbook/rainbond/chart/values';
import { everyTarget } from '@/lib/runbook/rainbond/testing';
import { goldenInput } from '@/lib/runbook/testing';
import {
  planOverridesConflict,
  planOverridesMirrors,
  planOverridesRequired,
  planOverridesSecret,
  planOverridesUnknown,
} from './overrides';
import { testRule } from './testing';

type Override = 'chart' | 'kubeadm' | 'containerd';

const given = (override: Override, text: string) => ({
  title: JSON.stringify(text.slice(-100)),
  plan: (plan: Plan) => {
    withRainbond(plan);
    if (override === 'chart') Object.assign(plan.rainbond, { replicas: 3, values: text });
    else plan.kubernetes.overrides[override] = text;
  },
});
const warns = (override: Override, text: string, keys: string) => ({
  ...given(override, text),
  findings: [
    {
      severity: 'warn' as const,
      path: override === 'chart' ? 'rainbond.values' : `kubernetes.overrides.${override}`,
      values: { override, keys },
    },
  ],
});
const kubeadm = (kind: string, body: string) =>
  `apiVersion: ${kind === 'Kubelet' ? 'kubelet.config.k8s.io/v1beta1' : 'kubeadm.k8s.io/v1beta4'}\nkind: ${kind}Configuration\n${body}`;
const images = 'plugins."io.containerd.cri.v1.images"';

const accepted = [
  given('chart', 'Cluster: {replicas: 3, imagePullPolicy: Always}\noperator: {env: [{name: LOG_LEVEL, value: debug}]}'),
  given('chart', 'Cluster: ['),
  given('chart', '&a {Cluster: *a}'),
  given('kubeadm', kubeadm('Cluster', 'apiServer: &a {x: *a}')),
  given('kubeadm', readFileSync('lab/overrides/kubeadm.yaml', 'utf8')),
  given('containerd', readFileSync('lab/overrides/containerd.toml', 'utf8')),
];

describe('plan.overrides.conflict', () => {
  testRule(planOverridesConflict, {
    accepted,
    rejected: [
      warns(
        'chart',
        'Cluster:\n  replicas: 1\n  regionDatabase: {enable: false}\n  uiDatabase: {enable: false}\n  gatewayIngressIPs:\n  nodesForGateway:',
        'Cluster.replicas (rainbond.replicas), Cluster.gatewayIngressIPs (entry.application), Cluster.nodesForGateway (hosts.roles), Cluster.regionDatabase.enable (database.kind), Cluster.uiDatabase.enable (database.kind)',
      ),
      warns(
        'chart',
        'Cluster: {gatewayIngressIPs: 198.51.100.8, nodesForGateway: [{name: old-1}]}',
        'Cluster.gatewayIngressIPs (entry.application), Cluster.nodesForGateway (hosts.roles)',
      ),
      warns('chart', 'Cluster: {nodesForChaos: []}', 'Cluster.nodesForChaos (hosts.roles)'),
      warns(
        'chart',
        'operator: {env: [{name: STORAGE_CLASS_NAME, value: other}]}',
        'operator.env.STORAGE_CLASS_NAME (storage)',
      ),
      warns('kubeadm', kubeadm('Cluster', 'clusterName: other'), 'ClusterConfiguration.clusterName (name)'),
      warns(
        'kubeadm',
        kubeadm('Cluster', 'controllerManager: {extraArgs: [{name: node-cidr-mask-size, value: "26"}]}'),
        'ClusterConfiguration.controllerManager.extraArgs.node-cidr-mask-size (kubernetes.nodeCidrMaskSize)',
      ),
      warns(
        'kubeadm',
        kubeadm('Join', 'nodeRegistration: {kubeletExtraArgs: []}'),
        'JoinConfiguration.nodeRegistration.kubeletExtraArgs.node-ip (hosts.internalAddress)',
      ),
      warns(
        'containerd',
        `[${images}.pinned_images]\nsandbox = "pause:3.6"`,
        'plugins.io.containerd.cri.v1.images.pinned_images.sandbox (kubernetes.version)',
      ),
    ],
  });

  /** Creates two overrides per generated value: one with the same value and one with a different value. */
  const leaves = (fields: Fields): { key: string; same: Fields; other: Fields }[] =>
    Object.entries(fields).flatMap(
      ([key, value]): ReturnType<typeof leaves> =>
        isFields(value)
          ? leaves(value).map((leaf) => ({
              key: `${key}.${leaf.key}`,
              same: { [key]: leaf.same },
              other: { [key]: leaf.other },
            }))
          : [{ key, same: { [key]: value }, other: { [key]: typeof value === 'boolean' ? !value : 'other' } }],
    );

  test.each(['5.17', '6.x'] as const)(
    'detects override conflicts for every chart value derived from the plan (%s)',
    (kind) => {
      const fromNoField = /imagePullPolicy|containerd|enableEnvCheck|\.env$/i;
      const ofTheRun = /password|etcd\.(endpoints|secretName)/;
      for (const { target } of everyTarget(kind)) {
        const values = chartValues(target);
        expect(reviewChartValues(target.plan, values)?.unknown).toEqual([]);
        const conflicts = (override: Fields) =>
          reviewChartValues(target.plan, override)
            ?.conflicts.map(({ key }) => key)
            .join();
        const wrong = leaves(values).filter(
          ({ key, same, other }) =>
            !fromNoField.test(key) && (conflicts(other) !== key || (!ofTheRun.test(key) && conflicts(same) !== '')),
        );
        expect(wrong).toEqual([]);
      }
    },
  );
});

describe('plan.overrides.required', () => {
  testRule(planOverridesRequired, {
    accepted,
    rejected: [
      warns('kubeadm', kubeadm('Kubelet', 'cgroupDriver: cgroupfs'), 'KubeletConfiguration.cgroupDriver'),
      warns('containerd', 'version = 2\ndisabled_plugins = ["cri"]', 'version, disabled_plugins'),
    ],
  });
});

describe('plan.overrides.unknown', () => {
  testRule(planOverridesUnknown, {
    accepted,
    rejected: [
      warns(
        'chart',
        'Cluster.imagePullPolicy: Always\ncluster: {imagePullPolicy: Always}',
        '"Cluster.imagePullPolicy", cluster',
      ),
      warns('chart', 'Cluster: {enableHA: true}', 'Cluster.enableHA'),
      warns('chart', 'Cluster: {imageHub: {password:s3cret}}', 'Cluster.imageHub.password'),
      warns('kubeadm', kubeadm('Kubelet', 'maxpods: 200'), 'KubeletConfiguration.maxpods'),
      warns(
        'containerd',
        '[plugins."io.containerd.grpc.v1.cri"]\nsandbox_image = "x"',
        'plugins.io.containerd.grpc.v1.cri.sandbox_image',
      ),
    ],
  });
});

describe('plan.overrides.secret', () => {
  testRule(planOverridesSecret, {
    accepted,
    rejected: [
      warns('chart', 'Cluster: {regionDatabase: {password: 012345}}', 'Cluster.regionDatabase.password'),
      warns('chart', 'operator: {env: [{name: HTTP_PROXY, value: "http://a:b@proxy"}]}', 'operator.env.HTTP_PROXY'),
      warns(
        'kubeadm',
        kubeadm('Cluster', 'apiServer: {extraEnvs: [{name: API_TOKEN, value: x}]}'),
        'ClusterConfiguration.apiServer.extraEnvs.API_TOKEN',
      ),
      warns(
        'containerd',
        `[${images}.registry.configs.hub.auth]\npassword = "x"`,
        'plugins.io.containerd.cri.v1.images.registry.configs.hub.auth.password',
      ),
    ],
  });

  test.each(['012345', '1e5', '0x10'])('passes the password %s to the chart unchanged', (password) => {
    expect(mergedValues({}, `password: ${password}`, '')).toEqual({ password });
  });
});

describe('plan.overrides.mirrors', () => {
  testRule(planOverridesMirrors, {
    accepted,
    rejected: [
      `[${images}.registry.mirrors."docker.io"]\nendpoint = ["https://mirror.example.com"]`,
      'version = 2\n[plugins."io.containerd.grpc.v1.cri".registry.mirrors."docker.io"]\nendpoint = ["https://m.example"]',
      `[${images}.registry]\nconfig_path = "/etc/other"\nmirrors = {"docker.io" = {endpoint = []}}`,
    ].map((text) => ({
      ...given('containerd', text),
      findings: [{ severity: 'block', path: 'kubernetes.overrides.containerd', values: { registry: 'docker.io' } }],
    })),
  });
});

test('a replica count in the chart values changes the registry’s model like the plan setting', () => {
  function modelWith(settings: Fields) {
    const plan = structuredClone(goldenInput('first-template').plan);
    Object.assign(plan.rainbond, settings);
    return modelOf(plan);
  }
  const overridden = modelWith({ values: 'Cluster: {replicas: 1}' });
  expect(overridden).not.toEqual(modelWith({}));
  expect(overridden).toEqual(modelWith({ replicas: 1 }));
});

test.each<[Fields, (plan: Plan) => unknown]>([
  [
    { regionDatabase: { enable: false }, uiDatabase: null },
    (plan) => Object.assign(plan, { database: { kind: 'built-in' } }),
  ],
  [{ imageHub: { enable: false } }, (plan) => Object.assign(plan, { registry: { kind: 'built-in' } })],
  [{ gatewayIngressIPs: null }, (plan) => Object.assign(plan.entry, { application: { kind: 'none' } })],
])('the chart values %j give the same availability model as the equivalent plan setting', (Cluster, choose) => {
  const plan = samplePlan(given('chart', '').plan);
  const overridden = modelOf(samplePlan(given('chart', stringify({ Cluster })).plan));
  expect(overridden).not.toEqual(modelOf(plan));
  choose(plan);
  expect(overridden).toEqual(modelOf(plan));
});
