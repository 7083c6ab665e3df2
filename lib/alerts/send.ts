import { createTranslator } from 'next-intl';
import { describeProblem, type Translator } from '@/lib/cluster/health/describe';
import { readMessages } from '@/lib/i18n/messages';
import type { Alert, DeliveryFailure } from './alert';
import type { ChannelSecrets, DecryptedChannel } from './channel';
import { type Message, messageOf } from './message';
import { sendHttp } from './send-http';
import { sendMail } from './send-mail';

/** Makes one attempt to deliver an alert. Returns the failure, or null on success. */
export async function send(
  channel: DecryptedChannel,
  alert: Alert,
  timeoutMs = 15_000,
): Promise<DeliveryFailure | null> {
  const { language: locale, linkBase, timeZone, url, secret } = channel;
  const t = createTranslator({ locale, messages: await readMessages(locale) }) as Translator;
  const message = messageOf(alert, { t, linkBase, timeZone });
  const outgoing = {
    url,
    secret,
    text: message.text,
    document: documentOf(alert, message, t, linkBase),
    now: Date.now(),
  };
  const sending =
    channel.kind === 'smtp'
      ? sendMail(channel, message, timeoutMs)
      : sendHttp(channel.kind, outgoing, AbortSignal.timeout(timeoutMs));
  const failure = await sending.catch(
    (error: NodeJS.ErrnoException): DeliveryFailure => ({
      code: 'network',
      found: error.message || (error.code ?? ''),
      final: false,
    }),
  );
  return failure && { ...failure, found: printable(failure.found, channel) };
}

/** Builds the generic webhook payload documented in docs/en/operate/alerts.md. */
function documentOf(alert: Alert, message: Message, t: Translator, linkBase: string): object {
  const head = { event: alert.event, at: new Date(alert.at).toISOString(), ...message };
  if (alert.event === 'test') return head;
  const {
    incident,
    topic,
    severity,
    cluster,
    state,
    since,
    working,
    next,
    applications = null,
    run = null,
    unconfirmed = [],
    ended = [],
  } = alert;
  const problems = alert.problems.map((problem) => {
    const { title, cause, action } = describeProblem(t, problem);
    const { id, kind, flapping } = problem;
    return {
      id,
      kind,
      severity: problem.severity,
      title,
      cause,
      flapping,
      action: action.label,
      url: `${linkBase}${action.href}`,
    };
  });
  return {
    ...{ ...head, incident, topic, severity, since: new Date(since).toISOString() },
    ...{ cluster: { ...cluster, state }, problems, working, nextFailure: next },
    ...{ applications, run, unconfirmed, ended: ended.map(({ id }) => id) },
  };
}

/** Redacts and shortens a response to one line. Error pages may echo the request path, which contains the token. */
function printable(found: string, { url, secret }: ChannelSecrets): string {
  const { pathname = '', search = '', password = '' } = URL.parse(url) ?? {};
  const tokens = `${pathname}${search}`.split(/[/?&=]/).filter((part) => part.length >= 8);
  const hidden = [secret, password, ...tokens].filter(Boolean);
  const clean = hidden.reduce((text, each) => text.replaceAll(each, '***'), found);
  return clean
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .slice(0, 200)
    .toWellFormed();
}
