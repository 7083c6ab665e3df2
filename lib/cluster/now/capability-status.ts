import type { ApiClient } from '@/lib/kubernetes/api-client';
import type { CapabilityId } from '@/lib/plan/availability/requirement';
import type { Plan } from '@/lib/plan/schema';
import type { Reading } from '../reading';
import type { Readings, StorageReading } from '../readings';
import type { CapabilityState, CapabilityStatus } from '../view';

/** The inputs for evaluating a capability. */
export type ObservedCluster = { plan: Plan; readings: Readings };
export type StatusEvaluator = {
  (seen: ObservedCluster): CapabilityStatus;
  /** Fetches the `storage` reading, for storage backends that report their own health. */
  ask?(api: Pick<ApiClient, 'get'>, signal: AbortSignal): Promise<StorageReading>;
};

/** Builds a capability state from current readings, with the timestamp of the oldest. */
export function capabilityStatus(
  id: CapabilityId,
  from: Reading<unknown>[],
  state: Exclude<CapabilityState, 'unknown'>,
  key: string,
  values: Record<string, string | number> = {},
): CapabilityStatus {
  const times = from.map(({ at }) => at).filter((at) => at !== null);
  const at = times.length > 0 ? Math.min(...times) : null;
  return { id, state, detail: { key, values }, at, silentSince: null, problem: '' };
}

/** Builds an unknown state from the reading that has been failing longest. */
export function unknownStatus(id: CapabilityId, from: Reading<unknown>[]): CapabilityStatus {
  const silent = from.filter((each) => each.silentSince !== null);
  const first = silent.toSorted((a, b) => (a.silentSince ?? 0) - (b.silentSince ?? 0))[0];
  return {
    id,
    state: 'unknown',
    detail: { key: first ? 'silent' : 'asking', values: {} },
    at: first?.at ?? null,
    silentSince: first?.silentSince ?? null,
    problem: first?.problem ?? '',
  };
}

/** An unknown state for a capability that Slipway has no means to check. `key` gives the reason. */
export function unmonitoredStatus(
  id: CapabilityId,
  key: string,
  values: Record<string, string | number> = {},
): CapabilityStatus {
  return { id, state: 'unknown', detail: { key, values }, at: null, silentSince: null, problem: '' };
}
