import type { Duplex } from 'node:stream';
import type { Client } from 'ssh2';
import { discardOnClose } from './discard-on-close';
import { HostError, type HostErrorCode, type HostErrorValues } from './error';

/** sshd reports the cause using strerror(3) and gai_strerror(3) messages. */
const reasons: [RegExp, HostErrorCode][] = [
  [/refused/i, 'refused'],
  [/timed out/i, 'timeout'],
  [/no route|unreachable|host is down/i, 'unreachable'],
  [/resolve|not known|no address|name resolution/i, 'name-not-found'],
];

export const connectFailure = (said: string): HostErrorCode =>
  reasons.find(([pattern]) => pattern.test(said))?.[1] ?? 'refused';

/**
 * Opens a forwarded TCP connection from the SSH server.
 * @param values error message values: `prohibited` if sshd forbids forwarding, `failed` if it can't connect
 * @throws HostError `forwarding-not-allowed`, `refused`, `timeout`, `unreachable`, `name-not-found`
 */
export function forwardOut(
  client: Client,
  to: { address: string; port: number },
  values: { prohibited: HostErrorValues; failed: HostErrorValues; lost: () => HostError },
  /** Timeout in milliseconds. Without it, the server may try for minutes if packets are dropped. */
  withinMs?: number,
): Promise<Duplex> {
  return new Promise((resolve, reject) => {
    const found = `${to.address}:${to.port}`;
    let late = false;
    const giveUp = () => {
      late = true;
      reject(new HostError('timeout', { ...values.failed, found }));
    };
    const timer = withinMs === undefined ? undefined : setTimeout(giveUp, withinMs);
    try {
      client.forwardOut('127.0.0.1', 0, to.address, to.port, (error, channel) => {
        clearTimeout(timer);
        if (late) return error ? undefined : channel.destroy();
        if (!error) return resolve(discardOnClose(channel));
        // RFC 4254, 5.1: 1 is "administratively prohibited", 2 is "connect failed".
        const reason = 'reason' in error ? error.reason : undefined;
        if (typeof reason !== 'number') return reject(values.lost());
        const said = error.message.replace(/^.*Channel open failure:\s*/, '');
        const code = connectFailure(said);
        reject(
          reason === 1
            ? new HostError('forwarding-not-allowed', { ...values.prohibited, found }, { cause: error })
            : new HostError(code, { ...values.failed, found }, { cause: error }),
        );
      });
    } catch {
      // ssh2 throws when the connection is gone.
      clearTimeout(timer);
      reject(values.lost());
    }
  });
}
