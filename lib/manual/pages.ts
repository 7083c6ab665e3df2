import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Language } from '@/lib/i18n/languages';

/** The manual's files, which also ship in the package. Excludes contributor docs. */
export const manualFiles = (): string[] =>
  globSync(['docs/README*.md', 'docs/{en,zh,reference}/**/*.md', 'docs/images/*.png']).sort();

const indexFiles: Record<Language, string> = { en: 'docs/README.md', zh: 'docs/README.zh.md' };

/** Returns a page's URL. Translations share a URL, so that switching the language stays on the same page. */
export function addressOf(file: string): string {
  if (Object.values(indexFiles).includes(file)) return '/manual';
  return `/manual/${file.replace(/^docs\/((en|zh)\/)?/, '').replace(/\.md$/, '')}`;
}

/** Maps page URLs to files. Untranslated pages fall back to English. */
export function pagesIn(language: Language): Map<string, string> {
  const files = manualFiles().filter((file) => file.endsWith('.md'));
  const below = (folder: string) => files.filter((file) => file.startsWith(`docs/${folder}/`));
  const chosen = [indexFiles[language], ...below('en'), ...below('reference'), ...below(language)];
  return new Map(chosen.map((file) => [addressOf(file), file]));
}

/** Redirects for released URLs. The merged pages retain their headings, so fragments still work. */
export const movedPages = new Map([
  ['/manual/admin/offboarding', '/manual/admin/users'],
  ['/manual/install/three-hosts', '/manual/install/templates'],
  ['/manual/operate/disaster-recovery', '/manual/operate/platform-backup'],
  ['/manual/operate/maintenance', '/manual/operate/rolling'],
  ['/manual/operate/partial-backups', '/manual/operate/platform-backup'],
  ['/manual/operate/rehearsal', '/manual/operate/restore-platform'],
  ['/manual/operate/remove-a-host', '/manual/operate/add-a-host'],
  ['/manual/operate/shutdown', '/manual/operate/rolling'],
  ['/manual/operate/uninstall-rainbond', '/manual/operate/reset'],
  ['/manual/start/glossary', '/manual/start/concepts'],
]);

export const readManualFile = (file: string): Buffer =>
  readFileSync(path.join(/* turbopackIgnore: true */ process.cwd(), file));
