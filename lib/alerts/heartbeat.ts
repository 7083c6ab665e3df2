import { log } from '@/lib/log/log';
import { db } from '@/lib/store/db';
import { Prisma } from '@/lib/store/generated/client';
import { isPassive } from '@/lib/store/passive';
import { seal, unseal } from '@/lib/store/seal';
import type { DeliveryFailure } from './alert';
import { httpRequest } from './send-http';

type Failure = Pick<DeliveryFailure, 'code' | 'found'>;

/** `destination` is only the host, because anyone who knows the URL can fake the heartbeat. */
export type HeartbeatView = { destination: string; lastAt: number | null; failure: Failure | null };

export async function readHeartbeat(): Promise<HeartbeatView | null> {
  const row = await db().alertHeartbeat.findFirst();
  return (
    row && {
      destination: row.destination,
      lastAt: row.lastAt?.getTime() ?? null,
      failure: row.failure as Failure | null,
    }
  );
}

export async function saveHeartbeat(url: string): Promise<void> {
  const data = { id: 1, destination: new URL(url).host, sealed: seal(url), lastAt: null, failure: Prisma.DbNull };
  await db().alertHeartbeat.upsert({ where: { id: 1 }, create: data, update: data });
}

export async function deleteHeartbeat(): Promise<void> {
  await db().alertHeartbeat.deleteMany();
}

/** Requests the heartbeat URL, if there is one, and records the result. */
export async function sendHeartbeat(now = Date.now()): Promise<void> {
  const row = await db().alertHeartbeat.findFirst();
  if (!row || (await isPassive())) return;
  const { sealed, destination } = row;
  // Only codes are recorded, because response bodies and error messages can repeat the URL.
  const failure = await httpRequest({ method: 'GET', url: unseal(sealed) }, AbortSignal.timeout(10_000)).then(
    ({ ok, status }): Failure | null => (ok ? null : { code: 'status', found: String(status) }),
    ({ code, name }: NodeJS.ErrnoException): Failure => ({
      code: 'network',
      found: typeof code === 'string' ? code : name,
    }),
  );
  if (failure && !row.failure) log('warn', 'alerts', 'heartbeat failed', { destination, found: failure.found });
  await db().alertHeartbeat.updateMany({
    where: { sealed },
    data: { lastAt: new Date(now), failure: failure ?? Prisma.DbNull },
  });
}
