import path from 'node:path';
import { S3Client, S3Error } from '@/lib/s3/client';
import { environmentProxy, systemCas } from '@/lib/s3/route';
import { certificatesPem } from '@/lib/text/pem';
import { BackupFailure, resticFailure } from '../failure';
import { locationOf, type Target } from '../target';
import type { Storage } from './storage';

type S3Target = Extract<Target, { kind: 's3' }>;

/** As in restic, the target's CAs replace those of the system. */
export const trustedCas = ({ ca }: S3Target): string[] => (ca ? [certificatesPem(ca)] : systemCas());

export function s3Storage(
  target: S3Target,
  secretKey: string,
  signal: AbortSignal,
  proxy = environmentProxy(target),
): Storage {
  const client = new S3Client(target, secretKey, { proxy, ca: trustedCas(target) }, signal);
  const fail = (error: unknown) => Promise.reject(failureOf(locationOf(target), error));
  const ifStatus =
    <T>(status: number, value: T) =>
    (error: unknown) =>
      error instanceof S3Error && error.status === status ? value : Promise.reject(error);
  return {
    list: (folder) =>
      client
        .list(folder)
        .then((objects) => objects.map(({ name, size }) => ({ name, size })), ifStatus(404, []))
        .catch(fail),
    size: (file) => client.size(file).catch(ifStatus(404, null)).catch(fail),
    read: (file, range) =>
      client
        .get(file, range)
        .then(async (body) => Buffer.from(await body.arrayBuffer()), ifStatus(416, Buffer.alloc(0)))
        .catch(ifStatus(404, null))
        .catch(fail),
    write: (file, content) =>
      client.put(file, { content, size: content.length, sha256: path.posix.basename(file) }).catch(fail),
    remove: (file) => client.remove(file).catch(ifStatus(404, undefined)).catch(fail),
    close: () => client.close(),
  };
}

function failureOf(location: string, error: unknown): BackupFailure {
  if (!(error instanceof S3Error)) {
    const { message, code = '' } = error as NodeJS.ErrnoException;
    const untrusted = /CERT|SSL|TLS|SIGNATURE/.test(code);
    return new BackupFailure(untrusted ? 'backup-certificate' : 'backup-unreachable', location, message || code);
  }
  const { status, code, message } = error;
  if (status === 200) return new BackupFailure('backup-failed', location, 'not an S3 listing');
  const detail = `HTTP ${status} ${code} ${message}`.trim().slice(0, 300);
  const failure = resticFailure(location, null, detail);
  if (status === 507 || failure.code === 'backup-full') return new BackupFailure('backup-full', location, detail);
  if (status >= 500 || status === 429) return new BackupFailure('backup-unreachable', location, detail);
  return status === 401 || status === 403 ? new BackupFailure('backup-denied', location, detail) : failure;
}
