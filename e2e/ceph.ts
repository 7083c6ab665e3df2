import type { Page } from '@playwright/test';
import { acceptRisk, openStep } from './journey';
import { choose } from './rainbond';

/** Ceph in the editor, for lab hosts with a disk. */

export async function chooseCeph(page: Page): Promise<void> {
  await openStep(page, 'Storage');
  await choose(page, /^Storage$/, /^Ceph on empty disks/);
  await page.getByRole('radio', { name: /^ceph-fuse/ }).check();
}

export const disksOf = (page: Page, host: string) => page.getByRole('group', { name: `Disks of ${host}` });

export async function giveDisk(page: Page, host: string): Promise<void> {
  await disksOf(page, host)
    .getByRole('checkbox', { name: /20 GiB/ })
    .check();
  await acceptRisk(page, `Ceph overwrites a disk of ${host}`, 'It was made for this test');
}

/** The plan still has the disk that this host was lost with. */
export const dropDisk = (page: Page, host: string) =>
  disksOf(page, host)
    .getByRole('checkbox', { name: /^\/dev/ })
    .click();
