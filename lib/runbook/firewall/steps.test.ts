import { expect, test } from 'vitest';
import { compile } from '../compile';
import { goldenBundle, goldenInput } from '../testing';

const { plan, facts } = goldenInput('closed');
Object.assign(plan.rainbond, { consoleTls: { domain: 'console.example', credential: 'tls' } });

function stepsBefore(id: string, added = ''): string[] {
  const before = { ...plan, hosts: plan.hosts.filter(({ name }) => name !== added) };
  const { steps } = compile(plan, facts, goldenBundle('closed'), '', before);
  const found = new Set([id]);
  for (const each of found) for (const need of steps.find((step) => step.id === each)?.needs ?? []) found.add(need);
  return [...found];
}

test.each([
  ['node-3', 'join-prepare'],
  ['node-1', 'kubeadm-init'],
])('the new host %s joins only after private services are closed to its pods', (added, action) => {
  expect(stepsBefore(`${action}/${added}`, added)).toEqual(
    expect.arrayContaining([
      ...plan.hosts.map(({ name }) => `firewall-pods-early/${name}`),
      'rainbond-exclude-hosts/node-2',
    ]),
  );
});

test('a repair without new hosts doesn’t wait for the API before its joins', () => {
  const earlier = stepsBefore('join-prepare/node-3');
  expect(earlier).toContain('firewall/node-2');
  expect(earlier).not.toContain('rainbond-exclude-hosts/node-2');
});
