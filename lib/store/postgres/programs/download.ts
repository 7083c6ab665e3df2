import { existsSync, readFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { getCACertificates } from 'node:tls';
import { EnvHttpProxyAgent, fetch } from 'undici';

/** What the system trusts on Debian, the RHEL family and macOS. A site's own proxy has its certificate there. */
const systemBundles = ['/etc/ssl/certs/ca-certificates.crt', '/etc/pki/tls/certs/ca-bundle.crt', '/etc/ssl/cert.pem'];

/** An answer that another try won't change. */
class Refusal extends Error {}

export type DownloadOptions = {
  signal?: AbortSignal;
  /** Milliseconds without a byte until a try is given up. */
  silence?: number;
  /** Milliseconds before another try. */
  pause?: number;
};

export type Download = (url: string) => Promise<Buffer>;

/** Files from the web, through the proxy that the environment names, with one set of connections. */
export function downloader({ signal, silence = 30_000, pause = 1000 }: DownloadOptions = {}): Download {
  const trusted = systemBundles.filter((file) => existsSync(file)).map((file) => readFileSync(file, 'utf8'));
  const tls = { ca: [...getCACertificates('default'), ...trusted] };
  const dispatcher = new EnvHttpProxyAgent({
    ...{ headersTimeout: silence, bodyTimeout: silence, connectTimeout: silence },
    ...{ connect: tls, requestTls: tls, proxyTls: tls },
  });

  const once = async (url: string) => {
    const answer = await fetch(url, { dispatcher, signal });
    if (answer.ok) return Buffer.from(await answer.arrayBuffer());
    await answer.body?.cancel();
    const said = `the server returned ${answer.status} ${answer.statusText}`;
    throw answer.status < 500 ? new Refusal(said) : new Error(said);
  };
  /** A connection that breaks or stays silent, and a server that fails, are tried three times. */
  return async (url) => {
    for (let tries = 1; ; tries++) {
      try {
        return await once(url);
      } catch (error) {
        // What fetch throws itself only says that it failed.
        const reason = (error as Error).cause instanceof Error ? (error as Error).cause : error;
        if (tries === 3 || error instanceof Refusal || signal?.aborted) throw reason;
        await wait(pause);
      }
    }
  };
}
