import { expect, test, vi } from 'vitest';
import type { PlanHost } from '@/lib/plan/schema';
import { goldenInput } from '@/lib/runbook/testing';
import type { Part } from './inspect';
import { prepareNfsSwitch } from './prepare';

const { plan } = goldenInput('switch-nfs');
let parts: Record<string, Part> = {};
vi.mock('@/lib/cluster/installed', () => ({ loadInstalledState: async () => ({ plan, revision: 3 }) }));
vi.mock('./inspect', () => ({ partOf: async ({ name }: PlanHost) => parts[name] }));
// The primary is this plan's only control plane, so the SSH check must always succeed.
vi.mock('../reached-host', () => ({ reach: async () => '' }));

const primary = { role: 'primary', hasVolumes: true, copied: 0 };
const secondary = { role: 'secondary', hasVolumes: true, copied: 1_800_000_000 };
const empty = { role: '', hasVolumes: false, copied: 0 };
const silent = { problem: 'timeout' };
const prepared = (old: Part, next: Part, gone: 'yes' | 'no') => {
  parts = { 'node-1': old, 'node-2': next };
  return prepareNfsSwitch('p', { gone });
};

test.each<[string, Part, Part, 'yes' | 'no']>([
  ['unreachable', primary, silent, 'no'],
  ['no-copy', silent, empty, 'yes'],
  ['no-copy', silent, { ...secondary, copied: 0 }, 'yes'],
  ['other-unreachable', silent, secondary, 'no'],
  ['still-there', primary, secondary, 'yes'],
  ['other-empty', empty, secondary, 'no'],
  ['not-following', primary, primary, 'no'],
])('refuses an NFS switchover with the code %s', async (code, ...asked) => {
  expect(await prepared(...asked)).toMatchObject({ runbook: null, why: { code } });
});

test.each<[string, string, Part, Part, 'yes' | 'no']>([
  ['both servers are healthy', 'what.orderly', primary, secondary, 'no'],
  ['a switchover was interrupted', 'what.orderly', secondary, primary, 'no'],
  ['the primary is off', 'what.since', silent, secondary, 'yes'],
  ['the primary has a new disk', 'what.since', empty, secondary, 'yes'],
  ['the standby never synchronized', 'what.own', silent, primary, 'yes'],
])('when %s, the review shows %s', async (_, text, old, next, gone) => {
  const { runbook, sections } = await prepared(old, next, gone);
  expect(runbook?.nfsPrimary).toBe('node-2');
  expect(runbook?.steps.some(({ action }) => action === 'switch-nfs-hand-over')).toBe(gone === 'no');
  const [lost] = (await sections?.())?.[1]?.lines ?? [];
  expect(lost?.text).toBe(text);
  if (text === 'what.since') expect(lost?.values?.at).toBe('2027-01-15 08:00:00 UTC');
});
