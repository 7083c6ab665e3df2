import { execFileSync, spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';

/** Runs bash with a kubectl stub that prints `nodes`. */
const run = (script: string, nodes = 'node1 Ready=True') =>
  spawnSync(
    'bash',
    ['-c', `set -eo pipefail\nkubectl() { printf '%s\\n' ${nodes}; }\n. lib/runbook/wait-for.sh\n${script}`],
    {
      encoding: 'utf8',
    },
  );

it('returns when the command succeeds and prints each state once', () => {
  const counted =
    'n=$(mktemp)\nthird() { echo x >> "$n"; [ "$(wc -l < "$n")" -ge 3 ] || { echo not yet; return 1; }; }';
  expect(run(`${counted}\nwait_for 5 'the third' third; echo done`).stdout).toBe(
    'Waiting for the third: not yet\ndone\n',
  );
});

it('lists only unhealthy nodes on timeout', () => {
  const nodes = "'node1 DiskPressure=True Ready=True' 'node2 Ready=True' 'node3 MemoryPressure=True'";
  const { status, stderr } = run('pods() { echo none; return 1; }\nwait_for 0 pods pods', nodes);
  expect(status).toBe(1);
  expect(stderr).toBe('Waited 0 s for pods; last seen: none\nnode1 DiskPressure=True\nnode3 MemoryPressure=True\n');
});

it('wait_for works without kubectl', () => {
  const script = '. lib/runbook/wait-for.sh\nwait_for 0 \'a file\' ls /missing 2>&1 || echo "ended with $?"';
  const bash = ['-i', 'PATH=/usr/bin:/bin', 'bash', '-eo', 'pipefail', '-c'];
  const said = execFileSync('env', [...bash, script], { encoding: 'utf8' });
  expect(said).toMatch(/^Waited 0 s for a file; last seen: .*\/missing.*\nended with 1\n$/);
});

it('does not shadow the caller’s variables', () => {
  const own = 'state=a seconds=b what=c until=d said=e\nsees() { [ "$state$seconds$what$until$said" = abcde ]; }';
  expect(run(`${own}\nwait_for 0 them sees`).status).toBe(0);
});

it.each([
  { timeout: 600, check: 0, pause: 1 },
  { timeout: 600, check: 3, pause: 3 },
  { timeout: 600, check: 20, pause: 5 },
  { timeout: 120, check: 20, pause: 1 },
])('a wait of $timeout s pauses $pause s after a check of $check s', ({ timeout, check, pause }) => {
  // Once unset, SECONDS is an ordinary variable. The check runs in a subshell, so it advances the clock with a signal.
  const clock = `unset SECONDS; SECONDS=0
trap 'SECONDS=$((SECONDS + ${check}))' USR1
sleep() { paused=$1; SECONDS=$((SECONDS + 10)); }
check() { kill -USR1 $$; [ "$SECONDS" -ge 60 ]; }`;
  expect(run(`${clock}\nwait_for ${timeout} it check; echo "$paused"`).stdout).toBe(`${pause}\n`);
});
