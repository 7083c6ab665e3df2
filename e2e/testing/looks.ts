import AxeBuilder from '@axe-core/playwright';
import { expect, type Page } from '@playwright/test';
import { reload } from './journey';

/** axe as its makers call legacy: without a second page for frames of other sites, which the console has none of. */
export const axeOn = (page: Page): AxeBuilder => new AxeBuilder({ page }).setLegacyMode();

/**
 * What can't be seen whole in the frame around a page's content, with its first words: bars, navigation and what is in them. Content
 * may scroll; its frame may not, and cuts nothing off.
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

/** For people to look at, in `screenshots`. SLIPWAY_E2E_PICTURES=0 takes none. */
export async function picture(page: Page, name: string, options?: { fullPage: boolean }): Promise<void> {
  if (process.env.SLIPWAY_E2E_PICTURES !== '0') await page.screenshot({ path: `screenshots/${name}.png`, ...options });
}

/** Pictures of the page at this address in both languages and schemes, 1280 px wide; nothing of it scrolls sideways. */
export async function picturesOf(page: Page, name: string, ready: () => Promise<void>): Promise<void> {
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
      await picture(page, `${name}-${language}-${scheme}-1280`);
    }
  }
  await page.context().addCookies([{ name: 'slipway-language', value: 'en', url: new URL('/', page.url()).href }]);
  await page.emulateMedia({ colorScheme: 'light' });
  await reload(page);
}
