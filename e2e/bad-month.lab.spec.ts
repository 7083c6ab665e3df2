import { test } from '@playwright/test';
import { formatEvent, type Kind, type MonthEvent } from '../lab/bad-month/draw';
import { failureReport, schedulesOf } from '../lab/bad-month/schedule';
import { backUp, restoreEtcd, restoreVolume } from './bad-month/backups';
import { expectCleanAndHealthy, expectRedundancy } from './bad-month/checks';
import { cutPower, fillDisks, killSlipway, loseHost, undoFaults } from './bad-month/faults';
import {
  drillHost,
  isUpgraded,
  maintainHost,
  replaceHost,
  restartHost,
  upgradeKubernetes,
} from './bad-month/host-operations';
import { namespacesAndClaims } from './bad-month/inspect';
import { type Action, type Month, readHealth } from './bad-month/month';
import {
  expectNothingLost,
  expectWritesToResume,
  type PlatformWrites,
  startAppWrites,
  startPlatformWrites,
} from './bad-month/writes';
import { templateCluster } from './template/cluster';
import { expectArchiveIntact } from './template/workloads';

/** Failures and operations from a seed, on the template cluster under writes (docs/develop/bad-month.md). */

const actions: Record<Kind, Action> = {
  'host-failure': loseHost('kill'),
  partition: loseHost('cut'),
  'power-cut': cutPower,
  'full-disk': fillDisks,
  'slipway-killed': killSlipway,
  restart: restartHost,
  maintenance: maintainHost,
  'replaced-host': replaceHost,
  drill: drillHost,
  backup: backUp,
  'volume-restore': restoreVolume,
  'etcd-restore': restoreEtcd,
  'kubernetes-upgrade': upgradeKubernetes,
};

let month: Month | undefined;
/** Set while an event runs. A hook prints it, so that a timeout does too. */
let report = '';

test.afterEach(() => {
  if (report) console.log(report);
});
test.afterAll(() => Promise.all([month?.writes.orders.writer.stop(), month?.writes.files.writer.stop()]));

const cluster = templateCluster();

async function beginMonth(): Promise<Month> {
  // An open page would take processor time from the cluster.
  await cluster.page.goto('about:blank');
  await undoFaults(cluster);
  const failedRuns = (await readHealth(cluster)).problems.filter(({ kind }) => kind === 'run-failed');
  const begun = {
    cluster,
    inherited: [...(await namespacesAndClaims()), ...failedRuns.map(({ id }) => id)],
    writes: { orders: await startAppWrites(cluster, 'orders'), files: await startAppWrites(cluster, 'files') },
  };
  await expectRedundancy(begun);
  return begun;
}

function perform(current: Month, event: MonthEvent, platform: PlatformWrites): Promise<void> {
  console.log(`${new Date().toISOString()} ${formatEvent(event)}`);
  const meanwhile = async () => event.overlap && perform(current, event.overlap, platform);
  return actions[event.kind](current, { ...event, platform, meanwhile });
}

async function performAndCheck(current: Month, event: MonthEvent): Promise<void> {
  const platform = await startPlatformWrites(cluster, event);
  await expectWritesToResume(current, platform);
  await perform(current, event, platform);
  await test.step('redundancy returns', () => expectRedundancy(current));
  await test.step('nothing temporary is left, and the health shown is true', () => expectCleanAndHealthy(current));
  // Last, because a rebuild or a cleanup could lose data too.
  await test.step('no acknowledged write is lost', () => expectNothingLost(current, platform));
}

for (const schedule of schedulesOf(process.env))
  for (const [index, event] of schedule.events.entries()) {
    const number = index + 1;
    if (number < schedule.from) continue;
    test(`${schedule.name}, event ${number}: ${formatEvent(event)}`, async () => {
      test.setTimeout(150 * 60_000);
      const isKept = process.env.SLIPWAY_E2E_KEEP || process.env.SLIPWAY_E2E_PLAN;
      report = failureReport(schedule, number, isKept && cluster.plan);
      month ??= await beginMonth();
      const impossible = event.kind === 'kubernetes-upgrade' && (await isUpgraded());
      if (!impossible) await performAndCheck(month, event);
      // Not after each event: starting the application would rebuild replicas that must return while it is stopped.
      if (number === schedule.events.length) await expectArchiveIntact(cluster);
      report = '';
      test.skip(impossible, 'the cluster already runs the lab’s newest Kubernetes');
    });
  }
