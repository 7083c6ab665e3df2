import { KnownKeys } from '@/cli/preflight/known-keys';
import { targetFor } from '@/cli/preflight/logins';
import type { HostConnection } from '@/lib/hosts/connection';
import { openTunnel } from '@/lib/kubernetes/tunnel';
import { hostsWithRole, type PlanHost } from '@/lib/plan/schema';
import type { ListedHostKey } from '@/lib/store/host-keys';
import { scriptFile } from '@/lib/text/script-file';
import type { Result } from './result';
import type { Session } from './session';

/** Connects over SSH. Trusts only the keys in `--known-hosts` and those that Slipway has accepted. */
export async function onHost<T>(
  { api, plan, secrets, knownHosts, signal, translate }: Session,
  use: (connection: HostConnection) => Promise<T>,
  host: PlanHost | undefined = hostsWithRole(plan, 'control-plane')[0],
): Promise<T> {
  if (!host) throw new Error(translate('cli.yourHosts.unsuitable'));
  const pinned = await api.get<ListedHostKey[]>('/host-keys');
  const keys = new KnownKeys(knownHosts, {
    acceptNew: true,
    accepted({ address, port, fingerprint }) {
      if (!pinned.some((key) => key.address === address && key.port === port && key.fingerprint === fingerprint))
        throw new Error(translate('cli.yourHosts.unknownKey', { address, fingerprint }));
    },
  });
  const connection = await keys.connect(targetFor(host, { secrets, common: {} }, keys), { signal });
  return use(connection).finally(() => connection.close());
}

/** Forwards a loopback port through the host, so that the test also works behind jump hosts and firewalls. */
export async function withForwardedPort<T>(
  host: HostConnection,
  address: string,
  port: number,
  use: (localPort: number) => Promise<T>,
): Promise<T> {
  const tunnel = await openTunnel(() => host.forward(address, port));
  return use(tunnel.port).finally(tunnel.close);
}

export function readMachines(session: Session): Promise<Result['machines']> {
  const read = async (host: HostConnection) => {
    const output = await host.must(scriptFile('bin/your-hosts/machine.sh'), { deadlineMs: 60_000 });
    const [system = '', version = '', architecture = '', virtualization = '', container] = output.split('\n');
    return { system, version, architecture, virtualization, container: container !== 'none' };
  };
  return Promise.all(session.plan.hosts.map((host) => onHost(session, read, host)));
}
