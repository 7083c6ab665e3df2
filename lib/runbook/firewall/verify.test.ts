import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { privateNamespacesOf } from '@/lib/plan/network/port-access';
import { testCertificate } from '@/lib/store/testing/certificates';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import { consoleClientsOf } from '../rainbond/console/console-clients';
import { targetOf } from '../rainbond/testing';
import { hasNamespaces, inputs, onNetwork } from './testing/on-network';
import { verifyIsolation } from './verify';

/** Runs the step on host a, behind the real firewall, after `change`. */
function isolation(change: string, { retries = true } = {}): string {
  const [input] = inputs(({ rainbond }) =>
    Object.assign(rainbond, { consoleTls: { domain: 'console.example', credential: 'tls' } }),
  );
  if (!input) throw new Error('no host');
  const { plan, facts, host } = input;
  const { act, files } = verifyIsolation({ plan, first: host, hosts: [host] }, 'busybox', []);
  const [client, neighbour] = parseAllDocuments(files[0]?.content ?? '')
    .slice(1)
    .map((each) => each.toJS().spec.template.spec.containers[0].command[2]);
  const names = privateNamespacesOf(plan)
    .flatMap(({ services }) => services)
    .join(' ');
  const target = { ...targetOf(plan), facts };
  const { pem, privateKey } = testCertificate();
  const script = act.replaceAll('/var/lib/slipway', '/run').replace('wait_for 45', `wait_for ${retries ? 45 : 0}`);
  return onNetwork(`${scriptFile('lib/runbook/firewall/testing/pods.sh', { client, neighbour, names })}
echo ${quote(`${pem}\n${privateKey}`)} > /run/gateway.pem
echo ${consoleClientsOf(target).join(' ')} > /run/allowed
ip -n b address add ${target.entryAddress}/32 dev eth0
for host in a b; do
  on $host python3 -IS lib/runbook/firewall/testing/gateway.py > /dev/null &
  wait_for_port $host 9443
  on $host iptables -t nat -A PREROUTING -p tcp -m addrtype --dst-type LOCAL --dport 443 -j DNAT --to :9443
  firewall $host load
done
${change}
on a bash -Eeuo pipefail -c ${quote(script)} 2>&1 && echo PASSED || echo FAILED`);
}

test.each([
  ['gateway', ['403']],
  ['balancer', ['', '302', '401', '403', '404', '503']],
])('treats the HTTPS route as blocked when a %s returns %j', (address, closed) => {
  const passes = (status: string) => {
    const script = `${scriptFile('lib/runbook/firewall/pods-console.sh')}
domain=console.example relays=4430=${address} balancer=balancer
pod_field() { echo 127.0.0.1; }
http_request() { echo 'HTTP/1.1 ${status}'; }
console_closed_on a`;
    return spawnSync('bash', ['-Eeuo', 'pipefail', '-c', script]).status === 0;
  };
  expect(['', '200', '302', '401', '403', '404', '503'].filter(passes)).toEqual(closed);
});

const withoutIpv6 = (...names: string[]) =>
  names.map((name) => `on ${name} bash -c 'echo 1 > /proc/sys/net/ipv6/conf/all/disable_ipv6'`).join('\n');

describe.skipIf(!hasNamespaces || spawnSync('busybox').status !== 0)('the isolation test', { timeout: 180_000 }, () => {
  test('passes after trying both address families and the HTTPS route', () => {
    const log = isolation('');
    expect(log).toMatch(/and cannot reach .*10.0.0.12:6060/);
    expect(log).toMatch(/Over IPv6, .* fe80:[0:]+6%eth0:8081 .*fe80:[0:]+1%eth0:10250/);
    expect(log.match(/is denied access to https:/g)).toHaveLength(3);
    expect(log).toContain('PASSED');
  });

  test.each([
    ['another pod over IPv6', 'on a ip6tables -t mangle -F SLIPWAY-PODS-OUT', /can reach fe80:[0:]+6%eth0:8081 over/],
    ['its host over IPv6', 'on a ip6tables -t mangle -F SLIPWAY-PODS', /can reach .*fe80:[0:]+1%eth0:6060/],
    ['the console with its host’s address', 'echo 10.0.0.0/24 > /run/allowed', /can open \S+ at 10.0.0.12/],
    ['the console with its own address', 'echo 10.244.0.0/16 > /run/allowed', /can open \S+ at 10.0.0.11/],
  ])('fails when a pod reaches %s', (_, change, error) => {
    const log = isolation(change, { retries: false });
    expect(log).toMatch(error);
    expect(log).toContain('FAILED');
  });

  test.each([
    ['the host has', withoutIpv6('a'), /Over IPv6, a pod on a cannot reach \S+:8081\n/],
    ['pods have', withoutIpv6('pod-a', 'neighbour-a'), /Pods on a have no IPv6 address/],
  ])('passes when %s no IPv6', (_, change, result) => {
    const log = isolation(change);
    expect(log).toMatch(result);
    expect(log).toContain('PASSED');
  });
});
