import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { planToYaml } from '@/lib/plan/document/plan-yaml';
import { importAny, planNameOf } from '@/lib/plan/import/import-any';
import { workOf } from '@/lib/plan/import/testing/work';
import { samplePlan } from '@/lib/plan/samples';
import { defaultKubernetesVersion } from '../releases/component-releases';

const sample = (name: string) => readFileSync(path.join(import.meta.dirname, 'samples', name), 'utf8');

test.each([
  ['roi-three-nodes.yaml', 'roi', 'roi-three-nodes'],
  ['roi-production.yaml', 'roi', 'roi-production'],
  ['rke-cluster.yml', 'rke', 'old-prod'],
  ['kubespray.ini', 'ansible', 'kubespray'],
  ['inventory.yaml', 'ansible', 'inventory'],
  ['hosts.csv', 'csv', 'hosts'],
])('detects %s as %s and names the plan %s', (file, format, name) => {
  const result = importAny(sample(file), file);
  expect(result.format).toBe(format);
  expect(result.imported?.plan.name).toBe(name);
});

test.each([
  ['a plan', planToYaml(samplePlan()), 'slipway'],
  ['a plan as JSON', JSON.stringify(samplePlan()), 'slipway'],
  [
    'a plan whose override holds TOML',
    planToYaml(
      samplePlan((plan) => {
        plan.kubernetes.overrides.containerd = '[plugins]\nx = 1\n';
      }),
    ),
    'slipway',
  ],
  ['ROI’s file with no roles', 'hosts:\n- {name: a, address: 10.0.0.1}\n', 'roi'],
  ['RKE1’s file as JSON', '{"nodes": [{"address": "10.0.0.1", "role": ["worker"]}]}', 'rke'],
  ['an inventory that is one line', 'node1 ansible_host=10.0.0.1\n', 'ansible'],
  ['an inventory in YAML without all', 'masters:\n  hosts:\n    a:\nworkers:\n  hosts:\n    b:\n', 'ansible'],
  ['a table with headers', 'name\taddress\na\t10.0.0.1\n', 'csv'],
  ['one host per line', '# ours\nnode-1 10.0.0.1\n', 'csv'],
  ['a text with a byte order mark', `\uFEFF${planToYaml(samplePlan())}`, 'slipway'],
])('detects %s without a file name', (_, text, format) => {
  const { format: found, errors } = importAny(text);
  expect(errors).toEqual([]);
  expect(found).toBe(format);
});

describe('detects the format of a malformed file and reports its error', () => {
  test.each([
    ['schemaVersion: 2\nname: [\n', 'slipway', 'syntax'],
    ['hosts: []\nroleGroups: {\n', 'roi', 'syntax'],
    ['nodes:\n- address: 10.0.0.1\n  role: [worker\n', 'rke', 'syntax'],
    ['all:\n  hosts:\n   a:\n  b\n', 'ansible', 'syntax'],
    ['[masters]\nnode[2:1]\n', 'ansible', 'rangeMalformed'],
    ['schemaVersion: 5\n', 'slipway', 'newerVersion'],
    ['name: a\nhosts:\n  - {name: a, address: 10.0.0.1}\nentry: {api: {kind: host}}\n', 'slipway', 'noVersion'],
  ])('%j', (text, format, code) => {
    const result = importAny(text);
    expect([result.format, result.errors[0]?.code]).toEqual([format, code]);
  });
});

test.each([
  ['', 'empty', ''],
  [' \n\n', 'empty', ''],
  ['apiVersion: v1\nkind: Pod\nmetadata: {}\n', 'unknownFormat', 'kind: Pod (v1)'],
  ['apiVersion: v1\nkind: Config\nclusters: []\nusers: []\n', 'kubeconfig', 'kind: Config (v1)'],
  ['version: "3"\nservices: {}\n', 'unknownFormat', 'version, services'],
  ['Dear colleague,\nplease install a cluster.\n', 'unknownFormat', 'Dear colleague,'],
  ['%PDF-1.7\n\u0000\u0001', 'binary', ''],
])('rejects %j as an unsupported format and describes it', (text, code, found) => {
  const result = importAny(text);
  expect(result.format).toBeNull();
  expect(result.errors).toMatchObject([{ code, found }]);
});

test('rejects 10 MB of input before parsing', () => {
  expect(importAny('a'.repeat(10_000_000)).errors).toMatchObject([{ code: 'tooLarge', found: 10_000_000 }]);
});

const names = (count: number) => Array.from({ length: count }, (_, index) => `n${index}`);

test.each([
  ['an inventory', (count: number) => `[worker]\n${'n\n'.repeat(4)}${names(count).join('\n')}`],
  ['a table', (count: number) => `name,address\n${'a,b\n'.repeat(count)}`],
  ['ROI’s file', (count: number) => `hosts: [${'{},'.repeat(count)}]\nroleGroups: {}\n`],
])('rejects %s with too many hosts in linear time', (_, textOf) => {
  const work = (count: number) =>
    workOf(() => expect(importAny(textOf(count)).errors).toMatchObject([{ code: 'tooMany', needed: 5000 }]));
  expect(work(12_000) / work(6000)).toBeLessThan(2.5);
});

test('imports the maximum number of hosts in linear time', () => {
  const work = (count: number) => {
    const hosts = names(count).map((name, index) => `${name} ansible_host=10.0.${index >> 8}.${index & 255}`);
    const text = `[kube_node]\n${hosts.join('\n')}\n[k8s_cluster:children]\nkube_node\n`;
    return workOf(() => expect(importAny(text).imported?.plan.hosts).toHaveLength(count));
  };
  expect(work(5000) / work(1250)).toBeLessThan(5);
});

describe('plan-name', () => {
  test.each([
    ['cluster.yaml', 'cluster'],
    ['Prod_Shanghai.cluster.yml', 'prod-shanghai-cluster'],
    ['C:\\plans\\hosts.csv', 'hosts'],
    ['/etc/ansible/inventory', 'inventory'],
    ['集群.yaml', 'imported'],
    ['', 'imported'],
    [`${'a'.repeat(80)}.ini`, 'a'.repeat(63)],
  ])('converts the file name %s to the plan name %s', (file, name) => {
    expect(planNameOf(file)).toBe(name);
  });
});

test.each([
  ['csv', 'name,address,roles\ncp-1,192.0.2.11,master etcd worker'],
  ['csv', '192.0.2.11\n192.0.2.12'],
  ['ansible', '[masters]\n192.0.2.11'],
  ['sshConfig', 'Host cp-1\n  HostName 192.0.2.11'],
  ['rke', 'nodes:\n- {address: 192.0.2.11, user: root, role: [controlplane]}'],
  [
    'sealos',
    'apiVersion: apps.sealos.io/v1beta1\nkind: Cluster\nspec: {hosts: [{ips: [192.0.2.11], roles: [master]}]}',
  ],
])('a file in the format %s without a Kubernetes version gets that of a new plan', (format, text) => {
  const kubernetes = { version: defaultKubernetesVersion };
  expect(importAny(text)).toMatchObject({ format, imported: { plan: { kubernetes } } });
});

test.each([
  '[masters]\n192.0.2.11 kube_version=1.36.3',
  'schemaVersion: 3\nname: old\nhosts: []\nentry: {api: {kind: host}, application: {kind: none}}',
])('a stated version and the default of a Slipway plan are preserved: %j', (text) => {
  expect(importAny(text).imported?.plan.kubernetes.version).toBe('v1.36.3');
});
