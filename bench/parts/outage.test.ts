import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { deployMs, outageMs, type Sample, slowestRequestMs, startPolling } from './outage';

const sample = (sent: number, good: boolean, ended = sent + 10): Sample => ({ sent, ended, good });

test('outageMs is 0 when no request failed', () => {
  expect(outageMs([sample(900, true), sample(1000, true), sample(1100, true)], 1000)).toBe(0);
});

test('outageMs ends at the first success after the last failure, even with out-of-order responses', () => {
  const samples = [sample(950, true), sample(1050, false, 3050), sample(1150, true), sample(1250, false, 3250)];
  expect(outageMs([...samples, sample(1450, true, 1460), sample(1350, true, 2350)].reverse(), 1000)).toBe(460);
});

test('outageMs is null when the service never recovers', () => {
  expect(outageMs([sample(950, true), sample(1050, false)], 1000)).toBeNull();
});

test('outageMs ignores requests that failed long before the host did', () => {
  expect(outageMs([sample(100, false), sample(5900, true), sample(6100, true)], 6000)).toBe(0);
});

test('polling counts a wrong response body and a refused connection as failures', async () => {
  let body = 'console on node1';
  const server = createServer((_, response) => response.end(body));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const isConsole = vi.fn((text: string) => text.startsWith('console'));
  const polling = startPolling([{ name: 'console', url: `http://127.0.0.1:${port}/`, good: isConsole }]);
  await expect.poll(() => isConsole.mock.calls.flat()).toContain(body);
  body = 'default backend';
  const wrong = Date.now();
  await expect.poll(() => isConsole.mock.calls.flat()).toContain(body);
  server.close();
  server.closeAllConnections();
  await sleep(350);
  const { console: samples = [] } = await polling.stop();
  expect(samples.filter(({ good }) => good).length).toBeGreaterThan(0);
  expect(samples.filter(({ sent, good }) => good && sent > wrong)).toEqual([]);
  expect(outageMs(samples, wrong)).toBeNull();
});

test('a target’s polling interval overrides the default', async () => {
  const server = createServer((_, response) => response.end());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const target = { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, good: () => true };
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const polling = startPolling([
    { ...target, name: 'console', everyMs: 1000 },
    { ...target, name: 'application' },
  ]);
  vi.advanceTimersByTime(2000);
  const samples = await polling.stop();
  vi.useRealTimers();
  server.close();
  expect(samples.console).toHaveLength(2);
  expect(samples.application).toHaveLength(20);
});

test('deployMs ends at the first success, after a rejected and a hanging attempt', async () => {
  const answers = [() => Promise.reject(new Error('no queue')), () => new Promise<void>(() => {}), async () => {}];
  const ms = await deployMs(() => answers.shift()?.() ?? sleep(0), Date.now() - 1000, { pauseMs: 20, patienceMs: 100 });
  expect(answers).toEqual([]);
  expect(ms).toBeGreaterThanOrEqual(1110);
});

test('deployMs is null when every attempt is rejected', async () => {
  expect(await deployMs(() => Promise.reject(new Error('no')), Date.now(), { limitMs: 50, pauseMs: 5 })).toBeNull();
});

test('slowestRequestMs includes failed requests and ignores requests sent before the host failure', () => {
  const before = { sent: 990, ended: 71_000, good: false };
  const answered = { sent: 1100, ended: 3100, good: true };
  expect(slowestRequestMs([before], 1000)).toBeNull();
  expect(slowestRequestMs([before, answered], 1000)).toBe(2000);
  expect(slowestRequestMs([answered, { sent: 1200, ended: 9200, good: false }], 1000)).toBe(8000);
});
