import type { Installed } from '@/lib/cluster/installed';
import { hostsWithRole } from '@/lib/plan/schema';
import type { Form } from '../operation';
import { chosenHost, reach } from '../reached-host';
import type { OperationName } from '../registry';

/**
 * Operations that run on every host or take a second host out of service. Repairs and restores have their own checks.
 */
const needAllHosts: OperationName[] = [
  'install',
  'patch-components',
  'upgrade-kubernetes',
  'upgrade-rainbond',
  'upgrade-longhorn',
  'drill',
];
/** Operations that are blocked only while the host is off. They repair the API, which is needed to end maintenance. */
const needRunningHosts: OperationName[] = ['renew-certificates', 'defragment-etcd'];

/** Why the operation must wait for the end of maintenance, or null. Texts: `errors.<code>` and `runbook.errors.<code>`. */
export async function maintenanceRefusal(installed: Installed | null, name: OperationName, form: Form = {}) {
  const hosts = installed?.plan.hosts.filter((host) => installed.maintenance?.includes(host.name)) ?? [];
  if (hosts.length === 0) return null;
  // Removing another host would rely on members and replicas on a host that may be powered off at any time.
  const removesAnother =
    name === 'remove-host' && form.gone === 'no' && form.host !== '' && hosts.every((host) => host.name !== form.host);
  const waits = needRunningHosts.includes(name)
    ? (await Promise.all(hosts.map(reach))).some(Boolean)
    : needAllHosts.includes(name) || removesAnother;
  return waits ? { code: 'in-maintenance', values: { names: hosts.map((host) => host.name).join(', ') } } : null;
}

/** Selects a backup host that isn't in maintenance, because such a host may be powered off during the run. */
export async function avoidHostsInMaintenance(
  installed: Installed | null,
  name: OperationName,
  form: Form,
): Promise<Form> {
  if (!installed?.maintenance?.length || !name.startsWith('back-up-') || form.host) return form;
  const others = hostsWithRole(installed.plan, 'control-plane').filter(
    (host) => !installed.maintenance?.includes(host.name),
  );
  return others.length > 0 ? { ...form, host: (await chosenHost(others, '')).name } : form;
}
