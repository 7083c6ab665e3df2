import { createHash } from 'node:crypto';
import { HostError } from '@/lib/hosts/error';
import type { HostTarget } from '@/lib/hosts/target';

/** Longer than the 15 minutes in which pam_faillock counts failures by default, and than fail2ban's 10. */
const pauseMs = 20 * 60_000;
const refusal = /^(auth-|password-|sudo-)/;

/**
 * Pauses SSH logins after an authentication failure. Monitoring retries every few seconds, which would lock the account
 * if its password had changed.
 */
export class LoginFailureBackoff {
  readonly #refused = new Map<string, { error: HostError; until: number }>();

  /** Rethrows a recent authentication error without contacting the host, unless the credential has changed. */
  async guard<T>(target: HostTarget, signIn: () => Promise<T>, now = performance.now()): Promise<T> {
    for (const [key, { until }] of this.#refused) if (until <= now) this.#refused.delete(key);
    const key = createHash('sha256').update(JSON.stringify(target)).digest('hex');
    const known = this.#refused.get(key);
    if (known) throw known.error;
    try {
      return await signIn();
    } catch (error) {
      if (error instanceof HostError && refusal.test(error.code))
        this.#refused.set(key, { error, until: now + pauseMs });
      throw error;
    }
  }
}
