import { rainbondMinFreeGb } from '@/lib/plan/hosts/disk-needs';
import { finding, notRun, type Outcome, passed } from '@/lib/preflight/check';
import type { NfsExport } from '../manifests';
import type { ExportTestResult } from './export-script';
import type { NfsVersion } from './versions';

/**
 * Limit per synchronous write, chosen by Slipway. Above it, a database or registry makes under 50 commits per second.
 */
const syncLimitMs = 20;

/** @param failed connection errors by port */
export function evaluateNfsPorts(server: string, version: NfsVersion, failed: Map<number, string>): Outcome {
  const needed = version === '3' ? '2049, 111' : '2049';
  const found = [...failed].map(([port, why]) => `${port}: ${why}`).join('; ');
  return found ? finding('block', { server, needed, found }) : passed({ server, needed, found: 'none' });
}

export function evaluateNfsVersions(has: NfsVersion[], wanted: NfsVersion): Outcome {
  const values = { found: has.join(', ') || 'none', wanted };
  return has.includes(wanted) ? passed(values) : finding('block', values);
}

/** File modes don't restrict root, so the server must have mapped it to another user. */
const deniesRoot = (writeError: string | null) =>
  /: (Permission denied|Operation not permitted)$/.test(writeError ?? '');

/** NFSv4 hides an export from other clients, so they can't tell it from a missing folder. */
const notExported = /access denied|permission denied|not permitted|No such file or directory/i;

export function evaluateMount({ mount, readOnly }: ExportTestResult, { server, path, version }: NfsExport): Outcome {
  const values = { export: `${server}:${path}`, version };
  // Acceptable on a host whose pods use no volumes, such as a dedicated gateway.
  if (mount === 'no-client') return finding('risk', { ...values, problem: 'noClient', found: 'none' });
  const block = (problem: string, found: string) => finding('block', { ...values, problem, found });
  if (mount !== 'mounted') return block(notExported.test(mount.failed) ? 'notExported' : 'mount', mount.failed);
  if (readOnly === null) return notRun('unreadable', { found: 'mount 0' });
  // nfs.squash reports this.
  if (deniesRoot(readOnly)) return passed({ ...values, problem: 'squash', found: 'none' });
  if (readOnly) return block(readOnly.endsWith('Read-only file system') ? 'readOnly' : 'write', readOnly);
  return passed({ ...values, problem: 'none', found: 'none' });
}

/** Checks that the server keeps user IDs, which container entrypoints, databases and volume restores require. */
export function evaluateSquash({
  readOnly,
  owner,
  user,
}: Pick<ExportTestResult, 'readOnly' | 'owner' | 'user'>): Outcome {
  if (deniesRoot(readOnly)) return finding('block', { found: 'denied' });
  if (owner === null) return notRun('depends', { check: 'nfs.mount' });
  const canChown = owner === '12345:12345';
  // If all users are mapped to root, only applications that check ownership fail.
  if (user !== null && user !== '12345') return finding(canChown ? 'risk' : 'block', { found: 'all', user });
  return canChown ? passed({ found: owner }) : finding('block', { found: owner });
}

export function evaluateSyncLatency(ms: number | null): Outcome {
  if (ms === null) return notRun('unreadable', { found: 'dd' });
  const values = { ms, limit: syncLimitMs };
  return ms > syncLimitMs ? finding('warn', values) : passed(values);
}

/**
 * Checks free space. A shortage is only a warning, because an export can be expanded or moved while the cluster runs,
 * and the used space may be Rainbond's own data.
 */
export function evaluateExportSpace(bytes: number | null): Outcome {
  if (bytes === null) return notRun('unreadable', { found: 'df' });
  const values = { gb: bytes / 1e9, limit: rainbondMinFreeGb };
  return bytes < rainbondMinFreeGb * 1e9 ? finding('warn', values) : passed(values);
}

/**
 * All hosts request the same lock concurrently and don't release it, so exactly one must succeed.
 * @param got result by host; null if the host couldn't try
 */
export function evaluateFileLocking(got: ReadonlyMap<string, boolean | null>): Outcome {
  const asked = [...got].filter(([, locked]) => locked !== null);
  const holders = asked.filter(([, locked]) => locked).map(([host]) => host);
  const values = { hosts: asked.length, holders: holders.length, names: holders.join(', ') };
  if (asked.length < 2) return notRun('unsupported', { what: 'one-host' });
  return holders.length === 1 ? passed(values) : finding('risk', values);
}
