import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import { enforcerFunctions } from './enforcer';
import { hasNamespaces, onNetwork } from './testing/on-network';

const hasTools = spawnSync('bash', ['-c', 'hash nft socat']).status === 0;
const table = 'table inet kube-network-policies';
/**
 * Simulates the NetworkPolicy agent on a kernel where it can't label connections: pod-a accepts only labelled
 * connections.
 */
const enforce = `on a nft -f - <<< '${table} {
chain postrouting {
type filter hook postrouting priority 95
ct label 28 ct state established,related accept
ip daddr 10.244.1.5 drop
}
}'`;
const lines = (text: string) => text.trim().split('\n');

describe.skipIf(!hasNamespaces || !hasTools)(
  'NetworkPolicy enforcement in network namespaces',
  { timeout: 180_000 },
  () => {
    test('connection labels allow replies but not denied connections, even after the firewall stops', () => {
      const log = onNetwork(`${enforce}
try pod-a 10.0.0.50:3306
firewall a load; try pod-a 10.0.0.50:3306; try neighbour-a 10.244.1.5:8080
firewall a stop; try pod-a 10.0.0.50:3306`);
      expect(lines(log).map((line) => line.split(' ').at(-1))).toEqual(['filtered', 'open', 'filtered', 'open']);
    });

    test.each([`flush ${table}`, `delete ${table}`, 'flush ruleset'])(
      'detects missing NetworkPolicy rules after “nft %s”',
      (command) => {
        const read = `on a bash -c ${quote(`${enforcerFunctions}\nenforcer_has_rules && echo rules || echo none`)}`;
        const other = enforce.replace('kube-network-policies', 'other');
        expect(lines(onNetwork(`${enforce}\n${other}\n${read}\non a nft ${command}\n${read}`))).toEqual([
          'rules',
          'none',
        ]);
      },
    );

    test('restarting the NetworkPolicy agent does not kill other processes with the same name', () => {
      const log = onNetwork(`cp /bin/bash /run/netpol
start() { ip netns exec "$1" /run/netpol -c 'sleep 300 > /dev/null & wait' "$2" & until grep -qx netpol /proc/$!/comm; do sleep 0.1; done; }
start a --nfqueue-id=98; own=$!
start a --nfqueue-id=980; others=$!
start pod-a --nfqueue-id=98; others+=" $!"
on a bash -Eeuo pipefail -c ${quote(`${enforcerFunctions}\nrestart_enforcer`)}
wait $own || echo $?
for pid in $others; do kill -KILL $pid; wait $pid || echo $?; done`);
      expect(lines(log)).toEqual(['143', '137', '137']);
    });

    test('does not restart the NetworkPolicy agent when its rules cannot be read', () => {
      const script = `socat() { return 127; }\n${enforcerFunctions}\nrestart_enforcer`;
      expect(onNetwork(`on a bash -c ${quote(script)} 2>&1 || echo refused`)).toMatch(/Check socat.*\nrefused/);
    });
  },
);

test.each([
  { active: true, intact: true, enforcer: 'working', repairs: [] },
  { active: true, intact: false, enforcer: 'empty', repairs: ['reload', 'restart'] },
  { active: false, intact: false, enforcer: 'stopped', repairs: [] },
  { active: false, intact: false, enforcer: 'empty', repairs: ['restart'] },
])('the firewall watchdog restores only flushed rules: %j', ({ active, intact, enforcer, repairs }) => {
  const script = `${scriptFile('lib/runbook/firewall/watch.sh', { program: '/dev/stdin' })}
systemctl() { if [ "$1" = is-active ]; then ${active}; else echo "$1" >&2; fi; }
enforcer_state() { echo ${enforcer}; }
restart_enforcer() { echo restart >&2; }
restore_rules <<< ${intact}`;
  expect(spawnSync('bash', ['-c', script], { encoding: 'utf8' }).stderr.split('\n').filter(Boolean)).toEqual(repairs);
});
