import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { button, fill, user } from '@/components/ui/testing/dom';
import { openPlanList } from './testing';

test('the empty plan list shows each template’s fault tolerance', () => {
  openPlanList();
  for (const [name, lines] of [
    [
      'Highly available Rainbond on three hosts',
      ['tolerates 1 host failure', 'not 2 host failures: etcd needs 2 of 3 members'],
    ],
    ['Rainbond on six hosts', ['tolerates 1 host failure', '2 host failures: tolerates 12 of 15 combinations']],
    ['Rainbond on nine hosts', ['tolerates 1 host failure', '2 host failures: tolerates 30 of 36 combinations']],
  ] as const) {
    const items = within(screen.getByRole('region', { name })).getAllByRole('listitem');
    expect(items.map((item) => item.textContent)).toEqual(lines);
  }
});

test.each([
  ['Use: Highly available Rainbond on three hosts', 3, '6.x'],
  ['Use: Rainbond on nine hosts', 9, '6.x'],
  ['try Rainbond on one host', 1, '6.x'],
  ['paste hosts and let Slipway assign roles', 0, '6.x'],
  ['Kubernetes only', 3, 'none'],
])('“%s” creates a plan with %i hosts, Rainbond %s and no racks', async (start, count, kind) => {
  const list = openPlanList();
  await user.click(button(start));
  await fill(screen.getByLabelText('Cluster name'), 'prod');
  const asks = count > 0 && kind !== 'none';
  if (asks) await fill(screen.getByLabelText(new RegExp(`^Host ${count}`)), '10.0.0.9');
  await user.click(screen.getByText('Create plan'));
  const plan = await list.created();
  expect(plan).toMatchObject({ rainbond: { kind }, domains: [], hosts: Array(count).fill({ failureDomain: '' }) });
  expect(plan.hosts.at(-1)?.address ?? '').toBe(asks ? '10.0.0.9' : '');
});
