import { connect } from 'node:net';
import { connectFromHost, NoConnection } from '@/lib/preflight/probes/services/reach';
import { httpStatusOf, silenceOf } from './answers';
import type { ControlPlaneRoute } from './control-plane-route';
import { consolePort } from './entry-ports';
import type { EntryPort, EntryReading } from './readings';

/**
 * Milliseconds for a port to connect and respond: first directly, then through a host if that fails. Ports
 * are probed in parallel, so a round takes at most the sum of both.
 */
const deadlineMs = { direct: 2_500, throughHost: 3_000 };

/** The connect time in milliseconds; null if the port doesn't respond. */
function connectDirectly(address: string, port: number, withinMs: number): Promise<number | null> {
  const began = performance.now();
  return new Promise((resolve) => {
    const socket = connect({ host: address, port, timeout: withinMs });
    const end = (ms: number | null) => {
      socket.destroy();
      resolve(ms);
    };
    socket.once('connect', () => {
      const ms = performance.now() - began;
      socket.setTimeout(0);
      silenceOf(socket, port, address, withinMs - ms).then((found) => end(found === '' ? ms : null));
    });
    socket.once('timeout', () => end(null));
    socket.once('error', () => end(null));
  });
}

/**
 * Probes the ports from Slipway's machine, and those that look closed again from a cluster host: Slipway needs only SSH,
 * so a firewall may drop or reject its other connections.
 *
 * @throws HostError if a port looks closed and no host is reachable
 */
async function probePorts(
  route: ControlPlaneRoute,
  address: string,
  ports: number[],
  signal: AbortSignal,
): Promise<EntryReading> {
  const direct = await Promise.all(
    ports.map(async (port): Promise<EntryPort> => {
      const ms = await connectDirectly(address, port, deadlineMs.direct);
      return { port, open: ms !== null, ms, found: '' };
    }),
  );
  if (direct.every(({ open }) => open)) return { address, from: '', ports: direct };
  return route.use(async (connection, host) => {
    const asked = direct.map(async (first): Promise<EntryPort> => {
      if (first.open) return first;
      const { port } = first;
      const began = performance.now();
      try {
        const stream = await connectFromHost(connection, address, port, { signal, deadlineMs: deadlineMs.throughHost });
        const ms = performance.now() - began;
        const found = await silenceOf(stream, port, address, deadlineMs.throughHost - ms);
        return found === ''
          ? { port, open: true, ms, found, onlyFromHost: true }
          : { port, open: false, ms: null, found };
      } catch (error) {
        if (error instanceof NoConnection) return { port, open: false, ms: null, found: error.found };
        throw error;
      }
    });
    return { address, from: host, ports: await Promise.all(asked) };
  });
}

/** The console's own readiness check. Its start page also responds without a database. */
const consoleCheckPath = '/console/config/info';

/** Probes the ports, and then whether the Rainbond console serves requests. @throws HostError as `probePorts` does */
export async function probeEntryPorts(
  route: ControlPlaneRoute,
  address: string,
  ports: number[],
  signal: AbortSignal,
): Promise<EntryReading> {
  const reading = await probePorts(route, address, ports, signal);
  const found = reading.ports.find(({ port, open }) => port === consolePort && open);
  if (!found) return reading;
  const options = { signal, deadlineMs: deadlineMs.throughHost };
  const stream = found.onlyFromHost
    ? await route.use((host) => connectFromHost(host, address, consolePort, options)).catch(() => null)
    : connect({ host: address, port: consolePort });
  const host = address.includes(':') ? `[${address}]` : address;
  if (stream && (await httpStatusOf(stream, host, consoleCheckPath, options.deadlineMs)) === 200) found.serving = true;
  return reading;
}
