import { screen, waitFor } from '@testing-library/react';
import { expect, test } from 'vitest';
import { type Appearance, chooseFile, fill, mount, unexpectedAction, user } from '@/components/ui/testing/dom';
import { ImportDialog } from './import-dialog';

const openDialog = (appearance?: Appearance) =>
  mount(
    <ImportDialog
      wanted="any"
      credentials={[]}
      importPlan={unexpectedAction}
      createCredential={unexpectedAction}
      onClose={() => {}}
    />,
    appearance,
  );

const heading = (name: string | RegExp) => screen.findByRole('heading', { name });
const hosts = 'node-1 10.0.0.1\nnode-2 10.0.0.2\n';

test('reports a syntax error with its line, and clears it on valid input', async () => {
  openDialog();
  const content = screen.getByLabelText('File contents');
  await fill(content, 'schemaVersion: 2\nname: [\n');
  expect(screen.getByRole('alert')).toHaveTextContent('Slipway plan: this can’t be imported yet');
  expect(screen.getByRole('alert')).toHaveTextContent('Line 3, column 1: invalid YAML');
  await fill(content, 'apiVersion: v1\nkind: Pod\n');
  expect(screen.getByRole('alert')).toHaveTextContent('Unrecognized format: found kind: Pod (v1).');
  await fill(content, hosts);
  expect(screen.queryByRole('alert')).toBeNull();
  expect(await heading('List of hosts: 2 hosts')).toBeVisible();
});

test('rejects a 10 MB file and preserves the current input', async () => {
  openDialog();
  await fill(screen.getByLabelText('File contents'), hosts);
  await chooseFile(new File(['a: b\n'.repeat(2_000_000)], 'large.yaml'));
  expect(await screen.findByRole('alert')).toHaveTextContent(
    'The file has 10,000,000 bytes, and the limit is 1,048,576.',
  );
  expect(screen.getByLabelText('File contents')).toHaveValue(hosts);
});

test('renders in Chinese and dark mode without untranslated keys', async () => {
  openDialog({ language: 'zh', scheme: 'dark' });
  await chooseFile('lib/plan/import/samples/rke-cluster.yml');
  expect(await heading('RKE1：4 台主机')).toBeVisible();
  expect(screen.getByRole('dialog')).not.toHaveTextContent(/(plans?|editor)\.[a-z]+[A-Z.]/);
});

test.each([
  ['en', { table: 'List of hosts: 2 hosts', guessed: /Inferred: 2 values/, columns: /found the columns Box/ }],
  ['zh', { table: '主机列表：2 台主机', guessed: /推测的内容：2 项/, columns: /找到的列为 Box/ }],
] as const)('reads a spreadsheet and reports unrecognized columns (%s)', async (language, words) => {
  openDialog({ language });
  await chooseFile('lib/plan/import/cases/spreadsheets/english.csv');
  expect(await heading(words.table)).toBeVisible();
  expect(await heading(words.guessed)).toBeVisible();
  await chooseFile('lib/plan/import/cases/spreadsheets/other-titles.csv');
  await waitFor(() => expect(screen.getByRole('alert')).toHaveTextContent(words.columns));
});

test('a host list gets Rainbond unless Kubernetes only is selected', async () => {
  openDialog();
  await fill(screen.getByLabelText('File contents'), `${hosts}node-3 10.0.0.3`);
  expect(await screen.findByText(/Longhorn .* MySQL on three hosts · Rainbond 6/)).toBeInTheDocument();
  await user.click(screen.getByLabelText('Kubernetes only'));
  expect(screen.getByText(/without Rainbond$/)).toBeVisible();
});
