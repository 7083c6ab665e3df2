import { screen } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import { button, fill, user } from '@/components/ui/testing/dom';
import { addHosts } from '@/lib/plan/hosts/add-hosts';
import { parseHostLines } from '@/lib/plan/hosts/parse-host-lines';
import { newPlan } from '@/lib/plan/new-plan';
import { roles } from '@/lib/plan/schema';
import { field, openEditor, rolePicker, step } from './testing';

beforeEach(() => {
  const { hosts } = parseHostLines('node-[1-3] 10.77.0.[11-13]', []);
  openEditor(addHosts(newPlan('bad-input', 'empty'), hosts, { roles: [...roles] }).plan);
});

/** Finds a field's messages through aria-describedby, as a screen reader does. Later IDs refer to host check results. */
const messagesAt = (path: string) =>
  document.getElementById(field(path).getAttribute('aria-describedby')?.split(' ')[0] ?? '');

test('reports a duplicate host name at the name field', async () => {
  await fill(field('hosts.1.name'), 'node-1');
  expect(messagesAt('hosts.1.name')).toHaveTextContent('The name node-1 is used twice');
});

test('reports a host name that violates RFC 1123', async () => {
  await fill(field('hosts.1.name'), 'Node_2');
  expect(messagesAt('hosts.1.name')).toHaveTextContent('The name Node_2 can’t be used');
  await fill(field('hosts.1.name'), 'node-2');
  expect(messagesAt('hosts.1.name')).not.toHaveTextContent('can’t be used');
});

test('reports a duplicate address at the address field', async () => {
  await fill(field('hosts.1.address'), '10.77.0.11');
  expect(messagesAt('hosts.1.address')).toHaveTextContent('the same address');
});

test('reports an even number of etcd members', async () => {
  const picker = rolePicker('node-3');
  await user.click(button('control plane', picker));
  expect(screen.getAllByText(/etcd has an even number of members \(2\)/)[0]).toBeVisible();
  await user.click(button('control plane', picker));
  expect(screen.queryAllByText(/etcd has an even number of members \(2\)/)).toHaveLength(0);
});

test('reports a VIP that belongs to a host or is outside the hosts’ network', async () => {
  await user.click(step('Entry'));
  await fill(field('entry.api.address'), '10.77.0.12');
  expect(messagesAt('entry.api.address')).toHaveTextContent('The virtual IP is the address of node-2');
  await fill(field('entry.api.address'), '192.168.5.5');
  expect(messagesAt('entry.api.address')).toHaveTextContent('outside the hosts’ network');
  await fill(field('entry.api.address'), '10.77.0.100');
  expect(messagesAt('entry.api.address')).not.toHaveTextContent('network');
});

test('reports overlapping CIDRs and shows both', async () => {
  await user.click(step('Kubernetes'));
  const messages = messagesAt('kubernetes.serviceCidr');
  await fill(field('kubernetes.serviceCidr'), '10.244.128.0/17');
  expect(messages).toHaveTextContent('The service network overlaps the pod network');
  expect(messages).toHaveTextContent('10.244.128.0/17 and 10.244.0.0/16 overlap');
  await fill(field('kubernetes.serviceCidr'), '10.96.0.0/16');
  expect(messages).not.toHaveTextContent('overlaps');
});
