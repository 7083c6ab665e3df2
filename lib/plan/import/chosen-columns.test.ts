import { expect, test } from 'vitest';
import type { ColumnChoices } from './columns';
import { importCsv } from './import-csv';

const sideBySide = 'name,IP,name,IP\na,10.0.0.1,c,10.0.0.3\nb,10.0.0.2,d,10.0.0.4';
const lists = 'role,IP1,IP2\nmaster,10.0.0.1,10.0.0.3\nworker,10.0.0.2,10.0.0.4';

test.each<[string, string, ColumnChoices, number[]]>([
  ['the right of two tables', sideBySide, { 1: 'ignore', 2: 'ignore', 3: 'name', 4: 'address' }, [3, 4]],
  ['the left of two tables', sideBySide, { 3: 'ignore', 4: 'ignore' }, [1, 2]],
  ['the stacked table of the preview', sideBySide, { 1: 'name', 2: 'address' }, [1, 3, 2, 4]],
  ['a joined column by number', lists, { 3: 'ignore' }, [1, 2]],
  ['a joined column by title', lists, { IP1: 'ignore', IP2: 'address' }, [3, 4]],
  ['one role’s column', 'master,worker\n10.0.0.1,10.0.0.3\n10.0.0.2,10.0.0.4', { 1: 'address', 2: 'ignore' }, [1, 2]],
  ['the end of a range', 'name,Start IP,End IP\na,10.0.0.1,10.0.0.3', { 2: 'ignore', 3: 'address' }, [3]],
])('column choices can refer to %s', (_title, text, choices, hosts) => {
  const addresses = importCsv(text, 'x', choices).imported?.plan.hosts.map(({ address }) => address);
  expect(addresses).toEqual(hosts.map((last) => `10.0.0.${last}`));
});

test('refuses a column only if neither layout has it', () => {
  expect(importCsv(sideBySide, 'x', { 3: 'name' }).imported?.plan.hosts).toMatchObject([{ name: 'c' }, { name: 'd' }]);
  expect(importCsv(sideBySide, 'x', { 5: 'name' }).errors).toMatchObject([{ code: 'noSuchColumn' }]);
});
