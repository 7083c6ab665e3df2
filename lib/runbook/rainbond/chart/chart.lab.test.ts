import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { ChartHost, ChartRepositoryServer, chartStep, selfSigned } from '../testing/chart';

/** These tests use the Helm binary from the test lab's bundle. */
const root = join(import.meta.dirname, '../../../..');
const places = [process.env.LAB_BUNDLE_SOURCE, join(root, '../shared/lab/bundle'), join(root, '.lab/bundle')];
const bundle = places.flatMap((place) => (place && existsSync(place) ? [resolve(place)] : []))[0] ?? '';
const folder = mkdtempSync(join(tmpdir(), 'slipway-lab-helm-'));
const newest = ['6.9.3', '6.9.2', '6.9.1', '6.9.0', '6.8.1', '6.8.0'];
const server = new ChartRepositoryServer('rainbond', newest);
let url = '';
let host: ChartHost;

beforeAll(async () => {
  const archive = readdirSync(bundle).find((name) => /^helm-v3.*-linux-amd64\.tar\.zst$/.test(name));
  if (!archive) throw new Error(`no helm in ${bundle}`);
  execFileSync('tar', ['--zstd', '-xf', join(bundle, archive), '-C', folder, '--strip-components=1']);
  url = await server.start();
});
afterAll(() => {
  server.stop();
  rmSync(folder, { recursive: true });
});
beforeEach(() => {
  host = new ChartHost(folder);
  server.asked.length = 0;
  server.status = null;
  server.login = '';
});
afterEach(() => host.remove());

test('pulls the plan’s chart version once and then uses the cached file', async () => {
  const step = chartStep(url);
  expect((await host.run(step, 'observe')).code).toBe(1);
  const { code, out } = await host.run(step, 'act');
  expect(out).toMatch(/rainbond-6\.9\.3\.tgz, sha256 [0-9a-f]{64}/);
  expect(code).toBe(0);
  expect(host.chart()?.subarray(0, 2).toString('hex')).toBe('1f8b');
  expect(await host.run(step, 'verify')).toMatchObject({
    code: 0,
    out: expect.stringMatching(/^rainbond 6\.9\.3, sha256/),
  });
  server.status = 500;
  server.asked.length = 0;
  expect((await host.run(step, 'observe')).code).toBe(0);
  expect(server.asked).toEqual([]);
});

test('pulls an older version on request, and doesn’t reuse a chart from another repository', async () => {
  expect((await host.run(chartStep(url, { version: '6.9.1' }), 'act')).code).toBe(0);
  expect(host.chart('rainbond', '6.9.1')).not.toBeNull();
  expect((await host.run(chartStep(`${url}/`, { version: '6.9.1' }), 'observe')).code).toBe(0);
  expect((await host.run(chartStep(`${url}/other`, { version: '6.9.1' }), 'observe')).code).toBe(1);
});

test('lists the newest versions when the requested version is missing', async () => {
  const { code, out } = await host.run(chartStep(url, { version: '6.10.0' }), 'act');
  expect(code).toBe(1);
  expect(out).toContain(
    `Chart repository (version) ${url}: rainbond 6.10.0 not found in the index; newest versions: 6.9.3 6.9.2 6.9.1 6.9.0 6.8.1`,
  );
});

test('lists the available charts when the chart is missing', async () => {
  const other = new ChartRepositoryServer('nginx', ['1.0.0', '2.0.0']);
  const { out } = await host.run(chartStep(await other.start()), 'act');
  other.stop();
  expect(out).toMatch(/\(chart\) .*: chart rainbond not found in the index; available charts: nginx\n/);
});

test('sends credentials to the repository without leaking them to arguments, logs or persistent files', async () => {
  server.login = 'robot:p"w: \\x';
  const step = chartStep(url, { user: 'robot' });
  const refused = await host.run(step, 'act', 'wrong-one');
  expect(refused.out).toContain(`Chart repository (login) ${url}: `);
  expect(refused.code).toBe(1);
  const { code, out } = await host.run(step, 'act', 'p"w: \\x');
  expect(code).toBe(0);
  expect(out).not.toContain('p"w');
  // grep exits with 1 if no file matches.
  expect(spawnSync('grep', ['-rqF', 'p"w', host.folder]).status).toBe(1);
  expect(server.asked.at(-1)).toEqual({
    url: '/charts/rainbond-6.9.3.tgz',
    authorization: expect.stringMatching(/^Basic /),
  });
});

test.each([
  ['refused', () => 'http://127.0.0.1:9/charts'],
  ['name', () => 'http://no-such-mirror.invalid/charts'],
  ['plain', () => url.replace('http://', 'https://')],
  ['absent', () => `${url}/nothing`],
])('classifies the %s error', async (key, where) => {
  const { code, out } = await host.run(chartStep(where()), 'act');
  expect(out).toContain(`Chart repository (${key}) ${where()}: `);
  expect(code).toBe(1);
  expect(host.chart()).toBeNull();
});

test('classifies HTTP 403 as forbidden', async () => {
  server.status = 403;
  expect((await host.run(chartStep(url), 'act')).out).toContain(`Chart repository (forbidden) ${url}: `);
});

test('reports an untrusted certificate, and accepts it with its CA', async () => {
  const tls = selfSigned();
  const mirror = new ChartRepositoryServer('rainbond', ['6.9.3'], tls);
  const at = await mirror.start();
  expect((await host.run(chartStep(at), 'act')).out).toContain(`Chart repository (tls) ${at}: `);
  expect(await host.run(chartStep(at, { ca: tls.cert }), 'act')).toMatchObject({ code: 0 });
  mirror.stop();
});

test('pulls from an OCI registry with the plan’s credentials and classifies errors', async () => {
  const tls = selfSigned();
  const registry = new ChartRepositoryServer('rainbond', ['6.9.3'], tls);
  const at = (await registry.start()).replace('https://', 'oci://');
  const own = { ca: tls.cert, user: 'robot' };
  registry.login = 'robot:p"w: \\x';
  expect((await host.run(chartStep(at), 'act')).out).toContain(`Chart repository (tls) ${at}: `);
  expect((await host.run(chartStep(at, own), 'act', 'wrong-one')).out).toContain(`Chart repository (login) ${at}: `);
  const missing = await host.run(chartStep(at, { ...own, version: '6.9.4' }), 'act', 'p"w: \\x');
  expect(missing.out).toContain(`Chart repository (absent) ${at}: `);
  const step = chartStep(at, own);
  expect(await host.run(step, 'act', 'p"w: \\x')).toMatchObject({ code: 0 });
  expect(await host.run(step, 'verify')).toMatchObject({ code: 0 });
  expect(spawnSync('grep', ['-rqF', 'p"w', host.folder]).status).toBe(1);
  registry.stop();
});
