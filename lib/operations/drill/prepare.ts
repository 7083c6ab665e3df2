import type { z } from 'zod';
import { readCurrentApplications, readCurrentHealth } from '@/lib/cluster/cluster-now';
import type { Health } from '@/lib/cluster/health/health';
import { madeCluster } from '@/lib/cluster/installed';
import { hasFix } from '@/lib/cluster/installed-fixes';
import { distributionOf } from '@/lib/modules/of-plan';
import { modelOf } from '@/lib/plan/availability/model';
import { lastGoodBackup } from '@/lib/recovery/last-good-backup';
import { CompileError } from '@/lib/runbook/compile-error';
import { factsOf } from '@/lib/store/facts';
import { getPlan } from '@/lib/store/plans';
import { parseHostNames } from '../named-hosts';
import { type PreparedOperation, refusal } from '../prepared';
import { readCluster } from '../upgrade-kubernetes/inspect';
import { findDrillBlocker } from './candidates';
import { compileDrill } from './compile';
import type { drill } from './operation';
import { probesOf } from './predict';
import { drillRisks, drillSections } from './sections';
import { parseUrls } from './urls';

const dayMs = 24 * 3600_000;

/** A drill fails the host's replicas, and Longhorn neither reuses nor rebuilds them on a disk beyond its limit. */
const hostsTooFullToRebuild = ({ problems }: Health): string[] =>
  problems.flatMap(({ capability }) =>
    capability?.detail.key === 'volumeDisksFull' ? String(capability.detail.values.overLimit).split(', ') : [],
  );

/** Uses the installed plan and the cluster's current state. */
export async function prepareDrill(planId: string, form: z.output<typeof drill.form>): Promise<PreparedOperation> {
  const [newest, made] = await Promise.all([getPlan(planId), madeCluster(planId)]);
  const { plan, revision } = made?.installed ?? { plan: newest.document, revision: newest.revision };
  const refuse = (...why: Parameters<typeof refusal>) => ({ plan, revision, form, ...refusal(...why) });
  if (!distributionOf(plan).made) return refuse('not-ours');
  if (!made) return refuse('no-cluster');
  if (made.installed.state !== 'succeeded') return refuse('unfinished');
  const asked = parseHostNames(plan, form.only);
  if (asked.unknown.length > 0) return refuse('no-such-host', { names: asked.unknown.join(', ') });
  const parsed = parseUrls(form.urls);
  if ('code' in parsed) return refuse(parsed.code, parsed.values);
  const { urls } = parsed;
  if (urls.length > 0 && !probesOf(plan).includes('application')) return refuse('no-entry');

  const facts = await factsOf(plan.hosts);
  const model = modelOf(plan, facts);
  const hosts = plan.hosts
    .filter(({ name }) => asked.names.length === 0 || asked.names.includes(name))
    .map((host) => ({ name: host.name, obstacle: findDrillBlocker(plan, model, host) }));
  const skipped = hosts.flatMap(({ name, obstacle }) => (obstacle ? [{ name, obstacle }] : []));
  const names = hosts.flatMap(({ name, obstacle }) => (obstacle ? [] : [name]));
  const [first] = skipped;
  if (first && (asked.names.length > 0 || names.length === 0)) return refuse(first.obstacle, { host: first.name });

  const [reading, health, backup] = await Promise.all([
    readCluster(made),
    readCurrentHealth(planId),
    lastGoodBackup(planId),
  ]);
  if (!reading.ok) return refuse('unasked', { problem: reading.problem });
  const { ill, drains } = reading.look;
  if (ill.length > 0) return refuse('unhealthy', { names: ill.join(', ') });
  if (!health?.whole) return refuse('not-whole');
  const full = hostsTooFullToRebuild(health).filter((name) => names.includes(name));
  if (full.length > 0) return refuse('disks-full', { names: full.join(', ') });
  const minutes = Number(form.minutes);
  const risks = drillRisks(model, names, {
    localClaims: names.flatMap((name) => drains[name]?.volumes ?? []).flatMap(({ claim }) => claim || []),
    backedUp: backup !== null && Date.now() - backup.at < dayMs,
  });
  try {
    return {
      ...(risks.length > 0 && form.accept === 'no' ? refuse('risks') : { plan, revision, form }),
      runbook: compileDrill(plan, facts, names, minutes * 60, urls),
      sections: async () =>
        drillSections(plan, model, {
          names,
          skipped,
          minutes,
          risks,
          urls,
          components: await readCurrentApplications(planId),
          gatewayRetries: hasFix(made.installed, 'gateway-failover'),
        }),
    };
  } catch (error) {
    if (error instanceof CompileError) return refuse(error.code, error.values);
    throw error;
  }
}
