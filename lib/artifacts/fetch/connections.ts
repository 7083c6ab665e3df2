import { createSecureContext, getCACertificates, type SecureContext } from 'node:tls';
import { type Dispatcher, EnvHttpProxyAgent } from 'undici';
import { loginAt } from '@/lib/plan/sources/candidates';
import type { OpenSources } from '@/lib/plan/sources/sources';
import { certificatesPem } from '@/lib/text/pem';

/** Of a connection, never of a whole download: that takes as long as it takes, unless another source may be quicker. */
export type Timing = {
  /** Seconds until connected. */
  connect: number;
  /** Seconds in which not a byte comes. */
  silence: number;
  /** How often a source is asked that may answer in a moment. */
  attempts: number;
  /** Seconds before the second attempt, doubled for each one after it. */
  pause: number;
  /** The longest Retry-After, in seconds, that is waited for. */
  patience: number;
  /** Bytes per second. A source that sends less for `slowFor` seconds is left for the next one. */
  slowest: number;
  slowFor: number;
};
export const usualTiming: Timing = {
  ...{ connect: 10, silence: 30, attempts: 4, pause: 1, patience: 60 },
  ...{ slowest: 20_000, slowFor: 30 },
};

/** By everything that a connection depends on, so that requests share connections; idle ones don't keep the process alive. */
const open = new Map<string, Dispatcher>();

export function dispatcherFor(sources: OpenSources, { connect }: Timing): Dispatcher {
  const { http, https, bypass } = sources.proxy ?? {
    http: environment('http_proxy') || environment('all_proxy'),
    https: environment('https_proxy') || environment('all_proxy'),
    bypass: environment('no_proxy'),
  };
  const [httpProxy, httpsProxy] = [http, https].map((proxy) => withLogin(proxy, sources));
  const key = JSON.stringify([sources.ca, httpProxy, httpsProxy, bypass, connect]);
  const known = open.get(key);
  if (known) return known;
  const tls = { ...trusting(sources.ca), timeout: connect * 1000 };
  const dispatcher = new EnvHttpProxyAgent({
    ...{ connect: tls, requestTls: tls, proxyTls: tls, allowH2: false },
    // '' for none: with undefined it would look into the environment by itself.
    ...{ httpProxy, httpsProxy, noProxy: bypass },
  });
  open.set(key, dispatcher);
  return dispatcher;
}

/** Naming any certificates replaces Node's own, so they are named too, with those of the machine, where a company puts its own. */
function trusting(ca: string): { secureContext?: SecureContext } {
  if (ca.trim() === '') return {};
  const all = new Set([...getCACertificates('default'), ...getCACertificates('system'), certificatesPem(ca)]);
  return { secureContext: createSecureContext({ ca: [...all] }) };
}

function environment(name: string): string {
  return process.env[name] ?? process.env[name.toUpperCase()] ?? '';
}

function withLogin(proxy: string, sources: OpenSources): string {
  if (proxy === '') return '';
  const url = new URL(proxy.includes('://') ? proxy : `http://${proxy}`);
  const login = loginFor(url.host, sources);
  if (login) [url.username, url.password] = [login.user, login.password].map(encodeURIComponent) as [string, string];
  return url.href;
}

/** Null when the sources name none for the host, or its password isn't there. */
export function loginFor(host: string, { logins, passwords }: OpenSources): { user: string; password: string } | null {
  const login = loginAt(host, logins);
  const password = login && passwords?.[login.credential];
  return password === undefined ? null : { user: login?.user ?? '', password };
}
