import { BlockList, isIP } from 'node:net';
import { getCACertificates } from 'node:tls';
import { Agent, type Dispatcher, ProxyAgent, request } from 'undici';
import { proxiesOf } from '@/lib/artifacts/fetch/connections';
import type { SourcesWithPasswords } from '@/lib/plan/sources/sources';

export type Bucket = { endpoint: string; region: string; bucket: string; pathStyle: boolean };

/** `proxy` may contain a password, and is '' for a direct connection. `ca` has all trusted certificates. */
export type Route = { proxy: string; ca: string[] };

const probeMs = 10_000;

/** Ends with a slash. */
export function bucketUrl({ endpoint, region, bucket, pathStyle }: Bucket): URL {
  const url = new URL(endpoint);
  // Use the regional endpoint as restic does, because the global endpoint only redirects.
  if (url.host === 's3.amazonaws.com') url.host = `s3.${region}.amazonaws.com`;
  if (pathStyle) url.pathname = `/${bucket}/`;
  else url.host = `${bucket}.${url.host}`;
  return url;
}

export const systemCas = (): string[] => [
  ...new Set([...getCACertificates('default'), ...getCACertificates('system')]),
];

export function dispatcherOf({ proxy, ca }: Route): Dispatcher {
  if (!proxy) return new Agent({ connect: { ca }, allowH2: false });
  return new ProxyAgent({ uri: proxy, requestTls: { ca }, proxyTls: { ca }, proxyTunnel: false, allowH2: false });
}

/**
 * The proxy for all of Slipway's and restic's requests to a bucket: that of the plan's downloads if it reaches the bucket, and otherwise
 * the environment's. A proxy for the Internet often can't reach a server in the local network.
 */
export async function proxyFor(bucket: Bucket, sources: SourcesWithPasswords, ca: string[]): Promise<string> {
  const url = bucketUrl(bucket);
  const fallback = environmentProxy(bucket);
  try {
    const { httpProxy, httpsProxy, noProxy } = proxiesOf(sources);
    const proxy = bypasses(url, noProxy) ? '' : (url.protocol === 'https:' && httpsProxy) || httpProxy;
    return proxy === fallback || (await reachesS3(url, { proxy, ca })) ? proxy : fallback;
  } catch {
    // A plan can be saved with an invalid proxy, which must not stop its backups.
    return fallback;
  }
}

/** Reads HTTP_PROXY, HTTPS_PROXY and NO_PROXY as restic does. */
export function environmentProxy(bucket: Bucket): string {
  const url = bucketUrl(bucket);
  const variable = (name: string) => process.env[name.toUpperCase()] || process.env[name] || '';
  const proxy = variable(`${url.protocol.slice(0, -1)}_proxy`);
  if (!proxy || bypasses(url, variable('no_proxy'))) return '';
  return URL.parse(proxy.includes('://') ? proxy : `http://${proxy}`)?.href ?? '';
}

/** @param list domains, addresses and networks, as in NO_PROXY. Loopback is implied, because restic never uses a proxy for it. */
function bypasses({ hostname, port, protocol }: URL, list: string): boolean {
  const address = hostname.replace(/^\[|\]$/g, '');
  const names = [address, hostname, `${hostname}:${port || (protocol === 'https:' ? 443 : 80)}`];
  return ['localhost', '127.0.0.0/8', '::1', ...list.toLowerCase().split(/[\s,]+/)].some((entry) => {
    const domain = entry.replace(/^\*?\./, '');
    return (
      entry === '*' || inNetwork(address, entry) || (domain && names.some((name) => `.${name}`.endsWith(`.${domain}`)))
    );
  });
}

function inNetwork(address: string, cidr: string): boolean {
  const [, network = '', bits] = /^(.+)\/(\d+)$/.exec(cidr) ?? [];
  const version = isIP(network);
  if (!version || Number(bits) > (version === 4 ? 32 : 128)) return false;
  const family = version === 4 ? 'ipv4' : 'ipv6';
  const list = new BlockList();
  list.addSubnet(network, Number(bits), family);
  return list.check(address, family);
}

/** Sends no credentials: S3's refusal is enough to tell it from a proxy's error page. */
async function reachesS3(bucket: URL, route: Route): Promise<boolean> {
  const dispatcher = dispatcherOf(route);
  const close = () => dispatcher.destroy().catch(() => {});
  const ask = async () => {
    const { headers, body } = await request(`${bucket}?list-type=2&max-keys=1`, { dispatcher });
    return /<(Code>|ListBucketResult)/.test(await body.text()) || 'x-amz-request-id' in headers;
  };
  // An abort signal wouldn't end a CONNECT that the proxy never answers.
  const deadline = setTimeout(close, probeMs);
  const reached = await ask().catch(() => false);
  clearTimeout(deadline);
  await close();
  return reached;
}
