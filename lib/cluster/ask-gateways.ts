import { checkRoute } from '@/lib/plan/rainbond/gateway';
import { hostsWithRole, internalAddressOf, type Plan } from '@/lib/plan/schema';
import { connectFromHost, NoConnection } from '@/lib/preflight/probes/services/reach';
import { httpStatusOf } from './answers';
import type { ControlPlaneRoute } from './control-plane-route';
import type { GatewayReading } from './readings';

const deadlineMs = 3_000;

/**
 * Requests the health check route from each gateway over the cluster network.
 *
 * @param installed whether an install has created the route. If false, a route missing from all gateways isn't a fault.
 * @throws HostError if no host is reachable
 */
export function probeGateways(
  route: Pick<ControlPlaneRoute, 'use'>,
  plan: Plan,
  installed: boolean,
  signal: AbortSignal,
): Promise<GatewayReading[]> {
  return route.use(async (connection) => {
    const responses = await Promise.all(
      hostsWithRole(plan, 'gateway').map(async (host) => {
        try {
          const stream = await connectFromHost(connection, internalAddressOf(host), 80, { signal, deadlineMs });
          return { host: host.name, status: await httpStatusOf(stream, checkRoute.host, `/${host.name}`, deadlineMs) };
        } catch (error) {
          if (error instanceof NoConnection) return { host: host.name, status: null };
          throw error;
        }
      }),
    );
    const exists = installed || responses.some(({ status }) => status === checkRoute.current);
    return responses.map(({ host, status }): GatewayReading => {
      if (status === null) return { host, state: 'silent' };
      if (status === checkRoute.stale) return { host, state: 'stale' };
      return { host, state: exists && status !== checkRoute.current ? 'empty' : 'working' };
    });
  });
}
