import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { scriptFile } from '@/lib/text/script-file';
import { goldenRunbook } from '../../testing';
import { planWith, targetOf } from '../testing';
import { rainbondGateways } from './gateway-routes';

/**
 * Simulates each gateway as a file that contains its status code, plus `old` if its configuration is outdated. A
 * restart repairs a gateway unless it is marked `stuck`.
 */
function restart(gateways: Record<string, string>, { drainSeconds = 12, drained = '' } = {}) {
  const cwd = mkdtempSync(join(tmpdir(), 'slipway-gateways-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const [name, text] of Object.entries({ ...gateways, drained, log: '' })) writeFileSync(join(cwd, name), text);
  const names = Object.keys(gateways);
  const script = `set -Eeuo pipefail
${scriptFile('lib/runbook/rainbond/gateway/gateway-routes.sh', {
  gateways: names.map((name) => `${name}=${name}`).join(' '),
  ...{ check_host: 'check', current: 204, stale: 409, drain_route: 'HOST', drain_seconds: drainSeconds },
})}
sleep() { SECONDS=$((SECONDS + 300)); }
http_ask() { if [ "/$(cat drained)" = "$4" ]; then echo 'HTTP/1.1 409'; else echo "HTTP/1.1 $(cat "$1")"; fi; }
outdated_gateways() { echo $(grep -l old ${names.join(' ')}); }
gateway_pods() { printf '%s True 0 pod\\n' ${names.join(' ')}; }
kubectl() {
  local all=$*
  case $all in
    apply*) cat > drained; echo "drain $(cat drained)" >> log ;;
    delete*) : > drained ;;
    *'delete pods'*)
      echo "restart \${all##*=}" >> log
      if grep -q stuck "\${all##*=}"; then echo 404; else echo 204; fi > next
      mv next "\${all##*=}" ;;
  esac
}
restart_gateways
gateways_route`;
  const { status, stderr } = spawnSync('bash', ['-c', script], { cwd, encoding: 'utf8' });
  return { status, stderr, log: readFileSync(join(cwd, 'log'), 'utf8').trim().replaceAll('\n', ', ') };
}

test.each([
  ['working gateways keep running', { a: '204', b: '204' }, ''],
  ['stale, empty and unresponsive gateways restart', { a: '409', b: '404', c: '' }, 'restart a, restart b, restart c'],
  [
    'outdated gateways release the virtual IP first',
    { a: '204 old', b: '204 old' },
    'drain a, restart a, drain b, restart b',
  ],
  ['a broken gateway restarts first, and once', { a: '204 old', b: '404 old' }, 'restart b, drain a, restart a'],
  ['host names must match exactly', { web: '204', 'web-1': '204 old' }, 'drain web-1, restart web-1'],
])('%s', (_title, gateways, log) => {
  expect(restart(gateways)).toEqual({ status: 0, stderr: '', log });
});

test('restarts gateways without draining when there is no virtual IP', () => {
  expect(restart({ a: '204 old' }, { drainSeconds: 0 })).toMatchObject({ status: 0, log: 'restart a' });
});

test('clears a drain left by an interrupted run without restarting the gateway', () => {
  expect(restart({ a: '204', b: '204' }, { drained: 'a' })).toMatchObject({ status: 0, log: '' });
});

test('stops the rolling restart if a gateway does not recover', () => {
  expect(restart({ a: '204 old stuck', b: '204 old' })).toEqual({
    status: 1,
    stderr: expect.stringContaining('the gateway on a answers the check route with HTTP 404'),
    log: 'drain a, restart a',
  });
});

test('restarts gateways after configuring Keepalived and before verifying the endpoint', () => {
  const stepOf = (name: string) => goldenRunbook('rainbond-6').steps.find(({ action }) => action === name);
  expect(stepOf('rainbond-gateways')?.needs).toContain('verify-application-entry/node-1');
  expect(stepOf('rainbond-entry-ports')?.needs).toContain('rainbond-gateways/node-1');
});

test.each([
  ['6.1.1', 8080],
  ['6.1.2', 7080],
])('the health check route for Rainbond %s uses controller port %i', (version, port) => {
  const plan = planWith();
  Object.assign(plan.rainbond, { kind: '6.x', version: '6.9.3', installVersion: `v${version}-release` });
  expect(rainbondGateways(targetOf(plan), [])?.files.map(({ content }) => content)).toContainEqual(
    expect.stringContaining(`127.0.0.1:${port}/metrics`),
  );
});
