import { scriptFile } from '@/lib/text/script-file';
import type { NfsVersion } from './versions';

const folder = 'lib/modules/storage/external-nfs/checks';

/** Defines the Bash function `mount_export FOLDER`. */
export const mountNfs = (server: string, path: string, version: NfsVersion): string =>
  scriptFile(`${folder}/mount.sh`, { server, path, version });

/**
 * Script that tests the export on one host.
 * @param mount bash that defines `mount_export`
 * @param lock name of the file that all hosts lock
 */
export const exportScript = (mount: string, lock: string, nonce: string): string =>
  scriptFile(`${folder}/in-namespace.sh`, {
    script: `${mount}\n${scriptFile(`${folder}/export.sh`, { lock, nonce })}`,
  });

export type ExportTestResult = {
  /** `no-client` means that the kernel has no NFS client. `failed` is mount's error message. */
  mount: 'mounted' | 'no-client' | { failed: string };
  /** The write error, '' if the export is writable, or null if the script stopped earlier. */
  readOnly: string | null;
  /** The owner of a file that root chowned to 12345:12345. */
  owner: string | null;
  /** The owner's ID of a file that user 12345 created, or null if the host couldn't create one. */
  user: string | null;
  /** Milliseconds per synchronous write of 4 KiB. */
  syncMs: number | null;
  freeBytes: number | null;
  /** Whether this host acquired the lock, or null if it couldn't try. */
  locked: boolean | null;
};

/** Without mount.nfs, mount words the server's errors as if it were a disk. @param line exit status and message */
function mountError(line: string): string {
  if (/^(124|137)\b/.test(line)) return 'mount: timed out';
  return line
    .replace(/^\d+ |\/run\/slipway-preflight\S+ |dmesg\(1\).*/g, '')
    .replace(/cannot mount \S+ read-only\.?/, 'access denied by server')
    .replace(/special device \S+ does not exist\.?/, 'No such file or directory')
    .trim();
}

/** Returns null until the script has printed the mount result. */
export function parseExportTestOutput(printed: string): ExportTestResult | null {
  // Ignore an incomplete last line.
  const text = printed.slice(0, printed.lastIndexOf('\n') + 1);
  const line = (word: string) => new RegExp(`^${word}(?: (.*))?$`, 'm').exec(text);
  const use: ExportTestResult = {
    mount: 'mounted',
    readOnly: null,
    owner: null,
    user: null,
    syncMs: null,
    freeBytes: null,
    locked: null,
  };
  if (line('no-client')) return { ...use, mount: 'no-client' };
  const [, status = ''] = line('mount') ?? [];
  if (status === '') return null;
  if (status !== '0') return { ...use, mount: { failed: mountError(status) } };
  const [, count, ns] = /^sync (\d+) (\d+)$/m.exec(text) ?? [];
  const writing = line('write');
  const lock = line('lock')?.[1];
  return {
    ...use,
    readOnly: writing ? (writing[1]?.trim() ?? '') : null,
    owner: line('owner')?.[1] ?? null,
    user: line('user')?.[1] ?? null,
    syncMs: count && ns ? Number(ns) / Number(count) / 1e6 : null,
    freeBytes: line('space')?.[1] ? Number(line('space')?.[1]) : null,
    locked: lock === '0' ? true : lock === '1' ? false : null,
  };
}
