import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openPlanList } from './testing';

test('the empty plan list shows each template’s fault tolerance', () => {
  openPlanList();
  for (const [name, lines] of [
    [
      'Highly available Rainbond on three hosts',
      ['tolerates 1 host failure', 'not 2 host failures: etcd needs 2 of 3 members'],
    ],
    ['Three hosts', ['tolerates 1 host failure', 'not 2 host failures: etcd needs 2 of 3 members']],
    ['Six hosts', ['tolerates 1 host or 1 rack failure', '2 host failures: tolerates 12 of 15 combinations']],
  ] as const) {
    const items = within(screen.getByRole('region', { name })).getAllByRole('listitem');
    expect(items.map((item) => item.textContent)).toEqual(lines);
  }
});
