import { createSecureContext, getCACertificates, type SecureContext } from 'node:tls';
import { type Dispatcher, EnvHttpProxyAgent, Pool } from 'undici';
import { loginAt } from '@/lib/plan/sources/candidates';
import type { SourcesWithPasswords } from '@/lib/plan/sources/sources';
import { certificatesPem } from '@/lib/text/pem';

/** Connection timeouts and retries. A download has no overall deadline, but may switch away from a slow source. */
export type Timing = {
  /** Connect timeout in seconds. */
  connect: number;
  /** Idle timeout in seconds. */
  silence: number;
  /** Attempts per source on transient failures. */
  attempts: number;
  /** Seconds before the second attempt, doubled for each one after it. */
  pause: number;
  /** Maximum Retry-After delay to honour, in seconds. */
  patience: number;
  /** Minimum bytes per second. After `slowFor` seconds below it, the next source is tried. */
  slowest: number;
  slowFor: number;
  /**
   * Fails the whole lookup if a request still has no response this many seconds after its first timeout. Disabled by
   * default.
   */
  stalledFor?: number;
};
export const defaultTiming: Timing = {
  ...{ connect: 10, silence: 30, attempts: 4, pause: 1, patience: 60 },
  ...{ slowest: 20_000, slowFor: 30 },
};

/** Dispatchers by connection settings, so that requests share connections. Idle ones don't keep the process alive. */
const open = new Map<string, Dispatcher>();

/** The proxies for a plan's downloads, with their passwords; '' for none. */
export function proxiesOf(sources: SourcesWithPasswords): Record<'httpProxy' | 'httpsProxy' | 'noProxy', string> {
  const { http, https, bypass } = sources.proxy ?? {
    http: environment('http_proxy') || environment('all_proxy'),
    https: environment('https_proxy') || environment('all_proxy'),
    bypass: environment('no_proxy'),
  };
  return { httpProxy: withLogin(http, sources), httpsProxy: withLogin(https, sources), noProxy: bypass };
}

export function dispatcherFor(sources: SourcesWithPasswords, { connect, silence }: Timing): Dispatcher {
  const proxies = proxiesOf(sources);
  const key = JSON.stringify([sources.ca, proxies, connect, silence]);
  const known = open.get(key);
  if (known) return known;
  const tls = { ...trusting(sources.ca), timeout: connect * 1000 };
  const dispatcher = new EnvHttpProxyAgent({
    ...{ connect: tls, requestTls: tls, proxyTls: tls, allowH2: false },
    // '' disables the proxy; with undefined, undici would read the environment.
    ...proxies,
    // A request's own timeout doesn't cover the CONNECT to a proxy.
    ...{
      clientFactory: (origin: URL, options: object) => new Pool(origin, { ...options, headersTimeout: silence * 1000 }),
    },
  });
  open.set(key, dispatcher);
  return dispatcher;
}

/** Setting `ca` replaces Node's default CAs, so add them back, along with the system store for corporate CAs. */
function trusting(ca: string): { secureContext?: SecureContext } {
  if (ca.trim() === '') return {};
  const all = new Set([...getCACertificates('default'), ...getCACertificates('system'), certificatesPem(ca)]);
  return { secureContext: createSecureContext({ ca: [...all] }) };
}

function environment(name: string): string {
  return process.env[name] ?? process.env[name.toUpperCase()] ?? '';
}

function withLogin(proxy: string, sources: SourcesWithPasswords): string {
  if (proxy === '') return '';
  const url = new URL(proxy.includes('://') ? proxy : `http://${proxy}`);
  const login = loginFor(url.host, sources);
  if (login) [url.username, url.password] = [login.user, login.password].map(encodeURIComponent) as [string, string];
  return url.href;
}

/** Returns null if the host has no configured login or its password is missing. */
export function loginFor(
  host: string,
  { logins, passwords }: SourcesWithPasswords,
): { user: string; password: string } | null {
  const login = loginAt(host, logins);
  const password = login && passwords?.[login.credential];
  return password === undefined ? null : { user: login?.user ?? '', password };
}
