import { readdir, stat } from 'node:fs/promises';
import path from 'node:path';
import { field } from '../testing/journey';
import { type LabFacts, lab } from '../testing/lab';
import { acceptHosts, type Platform } from './platform';

/** Starts a spare host, and opens a rehearsal plan for it in production's Slipway. */
export async function planRehearsal(production: Platform, key: string, spare: string): Promise<Platform> {
  const { page, running } = production;
  await lab.run('up', spare);
  const all: LabFacts = JSON.parse(await lab.run('plan'));
  const facts = { ...all, hosts: all.hosts.filter(({ name }) => name === spare) };
  await page.goto(`${running.url}/recovery`);
  await page.getByText('Rehearsal', { exact: true }).click();
  await page.getByRole('button', { name: /^Use target/ }).click();
  const form = page.getByRole('region', { name: 'Backup target', exact: true });
  await form.getByLabel('Recovery key').fill(key);
  await form.getByLabel('Source of restic').fill(facts.bundle);
  await form.getByRole('button', { name: 'Create rehearsal plan' }).click();
  await page.waitForURL(/\/plans\/[0-9a-f-]{36}/, { timeout: 180_000 });
  await field(page, 'hosts.0.address').fill(facts.hosts[0]?.address ?? '');
  const rehearsal = { ...production, facts };
  await acceptHosts(rehearsal);
  return rehearsal;
}

/** Includes folders, because their times also reveal a lock that was created and removed again. */
export async function modificationTimes(folder: string): Promise<Record<string, number>> {
  const times: Record<string, number> = {};
  for (const name of await readdir(folder, { recursive: true }))
    times[name] = (await stat(path.join(folder, name))).mtimeMs;
  return times;
}
