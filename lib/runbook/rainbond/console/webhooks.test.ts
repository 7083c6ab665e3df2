import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { admits } from '@/lib/plan/network/admin-networks';
import { sampleFactsOf, samplePlan } from '@/lib/plan/samples';
import { targetOf } from '../testing';
import { rainbondWebhooks } from './webhooks';

function stepWith(fields: object) {
  const plan = samplePlan((each) => {
    each.adminNetworks = ['host-subnets'];
    each.entry.application = { kind: 'load-balancer', address: '10.0.0.5', declared: '' };
    Object.assign(each.rainbond, fields);
  }, 'rainbond-three-hosts');
  return rainbondWebhooks({ ...targetOf(plan), facts: sampleFactsOf(plan) }, []);
}
const rulesWith = (fields: object) => parse(stepWith(fields)?.files[0]?.content ?? '').spec.http;

const clients = { admin: '10.0.0.50', git: '192.0.2.9', host: '10.0.0.12', pod: '10.244.1.5', balancer: '10.0.0.5' };
test.each([
  ['192.0.2.9', ['admin', 'git']],
  ['0.0.0.0/0', ['admin', 'git']],
  ['cluster', ['admin', 'host', 'pod']],
  ['10.0.0.5', ['admin', 'balancer']],
])('the webhook network %s allows the clients %j', (network, expected) => {
  const { whitelist } = rulesWith({ webhookNetworks: [network] })[0].plugins[0].config;
  const admitted = Object.entries(clients).filter(([, address]) => admits(whitelist, address));
  expect(admitted.map(([name]) => name)).toEqual(expected);
});

test('with HTTPS, both rules forward only normalized webhook paths', () => {
  const rules = rulesWith({ webhookNetworks: ['cluster'], consoleTls: { domain: 'console.example', credential: 'a' } });
  expect(rules).toMatchObject([{ name: 'entry' }, { match: { hosts: ['console.example'] } }]);
  const id = 'a1'.repeat(16);
  const hooks = ['webhooks', 'image/webhooks', 'custom/deploy'].map((kind) => `/console/${kind}/${id}`);
  const others = [
    '/',
    '/console/webhooks/other',
    `/other${hooks[0]}`,
    ...['/other', '/..', '\n'].map((end) => hooks[0] + end),
  ];
  for (const { match, plugins, websocket } of rules) {
    const pattern = new RegExp(match.exprs[0].value.replace('\\z', '$$'));
    expect([...hooks, ...others].filter((path) => pattern.test(path))).toEqual(hooks);
    expect([match.methods, websocket]).toEqual([['POST'], undefined]);
    expect(plugins).toMatchObject([{ name: 'ip-restriction' }, { name: 'proxy-rewrite', enable: true }]);
  }
});

test.each([{}, { webhookNetworks: [] }, { webhookNetworks: ['cluster'], console: false }])(
  'removes the webhook route with the settings %j',
  (fields) => {
    expect(stepWith(fields)).toMatchObject({ files: [], act: expect.stringMatching(/delete .*slipway-webhooks/) });
  },
);

test.each(['git.example', '10.0.0.1/24', '"]}', ''])('rejects the invalid webhook network “%s”', (network) => {
  expect(() => stepWith({ webhookNetworks: [network] })).toThrow(/value-unusable/);
});
