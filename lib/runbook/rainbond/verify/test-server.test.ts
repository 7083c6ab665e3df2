import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { freePort } from '@/lib/hosts/testing/free-port';
import { type Architecture, architectures } from './elf';
import { notEmptyCode, testServer } from './test-server';

const machines = { amd64: { node: 'x64', qemu: 'qemu-x86_64' }, arm64: { node: 'arm64', qemu: 'qemu-aarch64' } };

/** The command that runs a binary of this architecture locally, or null if there is none. */
function launcherOf(architecture: Architecture): string | null {
  const { node, qemu } = machines[architecture];
  if (process.platform === 'linux' && process.arch === node) return 'env';
  return spawnSync(qemu, ['--version']).status === 0 ? qemu : null;
}

/** @param content paths to create in the server's working directory; folders end with a slash */
async function launch(architecture: Architecture, content: string[]) {
  const port = await freePort();
  const cwd = mkdtempSync(path.join(tmpdir(), 'slipway-server-'));
  for (const name of content)
    if (name.endsWith('/')) mkdirSync(path.join(cwd, name));
    else writeFileSync(path.join(cwd, name), 'earlier');
  writeFileSync(path.join(cwd, 'server'), testServer(architecture, { address: '127.0.0.1', port }), { mode: 0o755 });
  const child = spawn(launcherOf(architecture) ?? '', ['./server'], { cwd });
  onTestFinished(() => {
    child.kill('SIGKILL');
    rmSync(cwd, { recursive: true });
  });
  return { child, port, cwd };
}

async function start(architecture: Architecture, content: string[]) {
  const { child, port, cwd } = await launch(architecture, content);
  const ask = async (method: string, at: string) => (await fetch(`http://127.0.0.1:${port}${at}`, { method })).text();
  await vi.waitFor(() => ask('GET', '/'), { timeout: 20_000 });
  return { child, ask, port, cwd };
}

describe.each(architectures)('the test server for %s', (architecture) => {
  const here = test.skipIf(launcherOf(architecture) === null);

  here('stores a word in its file, returns it, and exits on SIGTERM', async () => {
    const { child, ask, port, cwd } = await start(architecture, ['data/']);
    expect(await ask('PUT', `/${'x'.repeat(100)}`)).toBe('x'.repeat(64));
    expect(await ask('PUT', '/second')).toBe('second');
    // Connect and disconnect without a request, like a TCP probe.
    await once(connect(port, '127.0.0.1').end().resume(), 'close');
    expect(await ask('GET', '/other')).toBe('second');
    expect(readFileSync(path.join(cwd, 'data/word'), 'utf8')).toBe('second');
    child.kill('SIGTERM');
    expect(await once(child, 'exit')).toEqual([0, null]);
  });

  here.each(['lost+found/', '.a', 'x'])('refuses to initialize a folder that contains %s', async (name) => {
    const { child } = await launch(architecture, ['data/', `data/${name}`]);
    expect(await once(child, 'exit')).toEqual([notEmptyCode, null]);
  });

  here('restarts with existing data', async () => {
    const { ask } = await start(architecture, ['data/', 'data/word']);
    expect(await ask('GET', '/')).toBe('earlier');
  });

  here('does not return a word that it failed to write', async () => {
    const { ask } = await start(architecture, []);
    expect(await ask('PUT', '/lost')).toBe('');
  });
});
