import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { button, chooseFile, fill, user } from '@/components/ui/testing/dom';
import { newPlan } from '@/lib/plan/new-plan';
import { requestedPlan } from '@/lib/plan/plan-request';
import { buildPlan } from '@/lib/plan/testing/build-plan';
import { field, openEditor, pasteHosts } from '../testing';

test('reports an invalid pasted line by number, and adds valid hosts', async () => {
  const editor = openEditor(newPlan('pasted', 'empty'));
  await fill(screen.getByLabelText('Paste hosts'), '127.0.0.1\nnode-2 10.77.0.300\nnode-3 10.77.0.13');
  expect(within(screen.getByRole('list', { name: 'Detected hosts' })).getByText(/^Line 2:/)).toBeVisible();
  await pasteHosts('node-1 10.77.0.11\nnode-2 10.77.0.12\nnode-3 10.77.0.13');
  expect((await editor.saved()).hosts).toHaveLength(3);
  expect(field('hosts.2.name')).toHaveValue('node-3');
});

test('reads a GB 18030 file and notes that the encoding was detected', async () => {
  openEditor(newPlan('pasted', 'empty'));
  await chooseFile('lib/plan/import/cases/encodings/hosts-gb18030.csv');
  expect(await screen.findByText(/List of hosts: 1 host/)).toBeVisible();
  expect(screen.getByText(/The file encoding was detected automatically/)).toBeVisible();
});

/** Sample input for the paste preview, covering added, inferred, skipped and unreadable entries. */
const pastes = {
  'jump-host': [
    'Host gate',
    ' HostName 198.51.100.7',
    ' IdentityFile ~/.ssh/ops',
    'Host db_1',
    ' HostName 10.3.0.1',
    ' ProxyJump gate',
  ],
  columns: ['Box,Where,Who', 'a,b,c', 'd,e,f'],
};
for (const [language, words] of [
  ['en', { add: 'Add hosts', label: 'Paste hosts', left: 'Not imported', error: /found the columns Box/ }],
  ['zh', { add: '批量添加主机', label: '粘贴主机', left: '未导入的内容', error: /找到的列为 Box/ }],
] as const) {
  for (const scheme of ['light', 'dark'] as const) {
    test(`previews pasted hosts (${language}, ${scheme})`, async () => {
      openEditor(buildPlan(['all']), { language, scheme });
      await user.click(button(words.add));
      const text = screen.getByLabelText(words.label);
      await fill(text, pastes['jump-host'].join('\n'));
      expect(await screen.findByRole('checkbox', { name: /db-1/ })).toBeChecked();
      // The jump host is unchecked by default, but can still be selected.
      expect(screen.getByRole('checkbox', { name: /gate/ })).not.toBeChecked();
      expect(screen.getByRole('list', { name: words.left })).toHaveTextContent('gate');
      await fill(text, pastes.columns.join('\n'));
      expect((await screen.findByText(words.error)).closest('[role=alert]')).toBeVisible();
    });
  }
}

test('a column of pasted hosts can be corrected', async () => {
  openEditor(newPlan('pasted', 'empty'));
  await fill(
    screen.getByLabelText('Paste hosts'),
    '| Box | Front | Back |\n|---|---|---|\n| k8s-a | 203.0.113.1 | 10.4.0.1 |',
  );
  expect(await screen.findByText('root@203.0.113.1')).toBeVisible();
  await user.selectOptions(screen.getByRole('combobox', { name: 'Column 3: Back' }), 'address');
  expect(await screen.findByText('root@10.4.0.1')).toBeVisible();
});

test('a Rainbond plan completes a pasted table’s roles, and previews the changes', async () => {
  const editor = openEditor(requestedPlan({ name: 'pasted', template: 'empty', rainbond: true }));
  await fill(
    screen.getByLabelText('Paste hosts'),
    'name,ip,role\na,10.0.0.1,master\nb,10.0.0.2,worker\nc,10.0.0.3,worker',
  );
  expect(await screen.findByText(/^Added to b: control plane, etcd/)).toBeVisible();
  await user.click(screen.getByText('Add 3 hosts'));
  for (const host of (await editor.saved()).hosts) expect(host.roles).toContain('mysql');
});
