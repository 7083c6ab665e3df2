import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { commandsPage, environmentPage } from './command-pages';
import { formatsPage } from './formats-page';
import { plansInGitPage } from './plan-example';
import { planPage } from './plan-page';
import { preflightPage } from './preflight-page';
import { supportPage } from './support-page';
import { troubleshootingPage } from './troubleshooting-page';
import { readWithVersionRanges } from './version-ranges';

/**
 * Generated pages under docs/. Regenerate them with `npx tsx docs/tools/write-pages.ts`; a test fails if one is stale.
 */
export const generatedPages: Record<string, () => string> = {
  '../README.md': () => readWithVersionRanges('../README.md'),
  '../README.zh.md': () => readWithVersionRanges('../README.zh.md'),
  'reference/commands.md': commandsPage,
  'reference/environment.md': environmentPage,
  'reference/formats.md': formatsPage,
  'reference/plan.md': planPage,
  'reference/preflight.md': preflightPage,
  'reference/support.md': () => supportPage('reference/support.md'),
  'zh/reference/support.md': () => supportPage('zh/reference/support.md'),
  'en/admin/plans-in-git.md': () => plansInGitPage('en'),
  'zh/admin/plans-in-git.md': () => plansInGitPage('zh'),
  'en/operate/troubleshooting.md': () => troubleshootingPage('en'),
  'zh/operate/troubleshooting.md': () => troubleshootingPage('zh'),
};

if (process.argv[1] === import.meta.filename) {
  for (const [name, page] of Object.entries(generatedPages)) {
    const file = path.join(import.meta.dirname, '..', name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, page());
  }
}
