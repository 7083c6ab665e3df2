import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { afterEach, expect, it } from 'vitest';
import { HostPool } from '@/lib/hosts/pool';
import { testHost } from '@/lib/hosts/testing';
import { probeEntryPorts } from './ask-ports';
import { ControlPlaneRoute } from './control-plane-route';
import { sampleClusterView } from './health/testing';
import { successfulReading } from './reading';

/** An unreachable address: TCP to a multicast address never leaves the kernel. */
const multicast = '224.0.0.101';
const closing: (() => unknown)[] = [];
let [silentNow, mostSilent] = [0, 0];
afterEach(async () => {
  for (const close of closing.splice(0)) await close();
});

/** `silent` accepts connections but never responds, like a load balancer without backends. */
async function listening(kind: 'speaks' | 'silent'): Promise<number> {
  const server: Server = createServer((socket) => {
    socket.on('error', () => {});
    if (kind === 'silent') {
      silentNow += 1;
      mostSilent = Math.max(mostSilent, silentNow);
      socket.once('close', () => {
        silentNow -= 1;
      });
    }
    if (kind === 'speaks') socket.once('data', () => socket.end('HTTP/1.1 404 Not Found\r\n\r\n'));
  }).listen(0, '127.0.0.1');
  await new Promise((resolve) => server.once('listening', resolve));
  closing.push(() => server.close());
  return (server.address() as AddressInfo).port;
}

/** A test host that forwards only the given ports, to loopback. */
async function routeOf(places: Record<number, number>): Promise<ControlPlaneRoute> {
  const host = await testHost({
    password: 'p',
    forwarding: ({ port }) => (places[port] ? { address: '127.0.0.1', port: places[port] } : null),
  });
  const pool = new HostPool({ targetOf: async (name) => host.target({ name }) });
  closing.push(async () => {
    await pool.close();
    await host.close();
  });
  return new ControlPlaneRoute(pool, ['node-1']);
}
const signal = new AbortController().signal;

it('probes all ports in parallel through a host when Slipway has no direct route', async () => {
  const [speaks, silent] = await Promise.all([listening('speaks'), listening('silent')]);
  const route = await routeOf({ 80: speaks, 443: silent, 6060: silent });
  const { from, ports } = await probeEntryPorts(route, multicast, [80, 443, 6060, 7070], signal);
  expect(mostSilent).toBe(2);
  expect(from).toBe('node-1');
  expect(ports.map(({ port, open }) => `${port} ${open}`)).toEqual([
    '80 true',
    '443 false',
    '6060 false',
    '7070 false',
  ]);
  expect(ports[2]?.found).toMatch(/^connected, no answer in \d+(\.\d)? s$/);
});

const noHosts = () =>
  new ControlPlaneRoute(new HostPool({ targetOf: () => Promise.reject(new Error('no SSH')) }), ['node-1']);

async function refusing(): Promise<number> {
  const port = await listening('speaks');
  await closing.pop()?.();
  return port;
}

it('doesn’t use SSH when every port is directly reachable', async () => {
  const { from, ports } = await probeEntryPorts(noHosts(), '127.0.0.1', [await listening('speaks')], signal);
  expect([from, ports[0]?.open]).toEqual(['', true]);
  expect(ports[0]?.ms).toBeGreaterThan(0);
});

it('distinguishes ports blocked by a firewall from ports that are down', async () => {
  const [open, dropped, rejected] = [await listening('speaks'), await listening('silent'), await refusing()];
  const entryWith = async (ports: number[], forHosts: Record<number, number>) => {
    const entry = successfulReading(await probeEntryPorts(await routeOf(forHosts), '127.0.0.1', ports, signal), 0);
    const found = sampleClusterView({ readings: { entry } }).capabilities.find(({ id }) => id === 'application-entry');
    return [found?.state, found?.note?.values.ports];
  };
  expect(await entryWith([rejected], { [rejected]: open })).toEqual(['up', 'all']);
  expect(await entryWith([open, dropped], { [dropped]: open })).toEqual(['up', `${dropped}`]);
  expect(await entryWith([open, rejected], {})).toEqual(['degraded', undefined]);
  expect(await entryWith([rejected], {})).toEqual(['down', undefined]);
});

it('returns no result for a refused port that can’t be rechecked from a cluster host', async () => {
  await expect(probeEntryPorts(noHosts(), '127.0.0.1', [await refusing()], signal)).rejects.toThrow();
});

it.each([
  [200, 'degraded', '127.0.70.1'],
  [500, 'down', '127.0.70.2'],
])('while the database seems down, a console that answers HTTP %i is %s', async (status, state, address) => {
  const server = createHttpServer(({ url }, response) => response.writeHead(url === '/' ? 200 : status).end());
  await once(server.listen(7070, address), 'listening');
  closing.push(() => server.close());
  const entry = successfulReading(await probeEntryPorts(noHosts(), address, [7070], signal), 0);
  const { capabilities } = sampleClusterView({ mysql: 0, readings: { entry } });
  expect(capabilities.find(({ id }) => id === 'rainbond-console')).toMatchObject({ state, because: 'database' });
});
