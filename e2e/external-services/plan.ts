import { newPlan } from '../../lib/plan/new-plan';
import { type Plan, planSchema } from '../../lib/plan/schema';
import type { LabFacts } from '../testing/lab';
import { sharedClass } from '../testing/rainbond';
import { serviceAddress, services } from './services';

/** The first template with every service outside the cluster. The editor adds the credentials. */
export function externalServicesPlan(facts: LabFacts, ca: string): Plan {
  const plan = newPlan('external', 'rainbond-three-hosts');
  const address = serviceAddress(facts);
  const { user } = services;
  return planSchema.parse({
    ...plan,
    hosts: plan.hosts.map((host, index) => ({
      ...host,
      address: facts.hosts[index]?.address,
      roles: host.roles.filter((role) => role !== 'mysql'),
      ssh: { ...host.ssh, user: facts.ssh.user },
    })),
    entry: { api: { kind: 'load-balancer', address }, application: { kind: 'load-balancer', address } },
    kubernetes: { ...plan.kubernetes, overrides: facts.overrides },
    storage: { kind: 'storage-class', name: sharedClass },
    database: { kind: 'external', host: address, user },
    registry: { kind: 'external', address: `${address}:5000`, namespace: 'applications', ca, user },
    rainbond: {
      ...plan.rainbond,
      internetAccess: { kind: 'none' },
      installVersion: 'v6.9.3-release',
      domainSuffix: 'apps.lab.example',
    },
    artifacts: { kind: 'bundle', folder: facts.bundle },
  });
}
