import { createTranslator } from 'next-intl';
import { expect, test } from 'vitest';
import { claimSummaryOf } from '@/lib/cluster/applications/claims';
import { describeProblem } from '@/lib/cluster/health/describe';
import { healthOf } from '@/lib/cluster/health/health';
import { isUndecided } from '@/lib/cluster/health/problem';
import { mysqlGroupSamplePlan as plan, sampleClusterView } from '@/lib/cluster/health/testing';
import { readMessages } from '@/lib/i18n/messages';
import { summarizeClaim, summarizePod } from '@/lib/kubernetes/workloads/summarize';
import { sampleManifest } from '@/lib/operations/back-up-platform/testing/samples';
import { operationLink } from '@/lib/operations/link';
import type { Manifest, SavedPart } from '@/lib/recovery/manifest';
import { samplePodWithClaims } from '@/lib/transfers/volumes/testing/fake-cluster';
import { volumeBackupProblems } from './volume-backups';

const sample = sampleManifest(plan);
const { planId } = sample;
const backup = (saved: Partial<SavedPart>): Manifest => ({
  ...sample,
  parts: { volume_shop_data: { snapshot: '00000000', bytes: 1, files: true, ...saved } },
});
const problemsOf = (...catalog: Manifest[]) =>
  volumeBackupProblems(planId, { target: { kind: 'folder', path: '/mnt' }, catalog });
const liveDatabase = backup({ method: 'live', database: 'Redis', component: '缓存' });

test.each<[Partial<SavedPart>, string[]]>([
  [{ method: 'live', database: 'Redis' }, ['live-database']],
  [{ method: 'live', fallback: 'no-room' }, ['no-room']],
  [{ method: 'snapshot', fallback: 'dump-failed' }, ['dump-failed']],
  [{ method: 'snapshot', database: 'Redis' }, []],
  [{ method: 'live' }, []],
])('a newest copy with %j raises the alerts %j', (saved, reasons) => {
  expect(problemsOf(backup(saved), liveDatabase).map(({ values }) => values.reason)).toEqual(reasons);
});

test('the alert lasts through a backup that misses the volume, and ends once the claim is gone', () => {
  const without = { ...sample, parts: {} };
  const missing: Manifest['missing'] = [{ what: 'volume', name: 'shop/data', why: 'failed', detail: '' }];
  expect(problemsOf({ ...without, missing }, liveDatabase)).toHaveLength(1);
  expect(problemsOf(without, liveDatabase)).toEqual([]);
});

/** @param metadata of the cluster's only claim; null if the claims can't be read */
function healthWithoutTarget(metadata: object | null) {
  const claim = summarizeClaim({
    metadata: { namespace: 'shop', name: 'data', ...metadata },
    spec: { volumeName: 'pv' },
  });
  const claims = claimSummaryOf({ claims: [claim], pods: [summarizePod(samplePodWithClaims('db', ['data']))] });
  const view = { ...sampleClusterView({ plan }), claims: metadata ? claims : undefined };
  return healthOf({ planId, plan, view, upkeep: volumeBackupProblems(planId, null), now: 0, operationLink });
}
const deleted = { deletionTimestamp: new Date(0) };

test.each([
  [{}, ['backup-no-target']],
  [{ namespace: 'rbd-system' }, []],
  [{ annotations: { 'slipway.io/backup': 'exclude' } }, []],
  [deleted, ['claim-terminating', 'backup-no-target']],
  [{ ...deleted, name: 'unused' }, ['backup-no-target']],
])('without a target, a claim with %j raises %j', (metadata, kinds) => {
  expect(healthWithoutTarget(metadata).problems.map(({ kind }) => kind)).toEqual(kinds);
});

test('neither alert is resolved while the claims can’t be read', () => {
  const { undecided } = healthWithoutTarget(null);
  expect(healthWithoutTarget(deleted).problems.map(({ id }) => isUndecided(id, undecided))).toEqual([true, true]);
});

test.each(['en', 'zh'] as const)('the alerts name the volume, component and pod in %s', async (locale) => {
  const t = createTranslator({
    locale,
    messages: await readMessages(locale),
    onError: (error) => expect.fail(error.message),
  });
  const problems = [...problemsOf(liveDatabase), ...healthWithoutTarget(deleted).problems];
  expect(JSON.stringify(problems.map((each) => describeProblem(t, each)))).toMatch(
    /缓存.*shop\/data.*shop\/data.* db .*"1 /,
  );
});
