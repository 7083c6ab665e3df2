import { expect, test, vi } from 'vitest';
import { htmlOf } from '@/components/ui/testing';
import { languages } from '@/lib/i18n/languages';
import { readMessages } from '@/lib/i18n/messages';
import { migrateConsole } from '@/lib/operations/migrate-console/operation';
import { consoleMigrationSections } from '@/lib/operations/migrate-console/prepare';
import { readForm } from '@/lib/operations/operation';
import type { Section } from '@/lib/operations/prepared';
import { type OperationName, operationNames, operations } from '@/lib/operations/registry';
import type { PreRemovalState } from '@/lib/operations/remove-host/inspect';
import { refusalCodes } from '@/lib/operations/remove-host/judge';
import { removalSections } from '@/lib/operations/remove-host/prepare';
import type { Inventory, InventoryResult } from '@/lib/operations/uninstall-rainbond/inventory';
import { uninstallSections } from '@/lib/operations/uninstall-rainbond/prepare';
import type { PreUpgradeState } from '@/lib/operations/upgrade-kubernetes/inspect';
import { refusalCodes as upgradeRefusals, upgradeSections } from '@/lib/operations/upgrade-kubernetes/judge';
import {
  refusalCodes as rainbondRefusals,
  upgradeSections as rainbondSections,
} from '@/lib/operations/upgrade-rainbond/judge';
import { databaseSchema, type Plan, type PlanHost, type Rainbond } from '@/lib/plan/schema';
import { compileErrorCodes } from '@/lib/runbook/compile-error';
import { goldenBundle, goldenInput, goldenRunbook } from '@/lib/runbook/testing';
import { buildRunbookReview } from './review-book';
import { ReviewPage, type ReviewPageProps } from './review-page';

vi.mock('next/navigation', () => ({ useRouter: () => ({ replace: () => {} }) }));

type Shown = { golden: string; search?: Record<string, string>; language?: 'en' | 'zh' };

function pageOf(
  operation: OperationName,
  { golden, search = {}, language }: Shown,
  change: Partial<ReviewPageProps> = {},
) {
  const { plan } = goldenInput(golden);
  const { form, wrong } = readForm(operations[operation], search);
  const runbook = goldenRunbook(golden);
  return htmlOf(
    <ReviewPage
      {...{ planId: 'p', operation, form, wrong, refused: null, why: null, busyRun: null, again: false, sections: [] }}
      plan={{ name: plan.name, revision: 1, hosts: plan.hosts.length }}
      choices={{ host: plan.hosts.map(({ name }) => ({ value: name, text: name })) }}
      hosts={runbook.hosts.map(({ name }) => name)}
      book={wrong.length > 0 ? null : buildRunbookReview(runbook)}
      sha256={'a'.repeat(64)}
      mayStart
      start={async () => ({ ok: true, data: null })}
      {...change}
    />,
    language,
  );
}
const startIsOff = (html: string, name: string) =>
  new RegExp(`<button[^>]*disabled=""[^>]*>(<[^>]+>)*${name}`).test(html);
const textOf = (html: string) => html.replace(/<[^>]+>/g, '');

test.each(languages)('renders every operation’s page without missing messages (%s)', async (language) => {
  for (const name of operationNames) {
    const html = await pageOf(name, { golden: 'uninstall-rainbond', language });
    expect(textOf(html), name).not.toMatch(/operations\./);
    expect(html, name).toContain('role="tree"');
  }
});

test('disables Start during another run, for viewers, and with blocking findings', async () => {
  const shown = { golden: 'uninstall-rainbond' };
  const html = await pageOf('uninstall-rainbond', shown);
  expect(html).toContain('aaaa…aaaa');
  expect(startIsOff(html, 'Uninstall Rainbond…')).toBe(false);
  const busy = await pageOf('uninstall-rainbond', shown, { busyRun: 7 });
  expect(busy).toContain('href="/plans/p/runs/7"');
  expect(startIsOff(busy, 'Uninstall Rainbond…')).toBe(true);
  const reader = await pageOf('install', { golden: 'three-hosts-debian' }, { mayStart: false });
  expect(startIsOff(reader, 'Install on 3 hosts')).toBe(true);
  const refused = { refused: { code: 'findings-block' }, why: { code: 'risks', values: { count: 2 } } };
  const blocked = await pageOf('install', { golden: 'three-hosts-debian' }, refused);
  expect(blocked).toContain('2 risks must be accepted or fixed first.');
  expect(startIsOff(blocked, 'Install on 3 hosts')).toBe(true);
});

const nothing: Inventory = {
  ...{ release: '', namespace: false, pods: 0, claims: [], crds: [], keptCrds: [], storageClasses: [] },
  ...{ webhooks: [], clusterRoles: [], marks: [], dns: [] },
};
const uninstall = async (reading: InventoryResult, language: 'en' | 'zh' = 'en') => {
  const { plan } = goldenInput('uninstall-rainbond');
  const sections = uninstallSections(plan, { hosts: 'no', names: 'yes' }, reading);
  return textOf(await pageOf('uninstall-rainbond', { golden: 'uninstall-rainbond', language }, { sections }));
};

test('does not show an unreachable cluster as empty', async () => {
  const text = await uninstall({ ok: false, problem: 'node-1: timeout' });
  expect(text).toContain('node-1: timeout');
  expect(text).not.toContain('No claims');
});

test('omits the size of a volume claim that has none', async () => {
  const claims = [
    { name: 'sized', bytes: 10 * 2 ** 30, storageClass: 'nfs-client', kept: false },
    { name: 'unsized', bytes: null, storageClass: '', kept: true },
  ];
  const inventory = { ok: true as const, inventory: { ...nothing, claims } };
  const en = await uninstall(inventory);
  expect(en).toContain('sized 10 GiB, nfs-client: its data is deleted');
  expect(en).toContain('unsized no class: its volume is released and retained');
  expect(await uninstall(inventory, 'zh')).toContain('卷将解除绑定并保留');
});

const move = (search: Record<string, string>, change: Partial<ReviewPageProps> = {}, language: 'en' | 'zh' = 'en') => {
  const golden = search.to === 'back' ? 'migrate-console-back' : 'migrate-console';
  const sections = consoleMigrationSections(
    goldenInput(golden).plan,
    migrateConsole.form.parse({ host: 'node-2', to: search.to }),
  );
  return pageOf(
    'migrate-console',
    { golden, search: { host: 'node-2', ...search }, language },
    { sections, ...change },
  );
};

test('the Rainbond console migration review lists what is overwritten and what is kept', async () => {
  const html = await move({});
  expect(html).toContain('Move the console into console-in-docker');
  expect(html).toContain('copied into database console at 10.0.0.51');
  expect(html).toContain('Users must sign in again');
  expect(startIsOff(html, 'Move the console…')).toBe(false);
  const back = await move({ to: 'back' });
  expect(back).toContain('The migrated console is deleted from the cluster');
  expect(back).toContain('The console database and all its data');
  expect(startIsOff(back, 'Roll back…')).toBe(false);
});

test('shows an invalid field’s error and disables Start', async () => {
  const html = await move({ port: '70000' });
  expect(html).toContain('Enter an integer from 1 to 65535');
  expect(html).not.toContain('role="tree"');
  expect(startIsOff(html, 'Move the console…')).toBe(true);
});

test('every Rainbond console migration error shows a message and disables Start', async () => {
  const own = [
    'no-cluster',
    'no-ssh',
    'no-such-host',
    'runner-no-ssh',
    'no-kubeconfig',
    'no-password',
    'console-there',
  ];
  const compilers = compileErrorCodes.filter((code) => /^(no-|console-)/.test(code));
  for (const language of languages) {
    const { operations: texts, runbook } = await readMessages(language);
    const told = { ...runbook.errors, ...texts['migrate-console'].refused };
    for (const code of [...own, ...compilers]) expect(told, `${language} ${code}`).toHaveProperty(code);
  }
  const why = { code: 'no-such-host', values: { host: 'node-9' } };
  const html = await move({}, { book: null, refused: { code: 'not-compiled' }, why });
  expect(html).toContain('no host node-9 with an SSH credential');
  expect(startIsOff(html, 'Move the console…')).toBe(true);
});

const removal = async (gone: boolean, language: 'en' | 'zh' = 'en') => {
  const golden = 'remove-host';
  const { plan } = goldenInput(golden);
  const [host] = plan.hosts as [PlanHost];
  const look: PreRemovalState = {
    ...{ nodes: { 'node-1': !gone, 'node-2': true }, etcd: {}, members: {}, alone: ['web/by-hand'] },
    held: (['now', 'never', 'several'] as const).map((why) => ({
      ...{ pod: `web/${why}`, budget: `${why}-budget`, why, healthy: 1, needed: 2 },
    })),
    local: [
      { pod: 'web/cache', bytes: 300 * 2 ** 20 },
      { pod: 'web/unmeasured', bytes: null },
      { pod: 'web/nothing', bytes: 0 },
    ],
    volumes: [{ name: 'pvc-1', claim: 'web/data', bytes: 10 * 2 ** 30 }],
    room: { asked: { cpu: 4, memory: 8 * 2 ** 30 }, free: { cpu: 1.5, memory: 2 ** 30 } },
  };
  const against = [{ code: 'unreachable' as const, values: { host: host.name, problem: 'timeout' } }];
  const sections = removalSections(plan, host, gone, look, against);
  const search = { host: host.name, gone: gone ? 'yes' : 'no' };
  return textOf(await pageOf('remove-host', { golden, search, language }, { sections }));
};

test('host removal lists the data that is lost, with sizes and remedies', async () => {
  const text = await removal(false);
  expect(text).toContain('web/by-hand');
  expect(text).toContain('pvc-1 10 GiB, claim web/data');
  expect(text).toContain('web/cache: 300 MiB');
  expect(text).not.toContain('web/nothing');
  expect(text).toContain('web/now is blocked by disruption budget now-budget: 1 pods are healthy, 2 required');
  expect(text).toContain('node-3 is unreachable and won’t be updated');
  expect(text).toContain('kubectl uncordon node-1');
  const gone = await removal(true);
  expect(gone).toContain('the data is lost with the host');
  expect(gone).not.toContain('never-budget');
  for (const language of languages) expect(await removal(false, language)).not.toMatch(/operations\.|undefined/);
});

test('every host removal error has a message', async () => {
  for (const language of languages) {
    const { operations: texts } = await readMessages(language);
    expect(Object.keys(texts['remove-host'].refused).sort(), language).toEqual([...refusalCodes].sort());
  }
});

test('shows a fix’s file changes as a diff', async () => {
  const sections: Section[] = [
    {
      ...{ title: { text: 'change', values: { path: '/etc/hosts', on: ['node-1', 'node-2'] } }, lines: [] },
      difference: [{ kind: 'removed', text: '203.0.113.9 node-2' }],
    },
  ];
  const html = await pageOf('fix', { golden: 'uninstall-rainbond' }, { sections });
  expect(html).toContain('Changes to /etc/hosts on node-1, node-2');
  expect(html).toContain('- 203.0.113.9 node-2');
});

const upgrade = async (language: 'en' | 'zh' = 'en', change: Partial<PreUpgradeState> = {}) => {
  const golden = 'upgrade-kubernetes';
  const { plan } = goldenInput(golden);
  const held = (['now', 'never', 'several'] as const).map((why) => ({
    ...{ pod: `web/${why}`, budget: `${why}-budget`, why, healthy: 1, needed: 2 },
  }));
  const none = { cpu: 0, memory: 0 };
  const look: PreUpgradeState = {
    running: { oldest: 'v1.36.3', newest: 'v1.36.3', kubelet: 'v1.36.3' },
    ...{ etcd: '3.6.8', containerd: '2.3.6', ill: ['node-9'], strangers: ['by-hand'], atOnce: 2, since: 0 },
    drains: {
      'node-4': {
        ...{ nodes: {}, etcd: {}, members: {}, alone: ['web/by-hand'], held, room: { asked: none, free: none } },
        local: [{ pod: 'web/cache', bytes: 1 }],
        volumes: [{ name: 'pvc-1', claim: 'web/data', bytes: 1 }],
      },
    },
    deprecated: [
      { api: 'networking.k8s.io/v1beta1', resource: 'servicecidrs', removedIn: 37, by: ['old-operator'] },
      { api: 'example.k8s.io/v1beta1', resource: 'later', removedIn: 38, by: [] },
    ],
    helm: [{ name: 'web/shop', apis: ['networking.k8s.io/v1beta1'] }],
    ...change,
  };
  const unfit = (['runs', 'older', 'skips', 'unknown'] as const).map((why, index) => ({
    ...{ version: `v1.3${index}.1`, why, first: why === 'skips' ? 'v1.37.3' : '' },
  }));
  const runbook = goldenRunbook(golden);
  const against = [{ code: 'ill' as const, values: { hosts: 'node-9' } }];
  const about = { plan, version: 'v1.37.3', look, unfit, index: goldenBundle(golden), runbook };
  const sections = upgradeSections(about, against);
  return textOf(await pageOf('upgrade-kubernetes', { golden, search: { version: 'v1.37.3' }, language }, { sections }));
};

test('shows the risk acceptance field only if the operation has risks', async () => {
  const shown = { golden: 'upgrade-kubernetes' };
  const accept = 'I accept the listed risks';
  expect(await pageOf('upgrade-kubernetes', shown)).not.toContain(accept);
  const why = { code: 'risks', values: { count: 1 } };
  expect(await pageOf('upgrade-kubernetes', shown, { why })).toContain(accept);
  expect(await pageOf('upgrade-kubernetes', { ...shown, search: { accept: 'yes' } })).toContain(accept);
});

test('Kubernetes upgrade lists removed APIs with their users, blockers and the rollback limit', async () => {
  const text = await upgrade();
  expect(text).toContain('networking.k8s.io/v1beta1 servicecidrs: written by old-operator; in Helm releases web/shop');
  expect(text).not.toContain('example.k8s.io');
  expect(text).toContain(
    'v1.32.1 isn’t available yet: Kubernetes upgrades one minor version at a time. Upgrade to v1.37.3 first',
  );
  expect(text).toContain('web/never: PodDisruptionBudget never-budget requires all 2 pods to be available');
  expect(text).toContain('registry.k8s.io/kube-apiserver:v1.37.3');
  expect(text).toContain('etcd 3.6.8 is first upgraded to a newer patch');
  expect(text).toContain('After the last control plane is upgraded to v1.37.3, you can’t roll back to v1.36.3');
  expect(await upgrade('en', { deprecated: [], helm: null })).toContain('No API version that this upgrade removes');
  for (const language of languages) expect(await upgrade(language)).not.toMatch(/operations\.|undefined/);
});

test('every Kubernetes upgrade error has a message', async () => {
  for (const language of languages) {
    const { operations: texts } = await readMessages(language);
    expect(Object.keys(texts['upgrade-kubernetes'].refused).sort(), language).toEqual([...upgradeRefusals].sort());
  }
});

const newerRainbond = async (change: Partial<Plan> = {}, language: 'en' | 'zh' = 'en', version = '6.9.8') => {
  const golden = 'upgrade-rainbond';
  const plan = { ...goldenInput(golden).plan, ...change };
  const look = { running: null, ill: [{ name: 'rbd-api', ready: 0, wanted: 2 }], nodes: ['node-9'] };
  const releases = { found: '6.9.3', version };
  const known = { plan, rainbond: plan.rainbond as Rainbond, index: goldenBundle(), runbook: goldenRunbook(golden) };
  const sections = rainbondSections({ ...known, ...releases, look });
  return textOf(await pageOf(golden, { golden, search: { version }, language }, { sections }));
};

test('Rainbond upgrade lists unhealthy components, downtime and the rollback limit', async () => {
  const text = await newerRainbond();
  expect(text).toContain('rbd-api: 0 of 2 pods ready');
  expect(text).toContain('Node node-9 isn’t Ready');
  expect(text).toContain('Slipway backs up MySQL');
  expect(text).toContain('you can’t roll back to 6.9.3');
  expect(text).toContain('Gateways are replaced one at a time');
  expect(await newerRainbond({}, 'en', '6.9.4')).toContain('All 3 gateways are replaced at once');
  const database = databaseSchema.parse({ kind: 'external', host: '10.0.0.51' });
  const external = await newerRainbond({ database });
  expect(external).toContain('Slipway doesn’t back up the databases console, region at 10.0.0.51:3306');
  expect(external).not.toContain('Slipway backs up MySQL');
  for (const language of languages)
    for (const change of [{}, { database }, { database: databaseSchema.parse({ kind: 'built-in' }) }])
      expect(await newerRainbond(change, language)).not.toMatch(/operations\.|undefined/);
});

test('every Rainbond upgrade error has a message', async () => {
  for (const language of languages) {
    const { operations: texts } = await readMessages(language);
    expect(Object.keys(texts['upgrade-rainbond'].refused).sort(), language).toEqual([...rainbondRefusals].sort());
  }
});
