import { addressOf } from './pages';

export type Chapter = { title: string; pages: { title: string; address: string }[] };

/**
 * Builds the navigation from the index page. Each heading becomes a chapter, and each list item that starts with a link
 * to a manual file becomes a page.
 */
export function contentsOf(index: string, served: readonly string[]): Chapter[] {
  return index
    .split(/^## /m)
    .slice(1)
    .map((part) => ({
      title: part.slice(0, part.indexOf('\n')),
      pages: [...part.matchAll(/^- \[([^\]]+)\]\(([^)]+)\)/gm)].flatMap(([, title = '', link]) =>
        served.includes(`docs/${link}`) ? [{ title, address: addressOf(`docs/${link}`) }] : [],
      ),
    }))
    .filter(({ pages }) => pages.length > 0);
}
