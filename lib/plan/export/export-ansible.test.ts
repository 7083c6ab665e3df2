import { expect, test } from 'vitest';
import { withoutDomains } from '../edits/domains';
import { importAnsible } from '../import/import-ansible';
import { importAny } from '../import/import-any';
import { samplePlan } from '../samples';
import { exportAnsible } from './export-ansible';

const plan = samplePlan((changed) => {
  Object.assign(changed, withoutDomains(changed), { domains: [{ name: 'rack A', kind: 'rack' }] });
  changed.kubernetes.cni = 'calico';
  const [first, second] = changed.hosts;
  if (first) Object.assign(first, { internalAddress: '192.168.0.11', failureDomain: 'rack A' });
  if (second)
    second.ssh = {
      ...second.ssh,
      user: 'ops',
      port: 2222,
      via: [
        { address: '198.51.100.9', port: 2200, user: 'jump', credential: 'secret-id' },
        { address: 'inner.example.org', port: 22, user: 'ops', credential: 'secret-id' },
      ],
    };
}, 'six-hosts');

test('an exported inventory imports to the same hosts', () => {
  const { imported } = importAny(exportAnsible(plan).text, `${plan.name}.ini`);
  const bare = plan.hosts.map((host) => ({
    ...host,
    ssh: {
      ...host.ssh,
      credential: '',
      ...(host.ssh.via ? { via: host.ssh.via.map((hop) => ({ ...hop, credential: '' })) } : {}),
    },
  }));
  expect(imported?.plan.hosts).toEqual(bare);
  expect(imported?.plan.domains).toEqual(plan.domains);
  expect(imported?.plan.kubernetes).toEqual(plan.kubernetes);
  expect(imported?.secrets).toEqual([]);
});

test('the inventory reads passwords from environment variables', () => {
  const { text, placeholders } = exportAnsible(plan);
  expect(placeholders[0]).toBe('SSH_PASSWORD_NODE_1');
  expect(text).toContain(
    `node-1 ansible_host=10.0.0.11 ansible_port=22 ansible_user=root ansible_password="{{ lookup('env', 'SSH_PASSWORD_NODE_1') }}"`,
  );
  expect(text).not.toMatch(/ops-key|secret-id/);
});

test('exports Kubespray’s three groups even if they are empty', () => {
  const { text } = exportAnsible(samplePlan(undefined, 'empty'));
  for (const group of ['kube_control_plane', 'etcd', 'kube_node']) expect(text).toContain(`[${group}]\n\n`);
  expect(text).not.toContain('[gateway]');
});

test('sanitises host names that are invalid in an inventory', () => {
  const draft = samplePlan((changed) => {
    for (const [index, name] of ['a b', 'a-b', '机架'].entries()) Object.assign(changed.hosts[index] ?? {}, { name });
  });
  const { imported } = importAnsible(exportAnsible(draft).text);
  expect(imported?.plan.hosts.map(({ name }) => name)).toEqual(['a-b', 'a-b-2', 'host-3']);
});

test('lists sections that an inventory can’t represent', () => {
  expect(exportAnsible(plan).notExported).toEqual([
    { path: 'entry.api', reason: 'noField' },
    { path: 'artifacts', reason: 'noField' },
  ]);
});
