import { type AvailabilityModel, capabilityOf } from '@/lib/plan/availability/model';
import type { CapabilityId } from '@/lib/plan/availability/requirement';
import type { CapabilityStatus } from '../view';

/** The claims of Rainbond's components, by the capability that they serve. Others may serve any capability. */
const servedByClaim: [RegExp, CapabilityId | null][] = [
  [/rbd-hub|minio/, 'registry'],
  [/rbd-app-ui/, 'rainbond-console'],
  [/rbd-packages/, 'builds'],
  [/rbd-db/, 'database'],
  [/rbd-monitor/, null],
];

function serves(claim: string, id: CapabilityId): boolean {
  const known = servedByClaim.find(([name]) => name.test(claim));
  return !known || known[1] === id;
}

/** A missing StorageClass leaves volumes mounted, and a faulted volume stops only the component that uses it. */
function spreads({ state, detail: { key, values } }: CapabilityStatus, to: CapabilityId): boolean {
  if (values.platformClaims !== undefined)
    return String(values.platformClaims)
      .split(' ')
      .some((claim) => claim !== '' && serves(claim, to));
  return state === 'down' && key !== 'classMissing';
}

/** A capability is down when a dependency is, even if its pods are ready: readiness probes don't test dependencies. */
export function withDependencies(model: AvailabilityModel, own: CapabilityStatus[]): CapabilityStatus[] {
  const rootOf = (id: CapabilityId): CapabilityStatus | undefined => {
    for (const need of capabilityOf(model, id)?.needs ?? []) {
      const root = rootOf(need) ?? own.find((each) => each.id === need && spreads(each, id));
      if (root) return root;
    }
    return undefined;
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
