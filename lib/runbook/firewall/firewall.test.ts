import { describe, expect, test } from 'vitest';
import { sampleFactsOf } from '@/lib/plan/samples';
import type { Plan } from '@/lib/plan/schema';
import { quote } from '@/lib/text/quote';
import { hostRules, podRules } from './firewall-rules';
import { hasNamespaces, inputs, onNetwork } from './testing/on-network';
import { verifyFirewall } from './verify';

describe.skipIf(!hasNamespaces)('firewall rules in network namespaces', () => {
  test('allows each client to reach only its permitted ports', () => {
    const expected = Object.entries({
      stranger: {
        open: '10.0.0.11:22 10.0.0.11:80 10.0.0.11:443 10.0.0.11:30080 fd00::11:443',
        filtered: `10.0.0.11:6060 10.0.0.11:7070 10.0.0.11:8443 10.0.0.11:6443 10.0.0.11:2379 10.0.0.11:10250 10.0.0.11:3306
          10.0.0.11:12379 10.0.0.11:9100 fd00::11:7070 fd00::11:3306 fd00::11:9100 10.244.1.5:8080 10.96.0.20:80`,
      },
      admin: {
        open: '10.0.0.11:6060 10.0.0.11:7070 10.0.0.11:8443 10.0.0.11:6443 10.0.0.11:9100 fd00::11:7070',
        filtered: '10.0.0.11:3306 10.0.0.11:2379 10.0.0.11:10250 10.0.0.11:12379 fd00::11:3306',
      },
      b: { open: '10.0.0.11:3306 10.0.0.11:2379 10.0.0.11:7070 127.0.0.1:12379', filtered: '10.0.0.11:12379' },
      'pod-a': {
        open: '10.0.0.11:443 10.0.0.12:443 10.96.0.1:443 10.0.0.12:10250 10.0.0.50:3306 10.0.0.12:30080',
        filtered: `10.0.0.11:6060 10.244.1.1:6060 10.0.0.12:6060 10.0.0.12:7070 10.0.0.11:3306 10.0.0.12:3306 10.96.0.11:3306
          10.0.0.11:12379 10.0.0.12:2379`,
      },
      'neighbour-a': {
        open: '10.244.1.5:8080',
        filtered: 'fe80::5%eth0:8080 fe80::1%eth0:6060 fe80::1%eth0:443 fe80::1%eth0:9100',
      },
      'pod-b': { open: '10.96.0.1:443', filtered: '10.96.0.11:3306' },
    }).flatMap(([from, states]) =>
      Object.entries(states).flatMap(([state, all]) => all.split(/\s+/).map((to) => ({ from, to, state }))),
    );
    const tries = `${expected.map(({ from, to }) => `try ${from} ${to} &`).join('\n')} wait`;
    const [before = '', after = ''] = onNetwork(
      `(${tries}); echo ---; firewall a load; firewall b load; (${tries})`,
    ).split('---');
    const lines = (text: string) => text.trim().split('\n').sort();
    expect(lines(before)).toEqual(expected.map(({ from, to }) => `${from} > ${to} open`).sort());
    expect(lines(after)).toEqual(expected.map(({ from, to, state }) => `${from} > ${to} ${state}`).sort());
  });

  test('with host-gw, pods reach other hosts’ pods but not their private ports', () => {
    const expected = [
      'b > 10.244.1.5:8080 open',
      'pod-b > 10.0.0.11:10250 open',
      'pod-b > 10.244.1.1:3306 filtered',
      'pod-b > 10.244.1.1:7070 filtered',
      'pod-b > 10.244.1.5:8080 open',
      'stranger > 10.244.1.5:8080 filtered',
    ];
    const said = onNetwork(
      `on a ip route add 10.244.2.0/24 via 10.0.0.12; on b ip route add 10.244.1.0/24 via 10.0.0.11
firewall a load; firewall b load
(${expected.map((line) => line.replace(/(\S+) > (\S+) .*/, 'try $1 $2 &')).join(' ')} wait)`,
      (plan) => {
        plan.kubernetes.flannelBackend = 'host-gw';
        plan.adminNetworks = ['10.0.0.0/8'];
      },
    );
    expect(said.trim().split('\n').sort()).toEqual(expected);
  });

  test('loads, checks and unloads rules idempotently without affecting unrelated rules', () => {
    const said = onNetwork(`rules() { on a iptables-save | grep -E '^(-A|:[KS])'; }
before=$(rules)
firewall a load; once=$(rules); firewall a load
[ "$(rules)" = "$once" ] && firewall a check && echo same
on a ip6tables -t mangle -D INPUT 1
firewall a check || echo noticed
firewall a load; firewall a check
on a bash -c 'echo 0 > /proc/sys/net/bridge/bridge-nf-call-ip6tables'
firewall a check || echo bypassed
firewall a load; firewall a check
echo '-A SLIPWAY-INPUT --no-such-option' >> "$folder/a/pods.v4"
! firewall a load && [ "$(rules)" = "$once" ] && echo kept
firewall a unload; firewall a unload
[ "$(rules)" = "$before" ] && echo gone`);
    expect(said.trim().split('\n')).toEqual(['same', 'noticed', 'bypassed', 'kept', 'gone']);
  });

  test('firewall verification passes only when the rules are loaded', () => {
    const [input] = inputs();
    const act = input && verifyFirewall(input, []).act.replaceAll('/var/lib/slipway', '/run');
    const run = `on a bash -Eeuo pipefail -c ${quote(act ?? '')}`;
    const [without = '', withIt = ''] = onNetwork(
      `${run} || echo failed; echo ---; firewall a load; firewall b load; ${run}`,
    ).split('---');
    expect(without).toMatch(/FAILED: 10.0.0.11:6060 is open from outside[\s\S]*failed/);
    expect(without).toContain('FAILED: 10.0.0.12:12379 is open from this host');
    expect(withIt).toContain('10.0.0.11:6060 from outside: filtered');
    expect(withIt).toContain('10.0.0.11:443 from outside: open');
  });
});

function rulesOf(change: (plan: Plan) => void, changeFacts = (_: ReturnType<typeof sampleFactsOf>[string]) => {}) {
  const [input] = inputs(change);
  if (!input) throw new Error('no host');
  const facts = sampleFactsOf(input.plan, changeFacts);
  return hostRules(input.plan, input.host, facts).v4 + podRules(input.plan, input.host, facts).v4;
}

test('keeps the actual sshd port open on a host behind NAT', () => {
  const rules = rulesOf(
    (plan) => plan.hosts.map((host) => Object.assign(host.ssh, { port: 40022 })),
    (facts) => Object.assign(facts, { ssh: { client: '192.0.2.7', port: 2222 } }),
  );
  expect(rules).toContain('--dport 2222 -j RETURN');
});

test('the rules are the same after the install has added interfaces and a virtual IP', () => {
  const added = { cni0: '10.244.1.1', 'flannel.1': '10.244.1.0', eth0: '10.0.0.100', docker0: '172.17.0.1' };
  const after = rulesOf(
    () => {},
    ({ addresses }) => {
      for (const [name, address] of Object.entries(added))
        addresses.push({ interface: name, address, prefix: 32, family: 'inet' });
    },
  );
  expect(after).toBe(rulesOf(() => {}));
});

test('blocks pod traffic to the application load balancer but allows the API port', () => {
  const rules = rulesOf(({ entry }) => {
    entry.api = { kind: 'load-balancer', address: '10.0.5.1', port: 6443, declared: '' };
    entry.application = { kind: 'load-balancer', address: '10.0.5.2', declared: '' };
  });
  expect(rules).toContain('-A SLIPWAY-TO-HOSTS -d 10.0.5.2 -j DROP');
  expect(rules).toContain('--dport 6443 -j RETURN');
});

test('leaves undeclared ports open on the host that runs Slipway', () => {
  const rule = '-A SLIPWAY-INPUT -p tcp -g SLIPWAY-ADMINS';
  expect(rulesOf(() => {})).toContain(rule);
  expect(rulesOf((plan) => Object.assign(plan.slipway, { host: 'node-1' }))).not.toContain(rule);
});

test.each(['10.0.0.0/8 -j ACCEPT', 'office', '10.0.0.1/24', ''])('rejects the invalid admin network "%s"', (entry) => {
  expect(() => rulesOf((plan) => plan.adminNetworks?.push(entry))).toThrow(/value-unusable/);
});
