import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';

const portsPerWorker = 500;
const worker = Number(process.env.VITEST_POOL_ID ?? process.env.TEST_PARALLEL_INDEX ?? 0);
const first = 20_000 + portsPerWorker * (worker % 20);
// Concurrent test runs share the ranges, so each starts at a different port.
let offset = randomInt(portsPerWorker);

/**
 * Picks a loopback port below the ephemeral range: any other test could take an ephemeral port before the server listens
 * or while it is stopped. Each Vitest or Playwright worker has its own range.
 */
export async function freePort(): Promise<number> {
  for (;;) {
    const port = first + (offset++ % portsPerWorker);
    const server = createServer().listen(port, '127.0.0.1');
    const error = await once(server, 'listening').then(
      () => null,
      (cause: NodeJS.ErrnoException) => cause,
    );
    await new Promise((resolve) => server.close(resolve));
    if (!error) return port;
    if (error.code !== 'EADDRINUSE') throw error;
  }
}
