import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { freePort } from '@/lib/hosts/testing/free-port';
import { scriptFile } from '@/lib/text/script-file';

// Exit code 0 shows a handler. The kernel drops a signal that a container's first process doesn't handle.
test.each(['SIGTERM', 'SIGUSR1'] as const)('the role server handles %s', { timeout: 60_000 }, async (signal) => {
  const port = await freePort();
  const env = { ...process.env, ROLE_PORT: String(port) };
  const server = spawn('bash', ['-c', scriptFile('lib/modules/database/role.sh')], { env, stdio: 'ignore' });
  onTestFinished(() => void server.kill('SIGKILL'));
  await expect.poll(async () => (await fetch(`http://127.0.0.1:${port}/`)).status).toBe(503);
  server.kill(signal);
  expect(await once(server, 'exit')).toEqual([0, null]);
});
