import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { freePort } from '@/lib/hosts/testing/free-port';
import { checkRoute } from '@/lib/plan/rainbond/gateway';
import { scriptFile } from '@/lib/text/script-file';

const { host: route, current, stale } = checkRoute;
const statuses: Record<string, number> = { current, slow: current, stale, empty: 404, failing: 503, 'catch-all': 200 };
const server = createServer(({ url = '', headers }, response) => {
  const status = headers.host === route ? statuses[url.slice(1)] : 200;
  if (url !== '/hung') setTimeout(() => response.writeHead(status ?? 500).end(), url === '/slow' ? 1200 : 0);
});
const ports: number[] = [];
beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  ports.push((server.address() as AddressInfo).port, await freePort());
});
afterAll(() => {
  server.closeAllConnections();
  server.close();
});

const url = (state: string) => `http://127.0.0.1:${ports[Number(state === 'gone')]}/${state}`;
function passes(own: string, peers: string[], idle = 'ready') {
  const script = scriptFile('lib/modules/entry/keepalived/gateway-check.sh', {
    ...{ own: url(own), peers: peers.map(url).join(' '), idle: url(idle) },
    ...{ route, current, stale, patience: own === 'slow' ? 20 : 2, api_port: '' },
    ...{ vip: `127.0.0.1:${ports[0]}`, takeover_checks: 1 },
  });
  return new Promise((done) => execFile('bash', ['-c', script], (error) => done(error === null)));
}

test.each([
  ['stale', 'current'],
  ['empty', 'current'],
  ['empty', 'stale'],
  ['catch-all', 'current'],
  ['failing', 'empty'],
  ['hung', 'current'],
  ['gone', 'failing'],
  ['gone', 'empty'],
])(
  'moves the virtual IP from a gateway in state %s to one in state %s without flapping',
  { timeout: 30_000 },
  async (worse, better) => {
    expect(await Promise.all([passes(worse, ['gone', better]), passes(better, [worse, 'gone'])])).toEqual([
      false,
      true,
    ]);
  },
);

test.concurrent.each(['stale', 'empty', 'failing', 'hung', 'gone'])(
  'does not move the virtual IP when every gateway is in state %s',
  { timeout: 30_000 },
  async (state) => {
    expect(await Promise.all([passes(state, [state]), passes(state, [])])).toEqual([true, true]);
  },
);

test('a slow gateway keeps the virtual IP', { timeout: 30_000 }, async () => {
  expect(await passes('slow', ['current'])).toBe(true);
});

test('without running gateways, the check tolerates a slow kube-proxy but fails if it is down', {
  timeout: 30_000,
}, async () => {
  expect(await passes('gone', ['gone'], 'hung')).toBe(true);
  expect(await passes('gone', ['gone'], 'gone')).toBe(false);
});
