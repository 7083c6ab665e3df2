import { isAtLeast, parseVersion } from '@/lib/plan/releases/version';

type PathRefusal = { code: 'downgrade' | 'skips'; values: Record<string, string> };

/**
 * Upstream allows a newer patch or the next minor version. Its manager checks that only after it has replaced the
 * working one.
 * @param running the releases of the managers and engines, which differ during an upgrade
 */
export function pathRefusal(running: string[], version: string): PathRefusal | null {
  const sorted = running.toSorted((a, b) => (isAtLeast(a, b) ? 1 : -1));
  const [oldest = version, newest = version] = [sorted[0], sorted.at(-1)];
  if (isAtLeast(version, newest) === false) return { code: 'downgrade', values: { found: newest, version } };
  const [major = 0, minor = 0] = parseVersion(oldest) ?? [];
  return isAtLeast(version, `${major}.${minor + 2}`)
    ? { code: 'skips', values: { found: oldest, version, next: `${major}.${minor + 1}` } }
    : null;
}
