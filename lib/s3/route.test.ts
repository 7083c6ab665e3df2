import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { freePort } from '@/lib/hosts/testing/free-port';
import { testCopyDestination } from '@/lib/operations/snapshots/copies/open-place';
import { s3Destination } from '@/lib/operations/snapshots/copies/s3-place';
import { upstreamSources } from '@/lib/plan/sources/sources';
import { Repository } from '@/lib/recovery/repository';
import { withStorage } from '@/lib/recovery/storage/with-storage';
import { startRecordingProxy } from '@/lib/recovery/testing/recording-proxy';
import { provideRestic } from '@/lib/recovery/testing/restic';
import { startTargetServer, type TargetServer } from '@/lib/recovery/testing/servers';
import { environmentProxy, proxyFor } from './route';

vi.mock('@/lib/store/credentials', () => ({
  credentialSecret: async () => ({ secret: { kind: 'password', password: server.password } }),
}));

/** Only the tests' proxies know this name. */
const bucket = { endpoint: 'http://s3.test', region: 'us-east-1', bucket: 'backups', pathStyle: true };
const through = (http: string, bypass = '') => ({ ...upstreamSources, proxy: { http, https: '', bypass } });
let server: TargetServer;

async function proxyTo(port: number) {
  const proxy = await startRecordingProxy(port);
  onTestFinished(proxy.close);
  return proxy;
}

beforeAll(async () => {
  [server] = await Promise.all([startTargetServer('s3'), provideRestic()]);
}, 300_000);
afterAll(() => server.close());
beforeEach(() => {
  for (const name of Object.keys(process.env)) if (/_proxy$/i.test(name)) vi.stubEnv(name, undefined);
});
afterEach(() => vi.unstubAllEnvs());

test('restic, the backup target and snapshot copies all use the plan’s proxy', { timeout: 180_000 }, async () => {
  const [ofPlan, ofEnvironment] = [await proxyTo(server.port), await proxyTo(server.port)];
  vi.stubEnv('HTTP_PROXY', ofEnvironment.url);
  const sources = through(ofPlan.url);
  const target = { kind: 's3' as const, ...bucket, prefix: 'prod', accessKey: server.user, credential: 'c', ca: '' };
  const repository = await Repository.open(
    target,
    'key',
    { artifacts: { kind: 'online', mirror: '', sources } },
    { patient: false },
  );
  await repository.createIfMissing();
  expect(await withStorage(repository.access, (storage) => storage.list('keys'))).toHaveLength(1);
  await testCopyDestination(await s3Destination(target, server.password, sources));
  expect(ofPlan.requests.join()).toMatch(/PUT \/backups\/prod\/config.*PUT \/backups\/prod\/slipway-try/);
  expect(ofEnvironment.requests).toEqual([]);
});

test('the environment applies if the plan’s proxy is invalid, is down or can’t reach the bucket', async () => {
  const closed = await freePort();
  const { url } = await proxyTo(closed);
  expect(await proxyFor(bucket, through(url), [])).toBe('');
  expect(await proxyFor(bucket, through('http://a b'), [])).toBe('');
  vi.stubEnv('http_proxy', url);
  expect(await proxyFor(bucket, through(`127.0.0.1:${closed}`), [])).toBe(`${url}/`);
});

test('the plan’s proxy gets no request for a bucket that bypasses it', async () => {
  const { url, requests } = await proxyTo(server.port);
  expect([await proxyFor(bucket, through(url, '.test'), []), requests]).toEqual(['', []]);
});

test.each([
  ['https://s3.corp.test', 'other, CORP.test', false],
  ['https://s3.corp.test', '*.corp.test:443', false],
  ['https://s3.corp.test:9000', 'corp.test:443', true],
  ['https://s3.mycorp.test', 'corp.test,', true],
  ['https://10.1.2.3:9000', '10.0.0.0/8', false],
  ['https://10.1.2.3', '10.2.0.0/16,10.0.0.0/99', true],
  ['https://[fd00::1]', 'fd00::/8', false],
  ['https://127.0.0.2', '', false],
  ['https://s3.test', '*', false],
  ['http://s3.test', '', false],
])('HTTPS_PROXY applies to %s with NO_PROXY=%s: %s', (endpoint, bypass, applies) => {
  vi.stubEnv('HTTPS_PROXY', 'proxy.test:3128');
  vi.stubEnv('NO_PROXY', bypass);
  expect(environmentProxy({ ...bucket, endpoint })).toBe(applies ? 'http://proxy.test:3128/' : '');
});
