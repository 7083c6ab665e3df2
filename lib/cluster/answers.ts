import { get } from 'node:http';
import type { Duplex } from 'node:stream';
import { connect, createSecureContext } from 'node:tls';

/** Application entry ports that use TLS. */
const tlsPorts: readonly number[] = [443, 8443];
/** Shared, because creating a context costs about as much as a handshake. */
const secureContext = createSecureContext({ ca: [] });

/**
 * Checks that a server responds on the connection. Returns '' for any response, even an error, and otherwise describes
 * the failure. Connecting isn't enough: load balancers and proxies accept connections without a backend.
 */
export function silenceOf(stream: Duplex, port: number, host: string, withinMs: number): Promise<string> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => end(`connected, no answer in ${Math.round(withinMs / 100) / 10} s`), withinMs);
    const end = (found: string) => {
      clearTimeout(timer);
      stream.destroy();
      resolve(found);
    };
    stream.on('error', (error) => end(error.message));
    stream.on('close', () => end('connected, then closed without a response'));
    if (!tlsPorts.includes(port)) {
      stream.once('data', () => end(''));
      stream.write(`GET / HTTP/1.1\r\nHost: ${host}\r\nConnection: close\r\n\r\n`);
      return;
    }
    const socket = connect({ socket: stream, secureContext, rejectUnauthorized: false });
    socket.once('secureConnect', () => end(''));
    // A TLS alert or non-TLS data still counts as a response.
    socket.on('error', (error: NodeJS.ErrnoException) =>
      end(/^(ERR_SSL|EPROTO)/.test(error.code ?? '') ? '' : (error.code ?? error.message)),
    );
  });
}

/** The status of a GET request on the connection, which is then closed; null without a response. */
export function httpStatusOf(stream: Duplex, host: string, path: string, withinMs: number): Promise<number | null> {
  return new Promise<number | null>((resolve) => {
    const request = { createConnection: () => stream, path, headers: { host } };
    get({ ...request, signal: AbortSignal.timeout(withinMs) }, ({ statusCode }) => resolve(statusCode ?? null))
      .on('error', () => resolve(null))
      .on('close', () => resolve(null));
  }).finally(() => stream.destroy());
}
