import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openPlanList } from '@/components/plans/testing';
import { button, fill, user } from '@/components/ui/testing/dom';
import { blocking, findingsOf } from '@/lib/plan/findings';
import { roles } from '@/lib/plan/schema';
import { buildPlan, outside } from '@/lib/plan/testing/build-plan';
import { field, openEditor, step, undo } from './testing';

/** Estimated user time in ms: per keystroke, and to find the next control. */
const keyMs = 30;
const findMs = 400;
/** Roughly how long planning takes with Rainbond's guide. */
const mostSeconds = 90;

const radio = (name: string) => screen.getByRole('radio', { name: (label) => label.startsWith(name) });

test(`a user can enter the Rainbond guide’s three-node plan within ${mostSeconds} s`, async () => {
  let spentMs = 0;
  const press = (control: HTMLElement) => {
    spentMs += findMs;
    return user.click(control);
  };
  const write = (input: HTMLElement, text: string) => {
    spentMs += findMs + keyMs * text.length;
    return fill(input, text);
  };
  const vip = '10.77.0.100';
  const list = openPlanList();
  await press(button('start with an empty plan'));
  await write(screen.getByLabelText('Cluster name'), 'guide');
  await press(button('Create plan'));
  const editor = openEditor(await list.created());

  await write(screen.getByLabelText('Paste hosts'), 'node-[1-3] 10.77.0.[11-13]');
  await press(button('Add 3 hosts'));
  for (const [index, rack] of ['Rack A', 'Rack B', 'Rack C'].entries()) {
    await press(button(`More about node-${index + 1}`));
    await write(field(`hosts.${index}.failureDomain`), rack);
    await press(button(`More about node-${index + 1}`));
  }

  await press(step('Entry'));
  await press(within(screen.getByRole('group', { name: /^Applications/ })).getByText('Virtual IP with Keepalived'));
  await write(field('entry.application.address'), vip);
  await press(radio('Same as the application entry'));

  await press(step('Kubernetes'));
  await press(radio('kubeadm'));
  await write(field('kubernetes.version'), 'v1.36.2');

  await press(step('Storage'));
  await press(radio('External NFS server'));
  await write(field('storage.server'), '10.77.0.60');
  await write(field('storage.path'), '/srv/rainbond');

  await press(step('Registry'));
  await press(radio('External'));
  await write(field('registry.address'), 'registry.corp.example');

  await press(step('Database'));
  await press(radio('External MySQL'));
  await write(field('database.host'), '10.77.0.50');
  await write(field('database.user'), 'rainbond');

  await press(step('Rainbond'));
  await press(radio('Rainbond 6.x'));
  await write(field('rainbond.domainSuffix'), 'apps.corp.example');

  await press(step('etcd'));
  await press(radio('The Kubernetes etcd'));

  const plan = await editor.saved();
  expect(plan.hosts.map(({ name, address, failureDomain }) => [name, address, failureDomain])).toEqual([
    ['node-1', '10.77.0.11', 'Rack A'],
    ['node-2', '10.77.0.12', 'Rack B'],
    ['node-3', '10.77.0.13', 'Rack C'],
  ]);
  for (const host of plan.hosts) expect(new Set(host.roles)).toEqual(new Set(roles));
  expect(plan.domains.map(({ kind }) => kind)).toEqual(['rack', 'rack', 'rack']);
  expect(plan).toMatchObject({
    name: 'guide',
    entry: { api: { kind: 'application-entry' }, application: { kind: 'keepalived', address: vip } },
    kubernetes: { distribution: 'kubeadm', version: 'v1.36.2' },
    storage: { kind: 'external-nfs', server: '10.77.0.60', path: '/srv/rainbond' },
    etcd: { kind: 'kubernetes' },
    registry: { kind: 'external', address: 'registry.corp.example' },
    database: { kind: 'external', host: '10.77.0.50', user: 'rainbond' },
    rainbond: { kind: '6.x', domainSuffix: 'apps.corp.example' },
  });
  expect(spentMs / 1000).toBeLessThan(mostSeconds);

  // Only missing credentials, a missing bundle or unsupported options may block this plan.
  const findings = blocking(findingsOf({ plan, facts: {}, bundle: null }));
  const allowed = ['plan.ssh.credential', 'plan.unsupported', 'plan.bundle.missing', 'plan.service.credential'];
  expect(findings.map(({ id }) => id).filter((id) => !allowed.includes(id))).toEqual([]);
});

test('applies a suggested fix, and Ctrl+Z undoes it', async () => {
  openEditor(buildPlan(['all', 'all', 'all'], { ...outside, etcd: { kind: 'kubernetes' } }));
  await user.click(step('Rainbond'));
  await user.click(radio('Rainbond 5.17'));
  const ha = screen.getByRole('checkbox', { name: /^High availability \(enableHA\)/ });
  await user.click(ha);
  const form = screen.getByRole('region', { name: 'Rainbond' });
  const card = () =>
    [...form.querySelectorAll<HTMLElement>(':scope > *')].findLast((part) =>
      part.textContent.includes('plan.rainbond.ha'),
    );
  expect(card()).toHaveTextContent('enableHA: true');
  await user.click(button('Apply fix', card()));
  expect(ha).toBeChecked();
  expect(card()).toBeUndefined();
  await undo();
  expect(ha).not.toBeChecked();
  expect(card()).toBeVisible();
});
