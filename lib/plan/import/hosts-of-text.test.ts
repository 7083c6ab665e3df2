import { expect, test } from 'vitest';
import { addFileHosts } from '../hosts/add-hosts';
import { samplePlan } from '../samples';
import { hostsOfText } from './hosts-of-text';

const config = 'Host jump\n HostName 198.51.100.9\nHost w1\n HostName 10.9.0.1\n ProxyJump jump\n';

test.each([
  ['[workers]\nw1 ansible_host=10.9.0.1\n', 'ansible'],
  ['name,address,rack\nw1,10.9.0.1,A\n', 'csv'],
  [config, 'sshConfig'],
])('recognises %j as a structured host list', (text, format) => {
  expect(hostsOfText(text)?.format).toBe(format);
  expect(hostsOfText(text)?.hosts.map(({ address }) => address)).toContain('10.9.0.1');
});

test.each([
  '',
  'node1 deploy@10.0.0.1',
  'node1 root@10.0.0.1\nnode2 ops@10.0.0.2:2222\nnode3 10.0.0.3',
  'node-[1-3] 10.77.0.[11-13]',
  '127.0.0.1\nnode-2 10.77.0.300\nnode-3 10.77.0.13',
  'node-1 10.0.0.1\nnode-2 10.0.0.2\nnode',
  'node',
  '10.0.0.[11-13]',
  'node-4 10.0.0.14\nroot@10.0.0.15:2222',
])('treats %j as plain host lines', (text) => {
  expect(hostsOfText(text)).toBeNull();
});

test('rejects a table without addresses and lists its column titles', () => {
  expect(hostsOfText('Box,Where,Who\na,b,c\nd,e,f')?.errors).toMatchObject([
    { code: 'unknownColumns', found: 'Box, Where, Who' },
  ]);
});

test('offers jump hosts as optional hosts', () => {
  const found = hostsOfText(config);
  expect(found?.hosts.map(({ name }) => name)).toEqual(['w1', 'jump']);
  expect([...(found?.nonMembers ?? [])]).toEqual([1]);
});

test('names an imported credential after the target plan', () => {
  const text = 'node-4 ansible_host=10.9.0.1 ansible_user=ops ansible_password=a-password\n';
  expect(hostsOfText(text, '', '', 'prod')?.secrets).toMatchObject([{ name: 'prod: ops@node-4' }]);
});

test('adds hosts with unique names and leaves existing hosts unchanged', () => {
  const plan = samplePlan();
  const [first] = plan.hosts;
  const text = `name,address,rack\nnode-1,10.9.0.1,Z\nx,${first?.address},\n`;
  const result = addFileHosts(plan, hostsOfText(text)?.hosts ?? [], 'key');
  expect(result.added).toBe(1);
  expect(result.present).toEqual(['x']);
  expect(result.plan.hosts.slice(0, 3)).toEqual(plan.hosts);
  expect(result.plan.hosts[3]).toMatchObject({ address: '10.9.0.1', failureDomain: 'Z', ssh: { credential: 'key' } });
  expect(new Set(result.plan.hosts.map(({ name }) => name)).size).toBe(4);
  expect(result.plan.domains.map(({ name }) => name)).toContain('Z');
});
