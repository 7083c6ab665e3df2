import { defaultKubernetesVersion } from '../releases/component-releases';
import { type FailureDomain, type PlanHost, planSchema, planSchemaVersion } from '../schema';

/** Builds a plan from another format's settings. The schema's default version is older: it is for stored plans. */
export function importedPlan(fields: { kubernetes?: object; [field: string]: unknown }) {
  const kubernetes = { version: defaultKubernetesVersion, ...fields.kubernetes };
  return planSchema.parse({ schemaVersion: planSchemaVersion, ...fields, kubernetes });
}

/** A plan with the given hosts and defaults for everything else. */
export function planOfHosts(name: string, hosts: readonly PlanHost[], kind: FailureDomain['kind'] = 'rack') {
  const domains = [...new Set(hosts.map(({ failureDomain }) => failureDomain))].filter((domain) => domain !== '');
  return importedPlan({
    name,
    domains: domains.map((domain) => ({ name: domain, kind })),
    hosts,
    entry: { api: { kind: 'host' }, application: { kind: 'none' } },
  });
}
