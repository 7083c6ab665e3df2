import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import planImport from '@/cli/commands/plan-import';
import { testContext } from '@/cli/testing';
import { readChosenSource } from '@/components/ui/read-chosen-file';
import { addHosts } from '../hosts/add-hosts';
import { parseHostLines } from '../hosts/parse-host-lines';
import { newPlan } from '../new-plan';
import type { Plan } from '../schema';
import { hostsOfText } from './hosts-of-text';
import { importAny } from './import-any';

const folder = path.join(import.meta.dirname, 'cases');
const files = globSync('*/*', { cwd: folder }).sort();

/** Runs `slipway plan import FILE --json`. Returns null if the file is rejected. */
async function byCommand(file: string): Promise<Record<string, unknown> | null> {
  let printed = '';
  const context = await testContext(folder);
  const print = (text: string) => {
    printed += text;
  };
  const code = await planImport.run({ ...context, print }, [file], { json: true }).catch(() => null);
  return code === null ? null : JSON.parse(printed);
}

/** Simulates selecting or dropping a file in the web UI. */
async function dropped(file: string) {
  const content = new File([readFileSync(path.join(folder, file))], path.basename(file));
  const read = await readChosenSource(content);
  if ('error' in read) throw new Error(read.error.code);
  return { text: read.text, name: content.name, encoding: read.encoding };
}

const machines = (hosts: Plan['hosts']) => hosts.map(({ address, ssh }) => `${address}:${ssh.port}`).toSorted();
const withoutTexts = (entries: object[]) => entries.map((entry) => ({ ...entry, text: undefined }));

test.each(files)('%s imports identically through the CLI, a file drop, a paste and the editor', async (file) => {
  const command = await byCommand(file);
  const { text, name, encoding } = await dropped(file);
  const drop = importAny(text, name, encoding);
  const pasted = importAny(text).imported;
  const inEditor = hostsOfText(text, name, encoding);
  if (!drop.imported) {
    expect([command, pasted]).toEqual([null, null]);
    return expect(inEditor?.hosts ?? []).toEqual([]);
  }
  const { plan, notCarriedOver, guesses } = drop.imported;
  expect(command).toMatchObject({ format: drop.format, plan: JSON.parse(JSON.stringify(plan)) });
  const said = command as { notCarriedOver: object[]; guesses: object[] };
  expect(withoutTexts(said.notCarriedOver)).toEqual(withoutTexts(notCarriedOver));
  expect(withoutTexts(said.guesses)).toEqual(withoutTexts(guesses));
  // Pasted text has no file name to derive the plan name from.
  expect({ ...pasted?.plan, name: '' }).toEqual({ ...plan, name: '' });
  expect(pasted?.notCarriedOver).toEqual(notCarriedOver);
  const added = inEditor
    ? inEditor.hosts.filter((_, index) => !inEditor.nonMembers.has(index))
    : addHosts(newPlan('x', 'empty'), parseHostLines(text).hosts, { roles: [], ssh: {} }).plan.hosts;
  expect(machines(added)).toEqual(machines(plan.hosts));
});
