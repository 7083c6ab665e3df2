import { readFileSync } from 'node:fs';
import path from 'node:path';
import { lineOf } from '@/lib/modules/of-plan';
import { installable, minHaKubernetesMinor } from '@/lib/plan/releases/kubernetes-releases';
import { escapeRegExp } from '@/lib/text/literally';

const { releases, kubernetes } = lineOf('6.x');
const ranges = [
  [`1.${minHaKubernetesMinor}`, `1.${installable.newest}`],
  [`1.${kubernetes.oldest}`, `1.${kubernetes.newest}`],
  [releases.at(-1)?.release, releases[0]?.release],
];

/** Reads a page under docs/, and ends each range of supported versions with the newest one in its release table. */
export const readWithVersionRanges = (page: string): string =>
  ranges.reduce(
    (text, [oldest = '', newest = '']) =>
      text.replace(new RegExp(`(?<= ${escapeRegExp(oldest)} (?:to|至) )[\\d.]+\\d`, 'g'), newest),
    readFileSync(path.join(import.meta.dirname, '..', page), 'utf8'),
  );
