import { expect } from '@playwright/test';
import type { MonthEvent } from '../../lab/bad-month/draw';
import type { Span } from '../../lab/bad-month/ledger';
import type { StoredReport } from '../../lib/watch/reports';
import type { TemplateCluster } from '../template/cluster';
import type { AppName, AppWrites, PlatformWrites } from './writes';

/** What events and checks share. */
export type Month = {
  cluster: TemplateCluster;
  /** These clients write for the whole month, so a loss is found even several events later. */
  writes: Record<AppName, AppWrites>;
  /** The newest backup, if it has both applications' volumes. */
  backup?: { id: string; spans: Record<AppName, Span> };
  /** The application that a volume restore has stopped. */
  restoring?: AppName;
  /** Namespaces, claims and failed runs from before the first event. */
  inherited: string[];
};

/** An event in progress. Its action calls `meanwhile` at the worst moment, which performs the overlapping event, if any. */
export type Occurrence = MonthEvent & { platform: PlatformWrites; meanwhile(): Promise<void> };
export type Action = (month: Month, event: Occurrence) => Promise<void>;

export const patiently = { timeout: 15 * 60_000, intervals: [3_000] };

export const readHealth = ({ api }: TemplateCluster) => api.send<StoredReport>('GET', 'health');

/** Waits for a matching health report that is newer than this call. */
export async function expectHealth(cluster: TemplateCluster, expected: Record<string, unknown>): Promise<void> {
  const since = Date.now();
  await expect(async () => {
    const report = await readHealth(cluster);
    expect(report, 'the health that Slipway shows').toMatchObject(expected);
    expect(report.checkedAt).toBeGreaterThan(since);
  }).toPass(patiently);
}
