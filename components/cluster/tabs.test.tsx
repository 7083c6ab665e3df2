import type { ReactNode } from 'react';
import { expect, test, vi } from 'vitest';
import { htmlOf } from '@/components/ui/testing';
import type { ClusterView } from '@/lib/cluster/view';
import { addressOf } from '@/lib/operations/operation';
import { type OperationName, operationNames, operations } from '@/lib/operations/registry';
import type { Schedules } from '@/lib/operations/schedules/names';
import { mergeBackups } from '@/lib/operations/snapshots/backup-list';
import type { Snapshots } from '@/lib/operations/snapshots/snapshots-of';
import { componentReleases } from '@/lib/plan/releases/component-releases';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import { BackupsTab } from './backups/backups-tab';
import { ClusterShell } from './cluster-shell';
import { HostsTab } from './hosts/hosts-tab';
import type { InstalledCluster } from './installed-cluster';
import { MaintenanceTab } from './maintenance/maintenance-tab';
import { NoCluster } from './no-cluster';
import { SnapshotNotice } from './notices/snapshot-notice';
import { OverviewTab } from './overview/overview-tab';
import { tabOf } from './tabs';

const day = 86_400_000;
const now = Date.UTC(2027, 0, 1);
const view: ClusterView = {
  ...{ planId: 'p', unreached: [], capabilities: [], rainbond: null, points: [], events: [] },
  api: { state: 'answering', at: now, silentSince: null, problem: '' },
  nodes: [],
  unanswering: [],
  disks: [],
  vips: [],
  protection: [],
  openNamespaces: [],
  etcdSpace: { bytes: 100_000_000, used: 40_000_000, of: 2 ** 31, full: false },
  certificates: [{ kind: 'api', host: 'node-2', endsAt: now + 10 * day }],
};
vi.mock('next/navigation', () => ({ useRouter: () => ({}), usePathname: () => '/plans/p/cluster/hosts' }));
vi.mock('@/lib/realtime/use-live', () => ({ useLive: () => ({ view, connection: { kind: 'live' } }) }));

const plan = samplePlan((each) => withRainbond(each));
const refused = async () => ({ ok: false as const, error: { code: 'unexpected' } });
const common = {
  planId: 'p',
  rights: { kubeconfig: true, check: true, start: true },
  actions: { removeSnapshot: refused, scheduleSnapshots: refused, scheduleOperation: refused },
};
const pageOf = (installed: InstalledCluster | null, tab: ReactNode, language: 'en' | 'zh' = 'en') =>
  htmlOf(
    <ClusterShell {...common} name="prod" installed={installed} survivals={[]} serverNow={now}>
      {tab}
    </ClusterShell>,
    language,
  );
const overviewOf = (installed: InstalledCluster, language: 'en' | 'zh' = 'en') =>
  pageOf(
    installed,
    <OverviewTab
      {...common}
      {...{ installed, revision: 1, facts: {}, survivals: [], past: [], schedules: null, replacing: null }}
    />,
    language,
  );
const maintenanceOf = (offered: OperationName[], schedules: Schedules | null = null, language: 'en' | 'zh' = 'en') =>
  pageOf(
    finished,
    <MaintenanceTab
      {...common}
      installed={{ ...finished, plan: samplePlan(() => {}, 'rainbond-three-hosts') }}
      drills={[]}
      {...{ offered, schedules }}
    />,
    language,
  );
const backupsOf = (each: Snapshots, language: 'en' | 'zh' = 'en') =>
  pageOf(
    finished,
    <BackupsTab
      {...common}
      offered={[]}
      list={{
        planId: 'p',
        hasTarget: false,
        restorable: [each.of],
        rights: { ...common.rights, remove: true, admin: true },
        backups: mergeBackups({ catalog: [], own: [], local: each.snapshots, copies: null, runs: [] }),
        actions: {
          removeSnapshot: refused,
          fetchSnapshot: refused,
          deleteClusterBackup: refused,
          retrieveFromBackup: refused,
          refreshBackupList: refused,
        },
      }}
      platform={null}
      scheduledApart={[each]}
      schedules={null}
      notices={<SnapshotNotice planId="p" {...each} />}
    />,
    language,
  );
const failed: InstalledCluster = {
  ...{
    runId: 'r',
    number: 4,
    state: 'failed',
    plan,
    revision: 1,
    releases: componentReleases,
    uninstalledBy: null,
    consoleUrl: null,
  },
  ...{ startedAt: now - day, finishedAt: now - day + 700_000 },
};
const finished: InstalledCluster = { ...failed, state: 'succeeded' };

test('shows the cluster and links to the run when the install failed after creating it', async () => {
  const html = await overviewOf(failed);
  expect(html).toContain('The install isn’t finished');
  expect(html).toContain('Run 4 failed after the cluster was created.');
  expect(html).toContain('href="/plans/p/runs/4"');
  expect(await overviewOf(failed, 'zh')).toContain('集群已建成，但运行 4 随后失败');
  expect(await overviewOf(finished)).not.toContain('isn’t finished');
  expect(await pageOf(null, <NoCluster planId="p" />)).toContain('No cluster yet');
});

test('shows certificates that expire soon, with the expiry date', async () => {
  const html = await overviewOf(finished);
  expect(html).toContain('Certificates expire in 10 days');
  expect(html.replace(/<[^>]+>/g, '')).toMatch(/certificates valid until 2027-01-1\d/);
});

test('lists etcd snapshots with their metadata and reports a failed snapshot', async () => {
  const about = { 'etcd-revision': '4711', 'kubernetes-version': '1.36.8' };
  const snapshot = {
    id: 's1',
    of: 'etcd' as const,
    at: now - day,
    scheduled: true,
    bytes: 52_000_000,
    sealed: { bytes: 1, sha256: '' },
    about,
  };
  const of = 'etcd' as const;
  const some = {
    of,
    snapshots: [snapshot],
    damaged: [],
    schedule: null,
    trouble: { kind: 'failed' as const, number: 9 },
  };
  const html = await backupsOf(some);
  for (const text of ['4711', '1.36.8', 'href="/plans/p/snapshots/s1"', 'href="/plans/p/runs/9"'])
    expect(html).toContain(text);
  const none = { of, snapshots: [], damaged: [], schedule: null, trouble: null };
  expect(await backupsOf(none, 'zh')).toContain('还没有备份');
});

test('MySQL backups are listed with their last transaction, and link to their restore', async () => {
  const about = { 'mysql-gtid': '11111111-2222-4333-8444-555555555555:1-4711', 'mysql-version': '8.4.10' };
  const sealed = { bytes: 1, sha256: '' };
  const backup = { id: 'b1', of: 'mysql' as const, at: now - day, scheduled: true, bytes: 9_000_000, sealed, about };
  const mysql = {
    of: 'mysql' as const,
    snapshots: [backup],
    damaged: [],
    schedule: null,
    trouble: { kind: 'old' as const, at: null },
  };
  const html = await backupsOf(mysql);
  for (const text of ['Last transaction 4711', '8.4.10', 'MySQL backup schedule', 'There is no recent MySQL backup'])
    expect(html).toContain(text);
  expect(html).toContain('href="/plans/p/operations/restore-mysql?snapshot=b1"');
  expect(html).toContain('href="/plans/p/operations/back-up-mysql"');
  expect(html).not.toContain('restore-etcd');
});

test('shows a scheduled task’s next run and why it failed', async () => {
  const night = { hour: 3, zone: 'UTC' };
  const off = { schedule: null, last: null, trouble: null };
  const of = (part: Partial<Schedules['renew-certificates']>, language: 'en' | 'zh' = 'en') =>
    maintenanceOf(
      [],
      {
        'renew-certificates': { ...off, ...part },
        'try-etcd-restore': off,
      },
      language,
    ).then((html) => html.replace(/<style[^>]*>.*?<\/style>/g, '').replace(/<[^>]+>/g, ''));
  expect(await of({})).toContain('Off. Renew the certificates manually');
  expect(await of({ schedule: night })).toContain('Within 24 hours, at 03:00 UTC');
  const last = { number: 7, state: 'failed' as const, at: now - day };
  expect(await of({ last })).not.toContain('The certificates were not renewed');
  expect(await of({ schedule: night, last })).toContain('The certificates were not renewed');
  const problem = { code: 'errors.unreachable', values: { host: 'node-1', address: '10.0.0.1' } };
  const text = await of({ schedule: night, trouble: { at: now, problem } }, 'zh');
  expect(text).toContain('证书未能续期');
  expect(text).toContain('10.0.0.1');
});

test('the Maintenance tab lists each operation once, with destructive operations last', async () => {
  const offered = operationNames.filter(
    (name) => operations[name].offered && tabOf(operations[name]) === 'maintenance',
  );
  const [daily = '', apart = ''] = (await maintenanceOf(offered)).split('aria-label="Destructive actions"');
  for (const name of offered) {
    const count = (html: string) => html.split(`href="${addressOf(operations[name], 'p')}"`).length - 1;
    expect([count(daily), count(apart)], name).toEqual(operations[name].danger === 'destroys' ? [0, 1] : [1, 0]);
  }
  expect(offered).toEqual(expect.arrayContaining(['reset', 'uninstall-rainbond', 'upgrade-kubernetes']));
});

test('the Maintenance tab marks unread versions and lists the newer ones', async () => {
  const html = await maintenanceOf([]);
  expect(html).toContain('(last recorded)');
  expect(html).toMatch(/<ol aria-label="Upgrade in this order".*Kubernetes/);
});

test('offers restart and removal per host, only to authorized users', async () => {
  const hostsOf = (offered: OperationName[]) =>
    pageOf(
      finished,
      <HostsTab {...{ planId: 'p', installed: finished, facts: {}, offered, replacing: null, startPreflight: null }} />,
    );
  const html = await hostsOf(['restart-hosts', 'remove-host']);
  expect(html).toContain('href="/plans/p/operations/restart-hosts?only=node-2"');
  expect(html).toContain('href="/plans/p/operations/remove-host?host=node-2"');
  expect(html).toMatch(/aria-current="page"[^>]*>Hosts</);
  expect(await hostsOf([])).not.toContain('/operations/');
});
