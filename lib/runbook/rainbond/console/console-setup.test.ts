import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { newRainbond } from '@/lib/plan/rainbond/new-rainbond';
import { type Plan, rainbondSchema } from '@/lib/plan/schema';
import { testCertificate } from '@/lib/store/testing/certificates';
import { scriptFile } from '@/lib/text/script-file';
import { componentFields } from '../chart/component-fields';
import { chartValues } from '../chart/values';
import { rainbondSecrets, rainbondSteps } from '../steps';
import { planWith, targetOf } from '../testing';

const targetWith = (fields: object, plan: Partial<Plan> = {}) =>
  targetOf(planWith({ rainbond: rainbondSchema.parse({ kind: '6.x', ...fields }), ...plan }));
const actions = (fields: object) => rainbondSteps(targetWith(fields)).map(({ action }) => action);
const added = ['rainbond-register-region', 'rainbond-administrator', 'rainbond-console-https'];

test('sets up the Rainbond console for new plans, but not for older plans or when it is disabled', () => {
  expect(actions(newRainbond('6.x', null))).toEqual(expect.arrayContaining(added));
  for (const fields of [{}, { setUpConsole: false }, { setUpConsole: true, console: false }])
    expect(actions(fields).filter((action) => added.includes(action))).toEqual([]);
});

test('stores the administrator password with the plan and never embeds it in scripts', () => {
  const target = targetWith({ setUpConsole: true });
  expect(rainbondSecrets(target)).toContainEqual({ id: 'rainbond-administrator', scope: 'plan', kind: 'password-16' });
  for (const { observe, act, verify } of rainbondSteps(target))
    expect(observe + act + verify).not.toContain('secret:rainbond-administrator');
});

test('only vendorReports disables telemetry in the Rainbond console and four components', () => {
  const silenced = (fields: object) => {
    const target = targetWith(fields);
    const parts = Object.entries({ ...componentFields(target), console: chartValues(target).Component });
    return parts.flatMap(([name, part]) =>
      JSON.stringify(part).includes('RAINBOND_TELEMETRY_DISABLED') ? [name] : [],
    );
  };
  expect(silenced(newRainbond('6.x', null)).sort()).toEqual([
    'console',
    'rbd-api',
    'rbd-chaos',
    'rbd-mq',
    'rbd-worker',
  ]);
  for (const fields of [{}, { reportsToMakers: false }, { vendorReports: true }]) expect(silenced(fields)).toEqual([]);
  expect(JSON.stringify(chartValues(targetWith({ vendorReports: true })))).not.toContain('DISABLE_LOG');
});

test.each([
  [{ version: '6.8.1' }, true],
  [{ version: '6.7.3', installVersion: 'v6.7.4-release' }, true],
  [{ version: '6.8.1', installVersion: 'own-build' }, true],
  [{ version: '6.9.0' }, false],
  [{ version: '6.10.0' }, false],
  [{ version: '6.8.1', setUpConsole: undefined }, false],
])('generates a signing key only when required (settings %j: %s)', (fields, wanted) => {
  const target = targetWith({ setUpConsole: true, chart: { kind: 'repository' }, ...fields });
  expect(JSON.stringify(chartValues(target)).includes('@{secret:rainbond-signing-key|json}')).toBe(wanted);
  expect(rainbondSecrets(target).some(({ id }) => id === 'rainbond-signing-key')).toBe(wanted);
});

const httpsTarget = targetWith(
  { consoleTls: { domain: 'console.example', credential: 'tls' } },
  { adminNetworks: ['192.0.2.0/24'] },
);
function httpsRules() {
  const step = rainbondSteps(httpsTarget).find(({ action }) => action === 'rainbond-console-https');
  return parseAllDocuments(step?.files[0]?.content ?? '')[2]?.toJS().spec.http;
}

test.each([
  ['GET', '/', '60s'],
  ['GET', '/static/dists/assets/logo.png', '60s'],
  ['GET', '/console/teams/shop/overview', '60s'],
  ['GET', '/console/regions/rainbond/websocket/event_log', '1800s'],
  ['GET', '/console/sse/v2/tenants/shop', '1800s'],
  ['GET', '/console/teams/shop/apps/web/logs', '1800s'],
  ['GET', '/console/enterprise/region_name/rainbond/rbd-component-logs', '1800s'],
  ['GET', '/console/rb_component_logs_sse', '1800s'],
  ['POST', '/console/files/upload', '1800s'],
])('the HTTPS route gives %s %s a 2s connect timeout and a %s idle timeout', (method, path, idle) => {
  const [other, pages] = httpsRules();
  const isPage = pages.match.methods.includes(method) && !new RegExp(pages.match.exprs[0].value).test(path);
  expect((isPage ? pages : other).timeout).toEqual({ connect: '2s', send: idle, read: idle });
});

test('every rule of the HTTPS route restricts its clients', () => {
  const restricted = {
    match: { hosts: ['console.example'] },
    plugins: [{ config: { whitelist: ['127.0.0.1/32', '192.0.2.0/24'] } }, { name: 'redirect' }],
  };
  expect(httpsRules()).toMatchObject([restricted, restricted]);
  expect(rainbondSecrets(httpsTarget)).toContainEqual({
    id: 'console-key',
    scope: 'credential',
    credential: 'tls',
    part: 'key',
  });
});

const planned = testCertificate({ commonName: 'console.example' });
async function gateway(status: number, { pem, privateKey } = planned): Promise<string> {
  const server = createServer({ cert: pem, key: privateKey }, (_request, response) => response.writeHead(status).end());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test.each([
  ['as planned', 200, 403, planned, 0, 'responds to an allowed client'],
  ['with an earlier certificate', 200, 403, testCertificate(), 1, "doesn't present the plan's certificate"],
  ['without the route', 404, 404, planned, 1, 'returned 404'],
  ['without a console', 503, 403, planned, 1, 'returned 503'],
  ['open to the hosts', 200, 200, planned, 1, 'returned 200 to this host'],
])('HTTPS verification handles a gateway %s', async (_title, loopback, entry, shown, code, says) => {
  const parameters = {
    domain: 'console.example',
    entry: await gateway(entry, shown),
    admitted_at: await gateway(loopback),
  };
  const script = `set -Eeuo pipefail
kubectl() { echo ${btoa(planned.pem)}; }
${scriptFile('lib/runbook/rainbond/console/console-https.sh', parameters)}
served_over_https`;
  const result = await new Promise((resolve) =>
    execFile('bash', ['-c', script], (error, out) => resolve({ code: error?.code ?? 0, out })),
  );
  expect(result).toEqual({ code, out: expect.stringContaining(says) });
});

test.each([true, false])('only steps that use the console wait for its replicas (setup: %s)', (setUpConsole) => {
  const steps = rainbondSteps(targetWith({ setUpConsole, consoleReplicas: 2 }));
  const waits = (step: string): boolean =>
    step.startsWith('rainbond-console/') || (steps.find(({ id }) => id === step)?.needs.some(waits) ?? false);
  const waiting = steps.filter(({ needs }) => needs.some(waits)).map(({ action }) => action);
  const last = ['rainbond-webhooks', 'rainbond-test-application', 'rainbond-ready'];
  expect(waiting).toEqual([...(setUpConsole ? added : []), ...last]);
});
