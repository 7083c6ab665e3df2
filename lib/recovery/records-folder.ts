import { createHash } from 'node:crypto';
import path from 'node:path';
import { resticFolder } from './program';
import { locationOf, type Target } from './target';

/** Where Slipway's data folder has its records about a repository. */
export function recordsFolder(kind: 'locks' | 'uploads', target: Target): string {
  const repository = createHash('sha256').update(locationOf(target)).digest('hex');
  return path.join(/* turbopackIgnore: true */ resticFolder(), kind, repository);
}
