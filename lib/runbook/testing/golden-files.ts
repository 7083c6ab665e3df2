import type { Runbook } from '../runbook';
import { sha256 } from '../sha256';
import { indexFile, pageFile } from './cases';
import { goldenPages } from './golden-pages';
import { lineChanges } from './line-changes';

type Recorded = { label: string; text: string; lines: string[]; distinct: Set<string> };

/** Encodes a page as a diff against the most similar earlier page, or in full if that is shorter. */
function entry(id: string, { lines, distinct }: Recorded, earlier: Recorded[]): string[] {
  const distances = earlier.map(
    (other) =>
      lines.filter((line) => !other.distinct.has(line)).length +
      other.lines.filter((line) => !distinct.has(line)).length,
  );
  const base = earlier[distances.indexOf(Math.min(...distances))];
  const changes = base ? lineChanges(base.lines, lines) : lines;
  return base && changes.length < lines.length
    ? [`######## ${id} differs from ${base.label}`, ...changes]
    : [`######## ${id}`, ...lines];
}

/**
 * Replaces scripts with their names. A script that stays on the host as a file also gets a checksum, because any edit of
 * it changes installed clusters.
 */
function withIncludes(page: string, scripts: [string, string][]): string {
  const present = scripts.filter(([, script]) => page.includes(script));
  const sections = page.split(/^(?===== )/m).map((section) => {
    const installed = /^==== files (?!\/run\/)/.test(section);
    return present.reduce((text, [name, script]) => {
      const checksum = installed ? ` sha256:${sha256(script).slice(0, 8)}` : '';
      return text.replaceAll(script, `<<include ${name}${checksum}>>`);
    }, section);
  });
  return sections.join('');
}

/**
 * Returns the golden files of all cases, keyed by path. See docs/develop/testing.md for the format.
 *
 * @param cases named runbooks; later cases may refer to earlier ones
 * @param scripts names and texts of scripts, which are recorded by name
 */
export function goldenFiles(cases: [string, Runbook][], scripts: [string, string][]): Map<string, string> {
  const files = new Map<string, string>();
  const append = (path: string, ...lines: string[]) => files.set(path, `${files.get(path) ?? ''}${lines.join('\n')}\n`);
  // One script may contain another.
  const longestFirst = scripts.toSorted(([, one], [, other]) => other.length - one.length);

  const byAction = new Map<string, Recorded[]>();
  for (const [name, runbook] of cases) {
    append(indexFile(name), `# ${runbook.kind}`);
    for (const { id, text } of goldenPages(runbook)) {
      const [action = ''] = id.split('/');
      const earlier = byAction.get(action) ?? [];
      const same = earlier.find((page) => page.text === text);
      append(indexFile(name), same ? `${id} = ${same.label}` : id);
      if (same) continue;
      const lines = withIncludes(text, longestFirst).split('\n');
      const page = { label: `${name} ${id}`, text, lines, distinct: new Set(lines) };
      append(pageFile(name, id), ...entry(id, page, earlier));
      byAction.set(action, [...earlier, page]);
    }
  }
  return files;
}
