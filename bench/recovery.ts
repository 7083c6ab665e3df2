import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { chromium, expect } from '@playwright/test';
import {
  backUp,
  replaceHosts,
  restorePlatform,
  setTarget,
  slipwayFromBackup,
  startBackup,
  waitForBackup,
} from '../e2e/recovery/backups';
import {
  entryOf,
  firstNode,
  installPlatform,
  inVolume,
  newSlipway,
  type Platform,
  volumeListing,
} from '../e2e/recovery/platform';
import { loginOf, signIn } from '../e2e/smoke/ready';
import { planAddress } from '../e2e/testing/journey';
import { lab } from '../e2e/testing/lab';
import { bundleWithRainbond } from '../e2e/testing/rainbond';
import { settingAnnotations } from '../lib/recovery/claim-settings';
import { realRestic, startTargetServer, type TargetServer } from '../lib/recovery/testing/servers';
import type { RunState } from '../lib/runs/view';
import { browserOptions } from './parts/browser';
import { cpuSecondsOf, processTreePss } from './parts/process-tree';
import { cookieOf, fetchRunView } from './parts/viewers';
import { measureVolumeBackups } from './parts/volume-backups';

/**
 * `./slipway bench recovery`: measures backup and restore on one lab host, with SLIPWAY_E2E_RECOVERY_MIB (default 1024)
 * of random data in an application's volume.
 *
 * - `backup_ratio`: the volume's backup time relative to plain restic, with the same data size, Go settings and
 *   S3 server.
 * - `restore_ratio`: the restore time on a new host relative to the install time.
 * - Memory of Slipway and restic, during a backup of a quarter of the data and a backup of entirely new data.
 *
 * Measured before the install:
 * - `bad_restores`: inconsistent restores out of SLIPWAY_E2E_RECOVERY_TRIALS (default 20) paused PostgreSQL backups.
 * - `bad_live_restores`: the same count without pausing, as a control.
 * - The figures of parts/volume-transfers.ts.
 */
const mib = Number(process.env.SLIPWAY_E2E_RECOVERY_MIB ?? 1024);
const run = promisify(execFile);
const fill = (size: number) => `head -c ${size}M /dev/urandom | split -b 4M - data-; sync -f .`;

async function latestRun({ page, running }: Platform): Promise<{ id: string; state: RunState }> {
  const [latest] = await (await page.request.get(`${running.url}/api/v1/runs`)).json();
  return latest;
}

/** Backs up `size` MiB of new data, and returns what Slipway and its child processes used. */
async function measureBackup(platform: Platform, size: number): Promise<{ peakMib: number; cpuSeconds: number }> {
  const { page, running, facts } = platform;
  await inVolume(facts, fill(size));
  await startBackup(page);
  // A user's browser doesn't share processors with the host.
  const runPage = page.url();
  await page.goto('about:blank');
  const before = cpuSecondsOf(running.pid());
  let peak = 0;
  do {
    await sleep(1000);
    try {
      peak = Math.max(peak, processTreePss(running.pid()));
    } catch {
      // A process exited during sampling.
    }
  } while (['queued', 'running'].includes((await latestRun(platform)).state));
  const cpuSeconds = Number((cpuSecondsOf(running.pid()) - before).toFixed(1));
  await page.goto(runPage);
  await waitForBackup(page);
  return { peakMib: Math.round(peak / 2 ** 20), cpuSeconds };
}

/** Returns the duration of each step of the latest run in seconds, and prints a timeline. */
async function stepSeconds(platform: Platform): Promise<Map<string, number>> {
  const { page, running } = platform;
  const { id } = await latestRun(platform);
  const { steps } = await fetchRunView({ origin: running.url, cookie: await cookieOf(page), runId: id });
  const times = steps
    .flatMap(({ id: step, attempts }) => {
      const { startedAt, finishedAt } = attempts.at(-1) ?? {};
      return startedAt && finishedAt ? [{ step, startedAt, seconds: (finishedAt - startedAt) / 1000 }] : [];
    })
    .sort((a, b) => a.startedAt - b.startedAt);
  for (const { step, startedAt, seconds } of times)
    process.stderr.write(
      `${((startedAt - (times[0]?.startedAt ?? 0)) / 1000).toFixed(1)}\t${seconds.toFixed(1)}\t${step}\n`,
    );
  return new Map(times.map(({ step, seconds }) => [step, seconds]));
}

async function plainResticSeconds({ port, user, password }: TargetServer): Promise<number> {
  const cwd = await mkdtemp(path.join(tmpdir(), 'slipway-bench-'));
  const env = { RESTIC_PASSWORD: 'bench', AWS_ACCESS_KEY_ID: user, AWS_SECRET_ACCESS_KEY: password };
  const program = await realRestic();
  const restic = (...words: string[]) =>
    run(program, ['--no-cache', '--repo', `s3:http://127.0.0.1:${port}/plain`, ...words], {
      cwd,
      env: { ...process.env, ...env },
    });
  try {
    await run('sh', ['-c', fill(mib)], { cwd });
    await restic('init');
    const began = Date.now();
    await restic('backup', '.');
    return (Date.now() - began) / 1000;
  } finally {
    await rm(cwd, { recursive: true });
  }
}

await bundleWithRainbond('mysql');
const s3 = await startTargetServer('s3');
const browser = await chromium.launch(browserOptions());
let platform = await newSlipway(browser, await lab.fresh(1));
try {
  const { page, running, facts } = platform;
  const volumes = await measureVolumeBackups(Number(process.env.SLIPWAY_E2E_RECOVERY_TRIALS ?? 20));
  const install = await installPlatform(platform);
  const login = await loginOf(page, running.url, planAddress(page).split('/').at(-1) ?? '');
  const shop = await (await signIn(entryOf(facts), login)).deploy('shop');
  // Without its own file, the test server refuses to start on the restored volume, which isn't empty.
  await shop.write('saved');
  const key = await setTarget(page, s3);
  // The lab limits Go programs on hosts to one thread, whereas plain restic uses every core.
  await lab.ssh(firstNode(facts), "echo 'unset GOMAXPROCS GOGC' > /root/.bashrc");
  expect(await lab.ssh(firstNode(facts), 'env')).not.toContain('GOMAXPROCS');
  // Rainbond's own volumes would be saved at the same time as the measured one.
  const setOtherVolumes = (method: string) =>
    lab.kubectl(
      firstNode(facts),
      `-n rbd-system annotate pvc --all --overwrite ${settingAnnotations.method}=${method}`,
    );
  await setOtherVolumes('exclude');
  // The first backup loads code, which would look like memory growth.
  await backUp(page);
  const small = await measureBackup(platform, mib / 4);
  const large = await measureBackup(platform, mib);
  const backup = (await stepSeconds(platform)).get('back-up-volume/volume-1');
  if (!backup) throw new Error('the run has no step for the volume');
  const plain = await plainResticSeconds(s3);
  process.stderr.write(
    `backup: ${backup} s, plain restic: ${plain} s, memory: ${small.peakMib} and ${large.peakMib} MiB\n`,
  );
  await setOtherVolumes('auto');
  await backUp(page);
  const files = await volumeListing(facts);

  await running.stop(page);
  platform = await slipwayFromBackup(browser, facts, s3, key);
  await replaceHosts(platform);
  const restore = await restorePlatform(platform);
  await stepSeconds(platform);
  expect(await volumeListing(platform.facts)).toBe(files);
  console.log(
    JSON.stringify({
      restore_ratio: Number((restore / install).toFixed(2)),
      backup_ratio: Number((backup / plain).toFixed(2)),
      ...volumes,
      peak_memory_mib: large.peakMib,
      peak_memory_quarter_mib: small.peakMib,
      slipway_cpu_s: large.cpuSeconds,
      slipway_cpu_quarter_s: small.cpuSeconds,
      ...{ install_s: install, restore_s: restore, backup_s: backup, plain_restic_s: plain, data_mib: mib },
    }),
  );
} finally {
  await lab.end(platform.running, platform.page, s3);
  await browser.close();
}
