import { expect } from '@playwright/test';
import type { MonthEvent } from '../../lab/bad-month/draw';
import { Ledger, type Span } from '../../lab/bad-month/ledger';
import type { TemplateCluster } from '../template/cluster';
import { firstHosts } from '../template/hosts';
import { claimOf } from '../template/workloads';
import { startWriters } from '../testing/lost-host';
import { addOrder, waitForOrders } from '../testing/reference-app';
import { startContinuousWriter, type Writer } from '../testing/writer';
import { type Month, patiently } from './month';

export const appNames = ['orders', 'files'] as const;
export type AppName = (typeof appNames)[number];
export type AppWrites = { claim: string; ledger: Ledger; writer: Writer; acknowledgedAt: number[] };

/** Clients of Rainbond's MySQL and of etcd, for one event. `rolledBack` spans the API writes that an etcd restore may discard. */
export type PlatformWrites = { database: Writer; api: Writer; rolledBack?: Span };

/** The clients run for hours, on the same processors as the cluster. */
const pauseMs = 1_000;

export async function startAppWrites({ entry, apps }: TemplateCluster, name: AppName): Promise<AppWrites> {
  const claim = await claimOf(name === 'orders' ? apps.orders.database : apps.files.pods);
  const ledger = new Ledger(await waitForOrders(entry, apps[name]));
  const first = ledger.last + 1;
  const acknowledgedAt: number[] = [];
  async function write(index: number): Promise<boolean> {
    await addOrder(entry, apps[name], first + index);
    ledger.acknowledge(first + index);
    acknowledgedAt.push(Date.now());
    return true;
  }
  // The ledger finds lost writes, so stopping needs no read.
  const writer = startContinuousWriter(pauseMs, {
    write: (index) => write(index).catch(() => false),
    collect: async () => [],
  });
  return { claim, ledger, writer, acknowledgedAt };
}

/** The longest time without an acknowledged write between `since` and now. */
export function longestGapMs({ acknowledgedAt }: AppWrites, since: number): number {
  const times = [...acknowledgedAt.filter((at) => at > since), Date.now()];
  return Math.max(...times.map((at, index) => at - (times[index - 1] ?? since)));
}

export function startPlatformWrites(
  { facts }: TemplateCluster,
  { target, overlap }: MonthEvent,
): Promise<PlatformWrites> {
  const bystander = firstHosts.find((name) => name !== target && name !== overlap?.target) ?? '';
  return startWriters(facts, bystander, pauseMs);
}

/** Waits for three writes, because the first may have been in flight already. */
export async function expectProgress(writer: Writer, name: string): Promise<void> {
  const options = { ...patiently, intervals: [250], message: `${name} acknowledges writes` };
  for (let count = 0; count < 3; count++) await expect.poll(writer.last, options).toBeGreaterThan(writer.last());
}

export async function expectWritesToResume({ writes, restoring }: Month, platform: PlatformWrites): Promise<void> {
  await Promise.all([
    ...appNames.filter((name) => name !== restoring).map((name) => expectProgress(writes[name].writer, name)),
    expectProgress(platform.database, 'MySQL'),
    expectProgress(platform.api, 'the Kubernetes API'),
  ]);
}

/** Also stops the platform's clients. */
export async function expectNothingLost(month: Month, platform: PlatformWrites): Promise<void> {
  const { entry, apps } = month.cluster;
  await expectWritesToResume(month, platform);
  for (const name of appNames) {
    const { ledger } = month.writes[name];
    const upTo = ledger.last;
    const stored = await waitForOrders(entry, apps[name]);
    expect(ledger.reconcile(stored, upTo), `writes to ${name}`).toEqual({ lost: [], notRolledBack: [] });
  }
  const [database, api] = await Promise.all([platform.database.stop(), platform.api.stop()]);
  const { began = 0, ended = 0 } = platform.rolledBack ?? {};
  expect(database.lost, 'lost writes to MySQL').toEqual([]);
  expect(
    api.lost.filter((id) => id <= began || id > ended),
    'lost writes to etcd',
  ).toEqual([]);
  if (platform.rolledBack) expect(api.lost, 'writes that the etcd restore discarded').not.toEqual([]);
}
