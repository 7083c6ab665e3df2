import type { z } from 'zod';
import { loadInstalledState } from '@/lib/cluster/installed';
import { askCluster } from '@/lib/cluster/open-reader';
import { withPinnedReleases } from '@/lib/cluster/pinned-releases';
import type { Plan } from '@/lib/plan/schema';
import { backupSettings } from '@/lib/recovery/settings';
import { locationOf } from '@/lib/recovery/target';
import { loadKubeadmCluster } from '../installed-by-kubeadm';
import { type PreparedOperation, type ReviewMessage, refusal, type Section } from '../prepared';
import { chosenControlPlane } from '../reached-host';
import { unfinishedRestore } from '../restore-platform/progress';
import { readRainbond } from '../upgrade-rainbond/inspect';
import { inspectVolumes } from '../volumes/inspect';
import { plannedMethod, plannedMethods } from '../volumes/save';
import { nameOf } from '../volumes/steps';
import { compilePlatformBackup, dumpedDatabase, type PlatformBackupOptions } from './compile';
import type { backUpPlatform } from './operation';
import { retentionOf } from './retention';

export async function preparePlatformBackup(
  planId: string,
  asked: z.output<typeof backUpPlatform.form>,
): Promise<PreparedOperation> {
  const found = await loadKubeadmCluster(planId);
  if (found.refusal) return { ...found.refusal, form: asked };
  const { revision } = found;
  const plan = withPinnedReleases(found.plan, await loadInstalledState(planId));
  // Half-restored data must not become the newest backup.
  const restoring = await unfinishedRestore(planId);
  if (restoring !== null) return { plan, revision, form: asked, ...refusal('restoring', { number: restoring }) };
  const host = await chosenControlPlane(plan, asked.host);
  const known = { plan, revision, form: { host: host.name } };
  const target = (await backupSettings(planId))?.target;
  const look = target && (await inspectVolumes(planId));
  if (look && 'problem' in look) return { ...known, ...refusal('unreadable', look) };
  const remote = target && look ? { location: locationOf(target), ...look } : null;
  const saved = remote ? await withRunningVersions(planId, plan) : plan;
  const order = { plan: saved, host, remote, keep: await retentionOf(planId) };
  return { ...known, runbook: compilePlatformBackup(order), sections: async () => sectionsOf(order) };
}

/** A backup can be restored only onto the versions that wrote it, which may have been changed outside Slipway. */
async function withRunningVersions(planId: string, plan: Plan): Promise<Plan> {
  const [server, rainbond] = await Promise.all([
    askCluster(planId, (api) => api.get<{ gitVersion?: string }>('/version')).catch(() => null),
    plan.rainbond.kind === 'none' ? null : readRainbond(planId),
  ]);
  const installed = await loadInstalledState(planId, {
    kubernetes: server?.gitVersion ? [server.gitVersion] : [],
    rainbond: rainbond?.ok && rainbond.look.running ? [rainbond.look.running.newest] : [],
  });
  return withPinnedReleases(installed?.plan ?? plan, installed);
}

const lines = (...texts: (string | false)[]): ReviewMessage[] => texts.flatMap((text) => (text ? [{ text }] : []));

const externalParts = (plan: Plan) =>
  lines(plan.database.kind === 'external' && 'lacks.database', plan.registry.kind === 'external' && 'lacks.registry');

function sectionsOf({ plan, remote, keep }: PlatformBackupOptions): Section[] {
  const local = lines('has.etcd', dumpedDatabase(plan) !== null && 'has.databases');
  if (!remote)
    return [
      { title: { text: 'has.local' }, lines: local },
      { title: { text: 'lacks.title' }, lines: [...lines('lacks.target'), ...externalParts(plan)] },
    ];
  const { location, volumes, leftOut } = remote;
  const named = (text: string, claims: Parameters<typeof nameOf>[0][]): ReviewMessage[] =>
    claims.length > 0 ? [{ text, values: { claims: claims.map(nameOf) } }] : [];
  return [
    {
      title: { text: 'has.title' },
      lines: [
        ...lines('has.plan'),
        ...local,
        ...lines('has.objects'),
        { text: 'has.where', values: { location, keep: keep.backups } },
      ],
    },
    {
      title: { text: 'volumes.title', values: { count: volumes.length } },
      lines: plannedMethods.flatMap((use) =>
        named(
          `volumes.${use}`,
          volumes.filter((each) => plannedMethod(each, remote) === use),
        ),
      ),
    },
    {
      title: { text: 'lacks.title' },
      lines: [
        ...externalParts(plan),
        ...(['block', 'excluded', 'export', 'disposable'] as const).flatMap((why) =>
          named(
            `lacks.${why}`,
            leftOut.filter((each) => each.why === why),
          ),
        ),
        ...lines('lacks.hosts'),
      ],
    },
  ];
}
