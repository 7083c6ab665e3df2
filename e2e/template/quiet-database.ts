import { expect, test } from '@playwright/test';
import { quote } from '../../lib/text/quote';
import { addOrder, databasePod, startOrdering, waitForOrders } from '../testing/reference-app';
import { slowPollOptions } from '../testing/volume-writer';
import { backUpFromSnapshots } from './backup';
import type { TemplateCluster } from './cluster';
import { kubectl, waitUntilWhole } from './hosts';
import { claimOf } from './workloads';

const inVolume = (script: string) => kubectl(`exec ${databasePod} -- sh -ec ${quote(`cd "$PGDATA"; ${script}`)}`);
const readPages = () => inVolume('cat quiet/*.page');

/**
 * A stale copy needs a file whose last write falls between Longhorn's flush and its snapshot, which is rare for one table.
 * So a second store overwrites a thousand files in turn, and flushes only its log, which commits the file system's journal.
 */
const startPageWriter = () =>
  inVolume(`rm -rf quiet; mkdir quiet; cd quiet; touch running
for page in $(seq 0 999); do echo 000000 > $page.page; done
( count=100000
  while [ -e running ]; do
    for _ in 1 2; do count=$((count + 1)); echo $count 1<> $((count % 1000)).page; done
    echo $count | dd of=log conv=fsync; sleep 0.03
  done
  touch stopped ) < /dev/null > /dev/null 2>&1 &`);

async function stopPageWriter(): Promise<void> {
  await inVolume('rm quiet/running');
  await expect(() => inVolume('ls quiet/stopped quiet/log')).toPass({ timeout: 120_000 });
}

/** Excludes all other volumes meanwhile, because each would add a clone to every backup. */
async function withOnlyClaim({ api }: TemplateCluster, name: string, work: () => Promise<void>): Promise<void> {
  const { volumes } = await api.send<{ volumes: Record<string, string>[] }>('GET', 'backups/volumes');
  const others = volumes.filter(({ claim, method }) => claim !== name && method === 'auto');
  const annotate = (change: string) =>
    Promise.all(
      others.map(({ namespace, claim }) => kubectl(`-n ${namespace} annotate --overwrite pvc ${claim} ${change}`)),
    );
  try {
    await annotate('slipway.io/backup=exclude');
    await work();
  } finally {
    await annotate('slipway.io/backup-');
  }
}

export function testQuietDatabase(cluster: TemplateCluster): void {
  const title = 'databases that go quiet during a backup restore their last commit from each of the next three';
  test(title, { tag: '@quiet-database' }, async () => {
    const { api, apps, entry, facts } = cluster;
    const claim = await claimOf(apps.orders.database);
    const volume = `default/${claim}`;
    const orders = () => waitForOrders(entry, apps.orders);
    const nextId = async () => ((await orders()).at(-1) ?? 0) + 1;
    const web = (await kubectl(`get deployments -l ${apps.orders.web} -o name`)).trim();
    const backups: string[] = [];

    await withOnlyClaim(cluster, claim, async () => {
      await api.idle();
      await startPageWriter();
      const writer = startOrdering(entry, apps.orders, await nextId());
      const untilSnapshot = async () => {
        await writer.goesOn();
        const run = await api.start('back-up-platform');
        await run.logs(`${volume}: cloning snapshot`);
        return run;
      };
      const run = await untilSnapshot().finally(() => Promise.all([writer.stop(), stopPageWriter()]));
      await run.endsAs('succeeded');
      // After a checkpoint, PostgreSQL's log no longer repairs a stale table.
      await kubectl(`exec ${web} -- psql -Xw -c CHECKPOINT`);
      while (backups.length < 3) backups.push(await backUpFromSnapshots(cluster, [claim]));
    });

    const committed = [await orders(), await readPages()];
    for (const [index, backup] of backups.entries()) {
      // These changes would remain if the restore did nothing.
      await expect(async () => addOrder(entry, apps.orders, await nextId())).toPass(slowPollOptions);
      await inVolume('echo later > quiet/0.page');
      await (await api.start('restore-volume', { backup, volume, current: 'overwrite' })).endsAs('succeeded');
      expect([await orders(), await readPages()], `backup ${index + 1} after the last commit`).toEqual(committed);
    }
    await inVolume('rm -r quiet');
    await waitUntilWhole(facts);
  });
}
