import { clockStepDetector } from '@/lib/clock-steps';
import { startPeriodicTask } from '@/lib/cluster/repeat';
import { log } from '@/lib/log/log';
import { db } from '@/lib/store/db';
import { type AlertDelivery, Prisma } from '@/lib/store/generated/client';
import { isPassive } from '@/lib/store/passive';
import type { Alert, DeliveryFailure } from './alert';
import type { ChannelSettings, DecryptedChannel } from './channel';
import { openChannel } from './channels';
import { protocols } from './protocols';
import { send } from './send';

/** Retries for a day, with exponential backoff from 5 s to 5 min. */
const retry = { firstMs: 5_000, longestMs: 300_000, forMs: 86_400_000 };

const retryDelayMs = (attempts: number, failure: DeliveryFailure | null): number =>
  failure
    ? Math.max(
        Math.min(failure.waitSeconds ?? 0, 3_600) * 1000,
        Math.min(retry.firstMs * 2 ** (attempts - 1), retry.longestMs),
      )
    : 0;

type Pause = { until: number; ms: number };
/** A pause that starts in the future is void: the clock was set back. */
const isPaused = (pause: Pause | undefined, now: number): boolean =>
  pause !== undefined && now < pause.until && now >= pause.until - pause.ms;

/** Queues alerts for every channel, in the transaction that records their incident: neither is stored without the other. */
export async function enqueue(transaction: Prisma.TransactionClient, alerts: Alert[]): Promise<void> {
  if (alerts.length === 0) return;
  const channels = await transaction.alertChannel.findMany({ select: { id: true } });
  const data = alerts.flatMap((alert) => {
    const at = new Date(alert.at);
    return channels.map(({ id }) => ({ channelId: id, alert, state: 'pending', createdAt: at, dueAt: at }));
  });
  await transaction.alertDelivery.createMany({ data });
}

/** Sends each channel's oldest waiting message, so that a recovery never overtakes its alert. A message is sent at least once. */
export class Outbox {
  /** In-flight attempts by channel, so that a hanging receiver doesn't delay the others. */
  readonly #sending = new Map<string, Promise<void>>();
  /** The pause that each channel's rate limit requires before another message. */
  readonly #pauses = new Map<string, Pause>();

  /** Starts the alert deliveries that are due, without waiting for them. */
  async round(now = Date.now(), clockStepMs = 0): Promise<void> {
    // Otherwise a step forward would use up the retry period.
    if (clockStepMs !== 0)
      await db().alertDelivery.updateMany({ where: { state: 'pending' }, data: { createdAt: new Date(now) } });
    // Record the busy channels before the query, or a delivery that finishes during it would appear to be pending.
    const busy = [...this.#sending.keys()];
    // Skip partial retries that aren't due, so that one full mailbox doesn't delay messages to other recipients.
    const heads = await db().$queryRaw<{ id: number; channelId: string }[]>`
      SELECT min(id) AS id, channel_id AS "channelId" FROM alert_delivery
      WHERE state = 'pending' AND (failure->'retryTo' IS NULL OR due_at <= ${new Date(now).toISOString()}::timestamp
        OR due_at > ${new Date(now + retry.longestMs).toISOString()}::timestamp)
      GROUP BY channel_id`;
    if (heads.length > 0 && (await isPassive())) return;
    for (const { id, channelId } of heads) {
      if (busy.includes(channelId) || isPaused(this.#pauses.get(channelId), now)) continue;
      const attempt = this.#attempt(id, now)
        .catch((error: Error) => {
          this.#pauses.set(channelId, { until: now + 60_000, ms: 60_000 });
          log('warn', 'alerts', 'delivery interrupted', { channel: channelId, error: error.message });
        })
        .finally(() => this.#sending.delete(channelId));
      this.#sending.set(channelId, attempt);
    }
  }

  async settled(): Promise<void> {
    await Promise.all(this.#sending.values());
  }

  async #attempt(id: number, now: number): Promise<void> {
    const delivery = await db().alertDelivery.findFirst({ where: { id } });
    if (!delivery) return;
    const previous = delivery.failure as DeliveryFailure | null;
    if (isPaused({ until: delivery.dueAt.getTime(), ms: retryDelayMs(delivery.attempts, previous) }, now)) return;
    const channel = await openChannel(delivery.channelId);
    const retryTo = previous?.retryTo;
    if (retryTo && !(await newestMessages(delivery.channelId)).some((newest) => newest.id === id)) {
      await db().alertDelivery.updateMany({ where: { id }, data: { state: 'failed' } });
      return;
    }
    const refusal = await send(withRecipients(channel, retryTo), delivery.alert as Alert);
    const failure = refusal && { retryTo, ...refusal };
    const ms = channel.kind === 'smtp' ? 0 : protocols[channel.kind].gapMs;
    this.#pauses.set(delivery.channelId, { until: now + ms, ms });
    const data = afterAttempt(delivery, failure, now);
    await db().alertDelivery.updateMany({ where: { id }, data });
    if (!failure) await requeue(delivery.channelId, now, 'expired');
    const fields = { channel: channel.name, attempts: data.attempts, state: data.state };
    if (failure) log('warn', 'alerts', 'delivery failed', { ...fields, found: failure.found });
    else log('info', 'alerts', 'delivered', fields);
  }
}

/**
 * Restricts a retry to the failed recipients. If none is still configured, the addresses were corrected, so the message
 * goes to all recipients.
 */
function withRecipients(channel: DecryptedChannel, retryTo: string[] = []): DecryptedChannel {
  if (channel.kind !== 'smtp') return channel;
  const to = channel.to.filter((address) => retryTo.some((each) => each.toLowerCase() === address.toLowerCase()));
  return to.length > 0 ? { ...channel, to } : channel;
}

/** Returns a channel's latest message per topic, for Slipway and each existing cluster. Older messages are outdated. */
const newestMessages = (channelId: string) =>
  db().$queryRaw<{ id: number; state: string; failure: DeliveryFailure | null }[]>`
    SELECT id, state, failure FROM alert_delivery WHERE id IN (
      SELECT max(id) FROM alert_delivery
      WHERE channel_id = ${channelId} AND alert->'cluster'->>'id' IN (SELECT plan_id FROM cluster_health UNION SELECT '')
      GROUP BY alert->'cluster'->>'id', alert->>'topic')`;

/** Queues failed messages again, unless a newer message has superseded them. */
async function requeue(channelId: string, now: number, which: 'expired' | 'all'): Promise<void> {
  const ids = (await newestMessages(channelId))
    .filter(({ state, failure }) => state === 'failed' && (which === 'all' || !failure?.final))
    .map(({ id }) => id);
  if (ids.length === 0) return;
  await db().alertDelivery.updateMany({ where: { id: { in: ids } }, data: { state: 'pending', dueAt: new Date(now) } });
}

function afterAttempt({ attempts, createdAt }: AlertDelivery, failure: DeliveryFailure | null, now: number) {
  if (!failure) return { state: 'sent', attempts: attempts + 1, failure: Prisma.DbNull };
  const dueAt = new Date(now + retryDelayMs(attempts + 1, failure));
  const over = failure.final || now - createdAt.getTime() >= retry.forMs;
  return { state: over ? 'failed' : 'pending', attempts: attempts + 1, failure, dueAt };
}

export function startOutbox(): { stop: () => Promise<void> } {
  const outbox = new Outbox();
  const clockStep = clockStepDetector();
  const stopRounds = startPeriodicTask(1_000, () => outbox.round(Date.now(), clockStep()));
  return {
    stop: async () => {
      await stopRounds();
      // Deliveries that don't finish within this timeout are retried after the next start.
      await Promise.race([outbox.settled(), new Promise((resolve) => setTimeout(resolve, 1_000).unref())]);
    },
  };
}

/**
 * Retries a channel's pending messages, and failed messages that haven't been superseded. Call it after editing the
 * channel.
 */
export async function retryNow(channelId: string, now = Date.now()): Promise<void> {
  await requeue(channelId, now, 'all');
  await db().alertDelivery.updateMany({ where: { channelId, state: 'pending' }, data: { dueAt: new Date(now) } });
}

/** Sends a test message without queueing or retries, and records the result. */
export async function sendTest(channelId: string): Promise<DeliveryFailure | null> {
  const alert: Alert = { event: 'test', at: Date.now() };
  const failure = await send(await openChannel(channelId), alert);
  const at = new Date(alert.at);
  const result = failure ? { state: 'failed', failure } : { state: 'sent' };
  await db().alertDelivery.create({ data: { channelId, alert, attempts: 1, createdAt: at, dueAt: at, ...result } });
  return failure;
}

export type DeliveryView = Pick<AlertDelivery, 'id' | 'attempts'> & {
  channel: string;
  alert: Alert;
  state: 'pending' | 'sent' | 'failed';
  failure: DeliveryFailure | null;
};

/** Lists alert deliveries, newest first. */
export async function listDeliveries(limit: number): Promise<DeliveryView[]> {
  const rows = await db().alertDelivery.findMany({
    ...{ orderBy: { id: 'desc' as const }, take: limit },
    include: { channel: { select: { settings: true } } },
  });
  return rows.map(({ id, attempts, channel, alert, state, failure }) => ({
    ...({ id, attempts, alert, state, failure } as Omit<DeliveryView, 'channel'>),
    channel: (channel.settings as ChannelSettings).name,
  }));
}
