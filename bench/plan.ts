import { execFileSync } from 'node:child_process';
import { loadavg } from 'node:os';
import { gzipSync } from 'node:zlib';
import { type Browser, chromium, type Page } from '@playwright/test';
import { planToYaml } from '@/lib/plan/document/plan-yaml';
import { type RunningConsole, startConsole } from '../e2e/testing/console';
import { createOwner, importPlan } from '../e2e/testing/journey';
import { applicationsTime } from './parts/application-times';
import { browserOptions } from './parts/browser';
import { type Edit, editTime } from './parts/edit-times';
import { largePlan } from './parts/large-plan';
import { median } from './parts/statistics';

/**
 * `./slipway bench plan`: editor latency. In Node.js: fault tolerance analysis for 10, 100 and 500 hosts, minimal
 * failure sets of up to three hosts for 100, runbook compilation for 100 and 1,000, and the Applications tab's data
 * for 200 and 2,000 workloads in a chain of dependencies. In Chromium against a real
 * server: edit-to-paint time with 50 and 200 hosts, and the size of the editor's JavaScript.
 */
const edits = 20;
const say = (text: string) => process.stderr.write(`${text}\n`);
const rounded = (milliseconds: number) => Math.round(milliseconds * 10) / 10;

type Times = { cold: number; warm: number };

function timesOf(hosts: number, what: 'availability' | 'sets'): Times {
  const call = ['--import', 'tsx', 'bench/parts/availability-times.ts', `${hosts}`, what];
  const times: Times = JSON.parse(execFileSync(process.execPath, call, { encoding: 'utf8' }));
  say(`${hosts} hosts, ${what}: first call ${rounded(times.cold)} ms, then ${rounded(times.warm)} ms`);
  return times;
}

function runbookTime(hosts: number): { seconds: number; mib: number } {
  const call = ['--import', 'tsx', 'bench/parts/runbook-times.ts', `${hosts}`];
  const { seconds, mib } = JSON.parse(execFileSync(process.execPath, call, { encoding: 'utf8' }));
  say(`${hosts} hosts, runbook: ${rounded(seconds)} s of CPU for ${rounded(mib)} MiB`);
  return { seconds, mib };
}

/** Nearest-rank method: the 19th of 20 samples. */
function p95(times: number[]): number {
  return times.toSorted((a, b) => a - b)[Math.ceil(times.length * 0.95) - 1] ?? Number.NaN;
}

async function addressOf(page: Page, origin: string, hosts: number): Promise<string> {
  await importPlan(page, origin, planToYaml(largePlan(hosts)));
  return page.url();
}

type EditTimes = { all: number[]; scripts: Map<string, number> };

/** Times edits on a fresh page: half are key presses in the form, half are role toggles in the diagram. */
async function editTimes(browser: Browser, signedIn: Page, address: string): Promise<EditTimes> {
  const context = await browser.newContext({
    storageState: await signedIn.context().storageState(),
    viewport: { width: 1440, height: 900 },
  });
  const page = await context.newPage();
  await page.addInitScript('globalThis.__name = (named) => named');
  page.on('pageerror', (error) => say(`the page threw: ${error.message}`));
  const loading: Promise<[string, number]>[] = [];
  page.on('response', (response) => {
    if (!/javascript/.test(response.headers()['content-type'] ?? '')) return;
    loading.push(response.body().then((body) => [new URL(response.url()).pathname, gzipSync(body).length]));
  });
  await page.goto(address);
  const card = '.react-flow__node[data-id="host:10"]';
  await page.locator(card).waitFor();
  await page.waitForLoadState('networkidle');
  const scripts = new Map(await Promise.all(loading));

  await page.locator(card).click({ position: { x: 30, y: 8 } });
  const field = page.locator('[data-path="hosts.10.name"]');
  const all: number[] = [];
  const measure = async (edit: Edit) => {
    all.push(await editTime(page, edit));
    await page.waitForTimeout(150);
  };
  await field.focus();
  await page.keyboard.press('End');
  let name = await field.inputValue();
  for (let key = 0; key < edits / 2; key += 1) {
    const letter = 'abcdefghij'[key] ?? 'a';
    name += letter;
    await measure({ act: () => page.keyboard.press(letter), card, says: name, there: true });
  }
  const role = page.getByRole('toolbar', { name: 'Roles and domain of the selected hosts' }).getByRole('button', {
    name: 'build',
  });
  let has = (await role.getAttribute('aria-pressed')) === 'true';
  for (let press = 0; press < edits / 2; press += 1) {
    has = !has;
    await measure({ act: () => role.click(), card, says: 'build', there: has });
  }
  await context.close();
  return { all, scripts };
}

const load = loadavg()[0] ?? 0;
say(`load before the start: ${load.toFixed(1)}`);
const at = {
  10: timesOf(10, 'availability'),
  100: timesOf(100, 'availability'),
  500: timesOf(500, 'availability'),
};
const sets = timesOf(100, 'sets');
const [small, large] = [runbookTime(100), runbookTime(1000)];
// The larger case runs first, so that warm-up time doesn't lower the ratio.
const [manyApplications, fewApplications] = [applicationsTime(2000), applicationsTime(200)];
const running: RunningConsole = await startConsole();
const browser = await chromium.launch(browserOptions());
try {
  const page = await browser.newPage({ locale: 'en-US' });
  await createOwner(page, running.ownerLink);
  const at50 = await editTimes(browser, page, await addressOf(page, running.url, 50));
  const at200 = await editTimes(browser, page, await addressOf(page, running.url, 200));
  for (const [hosts, { all }] of Object.entries({ 50: at50, 200: at200 })) {
    say(`${hosts} hosts, ms an edit, the first one cold: ${all.map((time) => Math.round(time)).join(' ')}`);
  }
  const largest = [...at50.scripts].toSorted((a, b) => b[1] - a[1]);
  say(
    `${largest.length} scripts, the largest in bytes: ${largest
      .slice(0, 6)
      .map((each) => each.join(' '))
      .join(', ')}`,
  );
  console.log(
    JSON.stringify({
      availability_10_ms: rounded(at[10].warm),
      availability_100_ms: rounded(at[100].warm),
      availability_500_ms: rounded(at[500].warm),
      availability_10_cold_ms: rounded(at[10].cold),
      availability_100_cold_ms: rounded(at[100].cold),
      availability_500_cold_ms: rounded(at[500].cold),
      sets3_100_ms: rounded(sets.warm),
      sets3_100_cold_ms: rounded(sets.cold),
      runbook_100_s: rounded(small.seconds),
      runbook_1000_s: rounded(large.seconds),
      runbook_time_ratio: rounded(large.seconds / small.seconds),
      runbook_output_ratio: rounded(large.mib / small.mib),
      applications_200_ms: rounded(fewApplications),
      applications_2000_ms: rounded(manyApplications),
      applications_time_ratio: rounded(manyApplications / fewApplications),
      edit_50_ms: rounded(p95(at50.all)),
      edit_50_p50_ms: rounded(median(at50.all)),
      edit_200_ms: rounded(p95(at200.all)),
      edit_200_p50_ms: rounded(median(at200.all)),
      js_gzip_kb: Math.round(largest.reduce((sum, [, bytes]) => sum + bytes, 0) / 1024),
      load: Math.round(load * 10) / 10,
    }),
  );
} finally {
  await browser.close();
  await running.stop();
}
