import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { ActionFailure } from '@/lib/auth/action-failure';
import type { SourcesWithPasswords } from '@/lib/plan/sources/sources';
import { S3Client, S3Error, type Upload } from '@/lib/s3/client';
import { bucketUrl, proxyFor, systemCas } from '@/lib/s3/route';
import { certificatesPem } from '@/lib/text/pem';
import type { CopyDestinationClient, S3Settings } from './place';

/** Maps S3 error codes to message codes. */
const refusals: Record<string, string> = {
  ...{ NoSuchBucket: 'copies-no-bucket', NoSuchKey: 'copies-gone' },
  ...{ InvalidAccessKeyId: 'copies-unknown-key', SignatureDoesNotMatch: 'copies-wrong-secret' },
  ...{ AccessDenied: 'copies-denied', AllAccessDisabled: 'copies-denied' },
  ...{ RequestTimeTooSkewed: 'copies-clock' },
  ...{ AuthorizationHeaderMalformed: 'copies-region', PermanentRedirect: 'copies-region' },
  ...{ XMinioStorageFull: 'copies-full', QuotaExceeded: 'copies-full', EntityTooLarge: 'copies-too-large' },
};

/**
 * A bucket on S3 or an S3-compatible server.
 * @param sources the plan's proxy and CA settings for the connection.
 */
export async function s3Destination(
  settings: S3Settings,
  secretKey: string,
  sources: SourcesWithPasswords,
): Promise<CopyDestinationClient> {
  const ca = [...systemCas(), ...(sources.ca.trim() ? [certificatesPem(sources.ca)] : [])];
  const client = new S3Client(settings, secretKey, { ca, proxy: await proxyFor(settings, sources, ca) });
  const fail = (error: unknown) => Promise.reject(failureOf(settings, error));
  return {
    list: async (folder) =>
      new Map((await client.list(folder).catch(fail)).map(({ name, version }) => [name, version])),
    put: (name, file) => {
      const upload: Upload =
        'bytes' in file
          ? {
              content: file.bytes,
              size: file.bytes.length,
              sha256: createHash('sha256').update(file.bytes).digest('hex'),
            }
          : { content: () => createReadStream(file.path), size: file.size, sha256: file.sha256 };
      return client.put(name, upload).catch(fail);
    },
    get: (name) => client.get(name).catch(fail),
    remove: (name) => client.remove(name).catch(fail),
  };
}

function failureOf(settings: S3Settings, error: unknown): ActionFailure {
  const { bucket, region, accessKey } = settings;
  const where = bucketUrl(settings).host;
  // undici's error messages never include headers.
  const { message, code = '' } = error as NodeJS.ErrnoException;
  if (!(error instanceof S3Error))
    return new ActionFailure('copies-unreachable', { where, reason: (message || code).slice(0, 300) });
  const values = { where, bucket, place: bucket, region, key: accessKey };
  const known = refusals[code];
  if (known) return new ActionFailure(known, { ...values, needed: error.region || 'none' });
  const found = code === '' ? `HTTP ${error.status}` : `HTTP ${error.status} ${code}: ${message}`;
  return new ActionFailure(code === '' ? 'copies-not-s3' : 'copies-refused', { ...values, found });
}
