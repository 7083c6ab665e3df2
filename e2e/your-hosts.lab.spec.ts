import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, globSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '@playwright/test';
import { nextStage, resultSchema, type StageName } from '../bin/your-hosts/result';
import { withMachineResults } from '../docs/tools/machine-results';
import { reopenPlatform, savePlatformForReuse } from './recovery/kept';
import { applyLabInstallSetup, newSlipway, type Platform, planName } from './recovery/platform';
import { owner } from './testing/journey';
import { lab } from './testing/lab';
import { bundleWithRainbond } from './testing/rainbond';
import { writeYourHostsFiles } from './testing/your-hosts-files';

/** Runs `./slipway test scenario your-hosts` on lab hosts. Each test continues where the previous one stopped. */
test.describe.configure({ mode: 'serial' });

const kept = process.env.SLIPWAY_E2E_PLAN;
const labFolder = path.resolve(process.env.LAB_DIR ?? '.lab');
const folder = path.join(labFolder, 'your-hosts');
const resultFile = path.join(folder, 'result.json');
const program = path.resolve('slipway');
const stop = new AbortController();
let platform: Platform;
let token: string;

const result = () => resultSchema.parse(JSON.parse(readFileSync(resultFile, 'utf8')));
const skipIfPassed = (stage: StageName) =>
  test.skip(existsSync(resultFile) && result().stages[stage]?.state === 'passed');

async function runUntil(stage: StageName): Promise<void> {
  const files = 'plan.yaml --secrets secrets.yaml --image-archive postgres.tar --out .';
  const call = `test scenario your-hosts ${files} --accept-new-host-keys --drill-hosts node-1 --erase ${planName} --until ${stage}`;
  const env = { ...process.env, SLIPWAY_URL: platform.running.url, SLIPWAY_TOKEN: token };
  const child = spawn(program, call.split(' '), { cwd: folder, env, signal: stop.signal });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      output += text;
      process.stdout.write(text);
    });
  const [code] = await once(child, 'close');
  expect(code, output.slice(-3000)).toBe(0);
}

test.beforeAll(async ({ browser }) => {
  if (kept) ({ platform } = await reopenPlatform(browser, kept));
  else {
    await bundleWithRainbond('mysql');
    platform = await newSlipway(browser, await lab.fresh(3));
    if (process.env.SLIPWAY_E2E_KEEP) await savePlatformForReuse(platform, {});
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder);
    await writeYourHostsFiles(folder, platform.facts, (await lab.run('reference-app')).trim());
  }
  const { page, running } = platform;
  await page.close();
  console.log(`SLIPWAY_E2E_PLAN=${running.url} SLIPWAY_DATA=${running.dataDir}`);
  const env = { ...process.env, SLIPWAY_DATA: running.dataDir };
  token = execFileSync(program, ['people', 'create-token', owner.email, '--role', 'owner'], {
    env,
    encoding: 'utf8',
  }).trim();
});
test.afterAll(async () => {
  stop.abort();
  if (!kept) await lab.end(platform?.running);
});

test('installs the plan', async () => {
  skipIfPassed('install');
  await Promise.all([runUntil('install'), applyLabInstallSetup(platform)]);
});

test('deploys PostgreSQL, drills, backs up and resets', async () => {
  skipIfPassed('reset');
  await runUntil('reset');
});

test('restores the platform after the shared folder has lost its data', async () => {
  skipIfPassed('restore');
  // A reset erases Longhorn's data, but not external storage such as this folder.
  if (!result().stages.restore) {
    const shared = path.join(labFolder, 'shared');
    expect(globSync('**/pg_control', { cwd: shared })).not.toEqual([]);
    for (const name of readdirSync(shared)) rmSync(path.join(shared, name), { recursive: true });
    expect(await lab.ssh('node1', 'ls -A /srv/shared')).toBe('');
  }
  await Promise.all([runUntil('restore'), applyLabInstallSetup(platform)]);
});

test('finds the rows of the backup', async () => {
  skipIfPassed('verify');
  await runUntil('verify');
});

test('the result has no secret, name or address, and doesn’t count as real machines', () => {
  const text = readFileSync(resultFile, 'utf8');
  console.log(JSON.stringify(result()));
  expect(nextStage(result())).toBeUndefined();
  expect(text).not.toMatch(new RegExp(`\\d+(\\.\\d+){3}|node-?\\d|${planName}|\\w{32}`));
  expect(result().machines).toMatchObject(Array(3).fill({ system: 'debian', container: true }));
  const page = readFileSync('docs/reference/support.md', 'utf8');
  expect(withMachineResults(page, [result()], 'en')).toBe(withMachineResults(page, [], 'en'));
});
