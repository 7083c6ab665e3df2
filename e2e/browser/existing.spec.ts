import { expect, type Page } from '@playwright/test';
import { FakeApi } from '../../lib/kubernetes/testing/fake-api';
import { reload } from '../testing/journey';
import { createAxeBuilder, saveScreenshot } from '../testing/looks';
import { type SharedConsole, test } from '../testing/shared-console';

/** Tests importing an existing cluster from its kubeconfig, and running preflight through its API server. */
test.describe.configure({ mode: 'serial' });

let api: FakeApi;
let running: SharedConsole;
let page: Page;
let errors: string[];
let planAddress = '';

const node = (number: number, roles: string[], more: object = {}) => ({
  metadata: {
    name: `old-${number}`,
    labels: Object.fromEntries([
      ['kubernetes.io/hostname', `old-${number}`],
      ['kubernetes.io/os', 'linux'],
      ...roles.map((role) => [`node-role.kubernetes.io/${role}`, '']),
    ]),
  },
  spec: {},
  status: {
    addresses: [{ type: 'InternalIP', address: `10.7.0.${10 + number}` }],
    allocatable: { cpu: '8', memory: '16Gi', pods: '110' },
    conditions: [{ type: 'Ready', status: 'True', reason: 'KubeletReady' }],
    nodeInfo: { kubeletVersion: 'v1.30.4', containerRuntimeVersion: 'containerd://1.7.20' },
  },
  ...more,
});
const stamp = { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' };
const nodes = [
  node(1, ['control-plane', 'etcd'], { spec: { taints: [stamp] } }),
  node(2, []),
  node(3, [], {
    status: {
      ...node(3, []).status,
      conditions: [{ type: 'Ready', status: 'False', reason: 'KubeletNotReady', message: 'container runtime is down' }],
    },
  }),
];

test.beforeAll(async ({ openConsole }) => {
  api = await FakeApi.open();
  api.answer('/version', { gitVersion: 'v1.30.4' });
  api.list('/api/v1/nodes', ...nodes);
  for (const empty of ['/api/v1/namespaces/kube-system/pods', '/api/v1/pods', '/apis/storage.k8s.io/v1/storageclasses'])
    api.list(empty);
  for (const empty of ['/api/v1/namespaces', '/apis/apiregistration.k8s.io/v1/apiservices']) api.list(empty);
  ({ running, page, errors } = await openConsole());
});
test.afterAll(() => {
  api?.close();
});
test.afterEach(() => {
  expect(errors).toEqual([]);
});

const dialog = () => page.getByRole('dialog');

async function accessible(): Promise<void> {
  const { violations } = await createAxeBuilder(page).analyze();
  expect(violations.map(({ id, nodes: at }) => `${id}: ${at.map(({ html }) => html).join(' ')}`)).toEqual([]);
}

async function inLanguage(language: 'en' | 'zh'): Promise<void> {
  await page.context().addCookies([{ name: 'slipway-language', value: language, url: running.url }]);
}

test('rejects a kubeconfig with an exec plugin and names the plugin', async () => {
  await page.getByRole('button', { name: /Existing cluster/ }).click();
  await expect(dialog()).toHaveAccessibleName('Existing cluster');
  const withProgram = JSON.parse(api.kubeconfig());
  withProgram.users[0].user = { exec: { command: 'aws-iam-authenticator' } };
  await dialog()
    .getByLabel('kubeconfig', { exact: true })
    .fill(JSON.stringify(withProgram, null, 2));
  await dialog().getByRole('button', { name: 'Read the cluster' }).click();
  await expect(dialog().getByRole('status').last()).toContainText('aws-iam-authenticator');
  await expect(dialog().getByRole('button', { name: 'Create plan' })).toHaveCount(0);
});

test('lets the user choose a context, and reports an unreachable server', async () => {
  const several = JSON.parse(api.kubeconfig());
  several.contexts.push({ name: 'gone', context: { cluster: 'gone', user: 'u' } });
  several.clusters.push({ name: 'gone', cluster: { ...several.clusters[0].cluster, server: 'https://127.0.0.1:1' } });
  several['current-context'] = 'gone';
  await dialog()
    .getByLabel('kubeconfig', { exact: true })
    .fill(JSON.stringify(several, null, 2));
  await expect(dialog().getByLabel('Context')).toHaveText('gone');
  await dialog().getByRole('button', { name: 'Read the cluster' }).click();
  await expect(dialog().getByRole('alert')).toContainText('refused the connection');
  await dialog().getByLabel('Context').click();
  await page.getByRole('option', { name: 'a', exact: true }).click();
  await dialog().getByRole('button', { name: 'Read the cluster' }).click();
  const found = dialog().getByRole('region', { name: 'Cluster details' });
  await expect(found.getByRole('heading')).toHaveText('Kubernetes v1.30.4, 3 nodes');
  await expect(found.getByRole('listitem').first()).toContainText('node-role.kubernetes.io/control-plane:NoSchedule');
  await accessible();
  await saveScreenshot(page, 'existing-dialog-en-light-1280');
  await page.emulateMedia({ colorScheme: 'dark' });
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await accessible();
  await saveScreenshot(page, 'existing-dialog-en-dark-1280');
  await page.emulateMedia({ colorScheme: 'light' });
});

test('imports the nodes as hosts without requiring SSH credentials', async () => {
  await dialog().getByLabel('Cluster name').fill('old');
  await dialog().getByRole('button', { name: 'Create plan' }).click();
  await page.waitForURL(/\/plans\/[0-9a-f-]{36}/);
  planAddress = page.url().split('?')[0] ?? '';
  for (const number of [1, 2, 3])
    await expect(page.locator(`[data-path="hosts.${number - 1}.name"]`)).toHaveValue(`old-${number}`);
  await expect(page.getByText(/has no credential/)).toHaveCount(0);
  await expect(page.getByText('These hosts are the nodes of the existing cluster.')).toBeVisible();
});

test('previews node changes before updating the plan', async () => {
  api.show('/api/v1/nodes', node(4, []));
  await page.goto(`${planAddress}?section=kubernetes`);
  await page.getByRole('button', { name: 'Read the nodes again' }).click();
  await expect(page.getByText('The cluster has changed. The plan would be updated as follows:')).toBeVisible();
  await expect(page.getByText('old-4').first()).toBeVisible();
  await accessible();
  await page.getByRole('button', { name: 'Update the plan' }).click();
  await page.getByRole('button', { name: 'Read the nodes again' }).click();
  await expect(page.getByText('The cluster matches the plan.')).toBeVisible();
  await expect(page.getByText(/^Saved .* · revision \d+$/)).toBeVisible();
});

test('preflight uses the API server without SSH, and blocks on a NotReady node', async () => {
  await page.goto(`${planAddress}/preflight`);
  await page
    .getByRole('button', { name: /^Check/ })
    .first()
    .click();
  await expect(
    page.getByRole('button', { name: /^Kubernetes API, API server: passed, responds: v1.30.4/ }),
  ).toBeVisible({
    timeout: 60_000,
  });
  const down = page.getByRole('button', { name: /^old-3, Node is Ready: blocking, not Ready: KubeletNotReady/ });
  await expect(down).toBeVisible();
  await down.click();
  await expect(page.getByText('container runtime is down')).toBeVisible();
  await expect(page.getByRole('button', { name: /^old-2, Node is Ready: passed/ })).toBeVisible();
  await expect(page.getByRole('button', { name: /SSH/ })).toHaveCount(0);
  await accessible();
  await saveScreenshot(page, 'existing-preflight-en-light-1280');
});

test('shows preflight and the editor in Chinese', async () => {
  await inLanguage('zh');
  await reload(page);
  await expect(page.getByRole('button', { name: /^old-3, 节点就绪：?:? ?阻断/ })).toBeVisible();
  await accessible();
  await page.goto(`${planAddress}?section=kubernetes`);
  await expect(page.getByRole('button', { name: '重新读取节点' })).toBeVisible();
  await accessible();
  await inLanguage('en');
});
