import { type AvailabilityModel, capabilityOf } from '@/lib/plan/availability/model';
import type { CapabilityId } from '@/lib/plan/availability/requirement';
import type { CapabilityStatus } from '../view';

/** The claims that each capability's components mount. Rainbond 5 shares `grdata` between its API and builders. */
const claimsOf: Partial<Record<CapabilityId, RegExp>> = {
  registry: /rbd-hub/,
  database: /rbd-db/,
  builds: /rbd-chaos|rbd-packages|rbd-etcd|grdata/,
  'rainbond-console': /rbd-app-ui|rbd-api|rbd-packages|rbd-etcd|grdata/,
};

/** A missing StorageClass leaves volumes mounted, and a faulted volume stops only the component that uses it. */
function spreads({ state, detail: { key, values } }: CapabilityStatus, to: CapabilityId): boolean {
  if (values.platformClaims !== undefined) return claimsOf[to]?.test(String(values.platformClaims)) ?? false;
  return state === 'down' && key !== 'classMissing';
}

/** A capability is down when a dependency is, even if its pods are ready: readiness probes don't test dependencies. */
export function withDependencies(model: AvailabilityModel, own: CapabilityStatus[]): CapabilityStatus[] {
  const rootOf = (id: CapabilityId): CapabilityStatus | undefined => {
    for (const need of capabilityOf(model, id)?.needs ?? []) {
      const root = rootOf(need) ?? own.find((each) => each.id === need && spreads(each, id));
      if (root) return root;
    }
    // The model omits storage for some capabilities whose components have a volume.
    return own.find((each) => each.detail.values.platformClaims !== undefined && spreads(each, id));
  };
  return own.map((now) => {
    const root = rootOf(now.id);
    if (!root) return now;
    if (now.state === 'down') return { ...now, because: root.id };
    const detail: CapabilityStatus['detail'] =
      root.id === 'database' ? { key: 'databaseDown', values: {} } : { key: `needs.${root.id}`, values: {} };
    return { ...root, id: now.id, detail, because: root.id };
  });
}
