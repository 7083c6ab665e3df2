import type { Plan } from './schema';

/** The plan in which this host of MySQL's pair is the primary, and the other one its replica. */
export function withPrimary(plan: Plan, name: string | null | undefined): Plan {
  if (!plan.hosts.some((host) => host.name === name && host.roles.includes('mysql-replica'))) return plan;
  const hosts = plan.hosts.map((host) => {
    const [from, to] =
      host.name === name
        ? (['mysql-replica', 'mysql-primary'] as const)
        : (['mysql-primary', 'mysql-replica'] as const);
    return { ...host, roles: host.roles.map((role) => (role === from ? to : role)) };
  });
  return { ...plan, hosts };
}
