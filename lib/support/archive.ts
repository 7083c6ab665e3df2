import { setImmediate } from 'node:timers/promises';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { redacted } from '@/lib/runs/logs/redact';
import { tar } from '@/lib/text/tar';
import type { Collection } from './collection';
import { withoutProbeCommands } from './probe-commands';
import type { Scrubber } from './scrubber';

/** The final scan found a secret that redaction missed. */
export class SecretLeftError extends Error {}

export type Archive = {
  bytes: Buffer<ArrayBuffer>;
  files: number;
  /** Files and folders that are absent or incomplete. */
  gaps: number;
  redactions: number;
};

/**
 * Redacts every file and file name, scans the result again, and packs it as tar.gz under `folder`.
 *
 * @throws SecretLeftError
 */
export async function createRedactedArchive(
  { files, gaps }: Collection,
  scrubber: Pick<Scrubber, 'clean' | 'withoutKnown' | 'finds'>,
  { folder, readme, at }: { folder: string; readme: string; at: number },
): Promise<Archive> {
  const missing = [...gaps].map(([path, why]) => `${path}\t${why.replace(/\s+/g, ' ')}\n`).toSorted();
  const all: [string, string][] = [['README.txt', readme], ['missing.txt', missing.join('')], ...files];
  const entries = [];
  let redactions = 0;
  for (const [name, text] of all) {
    const [path, content] = [
      scrubber.withoutKnown(`${folder}/${name}`),
      scrubber.clean(withoutProbeCommands(name, text)),
    ];
    if (scrubber.finds(path) || scrubber.finds(content)) throw new SecretLeftError();
    if (name !== 'README.txt') redactions += content.split(redacted).length - 1;
    entries.push({ path, content, mode: 0o600 });
    // Yield to the event loop, which also serves pages and runs.
    await setImmediate();
  }
  const bytes = await promisify(gzip)(await tar(entries, at));
  return { bytes, files: entries.length, gaps: gaps.size, redactions };
}
