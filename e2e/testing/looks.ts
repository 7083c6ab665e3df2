import AxeBuilder from '@axe-core/playwright';
import { expect, type Page } from '@playwright/test';
import { reload } from './journey';

/**
 * Uses axe's legacy mode, which skips the extra page for cross-origin frames: Slipway has none. All rules run, but only
 * violations are reported in full, because describing every element that passed is slow.
 */
export const createAxeBuilder = (page: Page): AxeBuilder =>
  new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ['violations'] });

/**
 * Lists clipped elements in headers, footers, navigation and sidebars, with the start of their text. Only the main
 * content may scroll.
 */
export function cutOff(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const frames = [...document.querySelectorAll('header, footer, nav, aside')];
    const parts = frames.flatMap((frame) => [frame, ...frame.querySelectorAll('ul, li, b, small, a, button')]);
    const tooWide = (part: Element) => {
      const { width, right } = part.getBoundingClientRect();
      return width > 1 && (part.scrollWidth > part.clientWidth + 1 || right > innerWidth + 1);
    };
    // An inline box has no width of its own.
    const boxes = parts.filter((part) => getComputedStyle(part).display !== 'inline' && tooWide(part));
    return boxes.map((part) => `${part.tagName.toLowerCase()}: ${part.textContent?.trim().slice(0, 60)}`);
  });
}

/** Saves a screenshot in `screenshots` for manual review, unless SLIPWAY_E2E_PICTURES=0. */
export async function saveScreenshot(page: Page, name: string, options?: { fullPage: boolean }): Promise<void> {
  if (process.env.SLIPWAY_E2E_PICTURES !== '0') await page.screenshot({ path: `screenshots/${name}.png`, ...options });
}

/** Takes screenshots in both languages and colour schemes at 1280 px, and expects no horizontal overflow. */
export async function screenshotVariants(page: Page, name: string, ready: () => Promise<void>): Promise<void> {
  await page.setViewportSize({ width: 1280, height: 800 });
  for (const language of ['en', 'zh'] as const) {
    await page
      .context()
      .addCookies([{ name: 'slipway-language', value: language, url: new URL('/', page.url()).href }]);
    await page.reload();
    await ready();
    const beyond = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    expect(beyond, language).toBeLessThanOrEqual(0);
    expect(await cutOff(page), language).toEqual([]);
    for (const scheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme: scheme });
      await expect(page.locator('html')).toHaveAttribute('data-theme', scheme);
      await saveScreenshot(page, `${name}-${language}-${scheme}-1280`);
    }
  }
  await page.context().addCookies([{ name: 'slipway-language', value: 'en', url: new URL('/', page.url()).href }]);
  await page.emulateMedia({ colorScheme: 'light' });
  await reload(page);
}
