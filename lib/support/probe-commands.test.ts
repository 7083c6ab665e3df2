import { expect, test } from 'vitest';
import { withoutProbeCommands } from './probe-commands';

test.each([
  '"ExecSync cmd from runtime service failed" err="timeout" cmd=["redis-cli","-a","x]hunter2"]',
  '{"msg":"ExecSync failed","cmd":["mongosh","-p","hunter2"]}',
  '"Probe failed" output="command \\"curl -u user:hunter2\\" timed out"',
  'Liveness probe failed: command timed out: "check --password hunter2" timed out after 1s',
  'msg="ExecSync for \\"ab12\\" with command [redis-cli -a hunter2] and timeout 1 (s)"',
  "ExecSync ab12 'redis-cli -a hunter2' from runtime service failed",
  '"Exec lifecycle hook for Container in Pod failed" execCommand=["stop","hunter2"]',
  '"Probe errored" err="unable to start container process: exec: \\"redis-cli -a hunter2\\": executable file not found"',
  'Readiness probe errored: executable file `redis-cli -a hunter2` not found in $PATH',
  'Exec-Probe Pod: db-0, Container: db, Command: [check hunter2]',
  'Liveness:  exec [check hunter2] delay=0s',
  '{"scheme": "cmd", "cmd": "redis-cli -a hunter2"}',
  'Exec lifecycle hook ([stop hunter2]) for Container "db" failed',
  'LivenessProbe:&Probe{ProbeHandler:ProbeHandler{Exec:&ExecAction{Command:[check hunter2],}',
  "kubelet[1]: err=<\nkubelet[1]:         command 'sh -c set -e\nkubelet[1]: \tstop hunter2' exited with 1",
  '  livenessProbe:\n    exec:\n      command:\n      - hunter2\n    periodSeconds: 5',
])('removes the command and preserves other lines: %s', (text) => {
  const clean = withoutProbeCommands('kubelet.log', `before\n${text}\nsh: nft: command not found`);
  expect(clean).not.toContain('hunter2');
  expect(clean).toMatch(/^before\n.*\nsh: nft: command not found$/s);
});

test('removes commands from pod specs and events', () => {
  const objects = [
    { command: ['etcd'], readinessProbe: { exec: { command: ['check', 'hunter2'] }, periodSeconds: 5 } },
    { message: "Hook failed: command 'set -e\nstop hunter2' exited with 1", count: 3 },
  ];
  expect(JSON.parse(withoutProbeCommands('pods.json', JSON.stringify(objects)))).toEqual([
    { command: ['etcd'], readinessProbe: { exec: '[redacted]', periodSeconds: 5 } },
    { message: 'Hook failed: command [redacted]', count: 3 },
  ]);
});
