/** The leading numbers of a version: `6.12.0-rc1` gives [6, 12, 0]. Null if there are none. */
export function parseVersion(text: string): number[] | null {
  const found = /^v?(\d+(?:\.\d+)*)/.exec(text)?.[1];
  return found === undefined ? null : found.split('.').map(Number);
}

/** Whether a version is `needed` or newer. Missing parts count as 0. Null if either is unparsable. */
export function isAtLeast(found: string, needed: string): boolean | null {
  const [a, b] = [parseVersion(found), parseVersion(needed)];
  if (!a || !b) return null;
  for (let part = 0; part < Math.max(a.length, b.length); part++) {
    const difference = (a[part] ?? 0) - (b[part] ?? 0);
    if (difference !== 0) return difference > 0;
  }
  return true;
}

/**
 * The minor version of `v1.36.3`, or of a vendor build such as `v1.36.3+k3s1`, `v1.36.3-eks-3025e55` or
 * `v1.36.3-aliyun.1`. Null if invalid.
 */
export function kubernetesMinor(version: string): number | null {
  const minor = /^v1\.(\d{1,2})\.\d{1,3}(?:[-+][\w.+-]+)?$/.exec(version)?.[1];
  return minor === undefined ? null : Number(minor);
}

/** Whether this is a plain upstream release such as `v1.36.3`, as required for a kubeadm install. */
export function isUpstreamRelease(version: string): boolean {
  return /^v1\.\d{1,2}\.\d{1,3}$/.test(version);
}

/** The distinct versions, oldest first. */
export const sortedVersions = (versions: string[]): string[] =>
  [...new Set(versions)].sort((a, b) => (isAtLeast(a, b) ? 1 : -1));

export const isSameMinor = (a: string, b: string): boolean =>
  parseVersion(a)?.slice(0, 2).join() === parseVersion(b)?.slice(0, 2).join();
