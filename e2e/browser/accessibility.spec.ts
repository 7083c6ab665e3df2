import { expect, type Page } from '@playwright/test';
import { planToYaml } from '../../lib/plan/document/plan-yaml';
import { planSections } from '../../lib/plan/schema';
import { buildPlan, outside } from '../../lib/plan/testing/build-plan';
import { importPlan } from '../testing/journey';
import { createAxeBuilder, cutOff } from '../testing/looks';
import { type SharedConsole, test } from '../testing/shared-console';

/**
 * Checks every plan page for axe violations and clipped toolbars. Accessible names depend only on the language and
 * contrast only on the colour scheme, so two combinations cover both.
 */
let running: SharedConsole;
let page: Page;
let errors: string[];
let planAddress = '';

/** A plan that exercises most of the UI: racks, external services, an invalid field and warnings. */
function plan(): string {
  const hosts = ['all @Rack A', 'all nfs @Rack B', 'cp @Rack C'];
  return planToYaml(buildPlan(hosts, { ...outside, name: 'looked-at', storage: { kind: 'nfs-server' } }));
}

test.beforeAll(async ({ openConsole }) => {
  ({ running, page, errors } = await openConsole());
  await importPlan(page, running.url, plan());
  planAddress = page.url().split('?')[0] ?? '';
});
test.afterEach(() => {
  expect(errors).toEqual([]);
});

/**
 * `ready` selects an element that appears once the page has loaded. The editor steps share one large diagram, which is
 * checked only on the first step.
 */
const places: { name: string; path?: () => string; step?: number; ready: string; without?: string }[] = [
  ...planSections.map((section, index) => ({
    name: `editor, ${section}`,
    ...(index === 0 ? { path: () => planAddress } : { step: index, without: '.react-flow' }),
    ready: '.react-flow__node[data-id="host:2"]',
  })),
  { name: 'editor, what if', path: () => `${planAddress}?what-if=powered-off&fail=node-1`, ready: '.react-flow__node' },
  { name: 'what-if page', path: () => `${planAddress}/what-if?what-if=powered-off&fail=node-1`, ready: 'main h1' },
  { name: 'preflight', path: () => `${planAddress}/preflight`, ready: 'main h1' },
  { name: 'review', path: () => `${planAddress}/review`, ready: 'main h1' },
  { name: 'plans', path: () => `${running.url}/plans`, ready: 'main a[href^="/plans/"]' },
  { name: 'settings', path: () => `${running.url}/settings`, ready: 'main h1' },
  { name: 'audit log', path: () => `${running.url}/settings/audit-log`, ready: 'main td' },
];

/** Returns one line per element with an axe violation. */
async function violations(without?: string): Promise<string[]> {
  const axe = createAxeBuilder(page);
  const { violations: found } = await (without ? axe.exclude(without) : axe).analyze();
  return found.flatMap(({ id, nodes }) =>
    nodes.map(({ target, failureSummary, html }) => `${id} at ${target.join(' ')}: ${failureSummary} in ${html}`),
  );
}

test('axe detects violations on a deliberately broken page', async () => {
  await page.goto('about:blank');
  await page.setContent('<main><h1>Plan</h1><input><p style="color:#ccc;background:#fff">pale</p></main>');
  const rules = new Set((await violations()).map((line) => line.split(' ')[0]));
  expect(rules).toContain('label');
  expect(rules).toContain('color-contrast');
});

for (const [language, scheme] of [
  ['en', 'light'],
  ['zh', 'dark'],
] as const)
  test(`no axe violations on ${places.length} pages: ${language}, ${scheme}`, async () => {
    test.setTimeout(300_000);
    await page.emulateMedia({ colorScheme: scheme });
    await page.context().addCookies([{ name: 'slipway-language', value: language, url: running.url }]);
    for (const { name, path, step, ready, without } of places) {
      if (path) await page.goto(path());
      if (step) {
        const steps = page.getByRole('navigation', { name: language === 'en' ? 'Plan' : '方案', exact: true });
        await steps.getByRole('button').nth(step).click();
        await expect(steps.getByRole('button').nth(step)).toHaveAttribute('aria-current', 'step');
      }
      await expect(page.locator('html')).toHaveAttribute('data-theme', scheme);
      await expect(page.locator(ready).first()).toBeVisible();
      expect.soft(await violations(without), name).toEqual([]);
      for (const width of [1280, 1440]) {
        await page.setViewportSize({ width, height: 720 });
        expect.soft(await cutOff(page), `${name}, ${width} px`).toEqual([]);
      }
    }
  });
