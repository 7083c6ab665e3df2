import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';

/** Forwards every HTTP request to a loopback port, and records its method and path. Works as a forward or a reverse proxy. */
export async function startRecordingProxy(port: number) {
  const requests: string[] = [];
  const server = createServer((incoming, response) => {
    const { method, headers, url = '' } = incoming;
    const path = url.replace(/^http:\/\/[^/]+/, '');
    requests.push(`${method} ${path}`);
    const outgoing = request({ host: '127.0.0.1', port, method, path, headers, agent: false }, (reply) =>
      reply.pipe(response.writeHead(reply.statusCode ?? 502, reply.headers)),
    );
    outgoing.on('error', () =>
      response.headersSent ? response.destroy() : response.writeHead(502).end('Bad gateway'),
    );
    incoming.on('error', () => outgoing.destroy()).pipe(outgoing);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    requests,
    close: () => server.close().closeAllConnections(),
  };
}
