import path from 'node:path';
import { log, logUnexpected } from '@/lib/log/log';
import { reduceBufferGc } from '@/lib/reduce-buffer-gc';
import { StoreError } from '@/lib/store/store-error';
import { ignoreOutputErrors } from './closed-output';
import { EnvironmentError, readEnvironment } from './environment';

const development = process.argv.includes('--dev');
/** A file with the output of `lab/lab plan`. If given, a demo plan is created for those hosts. */
const demo = process.argv.find((one) => one.startsWith('--demo='))?.slice('--demo='.length);

/** Startup order: environment → PostgreSQL → migrations → Next.js → worker → socket.io → listening. */
async function main(): Promise<void> {
  const environment = readEnvironment(process.env);
  Object.assign(process.env, {
    NODE_ENV: development ? 'development' : 'production',
    // Slipway sends no telemetry, including that of its libraries.
    NEXT_TELEMETRY_DISABLED: '1',
    SLIPWAY_DATA: path.resolve(environment.SLIPWAY_DATA),
  });
  // Import only now, because React and Next.js read NODE_ENV when they load.
  const { startConsole } = await import('./console');
  const starting = startConsole(environment, { development, demo });

  const end = async (reason: string, code: number) => {
    log('info', 'server', 'stopping', { reason });
    const exitAfter = (milliseconds: number) => setTimeout(() => process.exit(code || 1), milliseconds).unref();
    // Let startup finish first, so that the database closes cleanly. A second signal exits immediately.
    exitAfter(60_000);
    const { close } = await starting;
    exitAfter(5000);
    await close();
    process.exit(code);
  };
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const) process.once(signal, () => void end(signal, 0));
  const { failed } = await starting;
  void failed.then((reason) => end(reason, 1));
}

const postgresDiskFull = '53100';

function complain(error: unknown): void {
  if (error instanceof EnvironmentError) {
    process.stderr.write(
      `Slipway can't start because of these environment variables:\n  ${error.problems.join('\n  ')}\n`,
    );
  } else if (error instanceof StoreError) process.stderr.write(`${error.message}\n`);
  else if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') {
    const { port } = error as { port?: number };
    process.stderr.write(`Port ${port} is already in use. Choose another one: SLIPWAY_PORT=${Number(port) + 1}\n`);
  } else if (['ENOSPC', 'EDQUOT', postgresDiskFull].includes((error as NodeJS.ErrnoException).code ?? '')) {
    process.stderr.write(
      `Slipway can't start because a disk is full (${(error as Error).message}). Free space for ${process.env.SLIPWAY_DATA} and the database, and start again.\n`,
    );
  } else logUnexpected('server', 'start', error);
}

reduceBufferGc();
ignoreOutputErrors();
process.on('unhandledRejection', (error) => logUnexpected('server', 'rejection', error));
main().catch((error) => {
  complain(error);
  process.exit(1);
});
