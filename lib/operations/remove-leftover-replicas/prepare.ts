import type { z } from 'zod';
import { loadInstalledState } from '@/lib/cluster/installed';
import { askCluster } from '@/lib/cluster/open-reader';
import { readInventory } from '@/lib/modules/storage/longhorn/inventory';
import { findLeftovers, type Leftover } from '@/lib/modules/storage/longhorn/leftovers';
import { db } from '@/lib/store/db';
import { getPlan } from '@/lib/store/plans';
import { type PreparedOperation, refusal, type Section } from '../prepared';
import { problemOf } from '../problem-of';
import { chosenControlPlane } from '../reached-host';
import { compileLeftoverRemoval } from './compile';
import { removeLeftoverReplicas } from './operation';

type Form = z.output<typeof removeLeftoverReplicas.form>;

export async function prepareLeftoverRemoval(planId: string, form: Form): Promise<PreparedOperation> {
  const installed = await loadInstalledState(planId);
  if (!installed) {
    const { document: plan, revision } = await getPlan(planId);
    return { plan, revision, form, ...refusal('no-cluster') };
  }
  const { plan, revision } = installed;
  const refuse = (code: string, values = {}) => ({ plan, revision, form, ...refusal(code, values) });
  if (!removeLeftoverReplicas.offered(installed)) return refuse('other-storage');
  const inventory = await askCluster(planId, (api) => readInventory(api)).catch(problemOf);
  if (typeof inventory === 'string') return refuse('unasked', { problem: inventory });
  const host = await chosenControlPlane(plan, '');
  if (!inventory || !host) return refuse('no-cluster');

  const all = findLeftovers(inventory, await etcdRestoreTimes(planId));
  const removable = all.filter(({ verdict }) => verdict !== 'needed');
  const chosen = removable.filter(({ verdict }) => verdict === 'redundant' || form.unverified === 'yes');
  if (chosen.length === 0) return refuse(removable.length > 0 ? 'unverified' : all.length > 0 ? 'needed' : 'none');
  const kept = all.filter((each) => !chosen.includes(each));
  const sections = async () => [...sectionOf('deleted', chosen), ...sectionOf('kept', kept)];
  return { plan, revision, form, runbook: compileLeftoverRemoval(plan, host, chosen), sections };
}

/** Includes failed runs, which may have replaced etcd's data before they stopped. */
async function etcdRestoreTimes(planId: string): Promise<number[]> {
  const runs = await db().run.findMany({ where: { planId, kind: 'restore-etcd' }, select: { createdAt: true } });
  return runs.map(({ createdAt }) => createdAt.getTime());
}

function sectionOf(title: string, leftovers: Leftover[]): Section[] {
  const lines = [...Map.groupBy(leftovers, ({ verdict }) => verdict)].map(([verdict, group]) => ({
    text: `verdicts.${verdict}`,
    below: group.map(({ claim, host, directory }) => ({ text: 'replica', values: { claim, host, directory } })),
  }));
  return lines.length > 0 ? [{ title: { text: title }, lines }] : [];
}
