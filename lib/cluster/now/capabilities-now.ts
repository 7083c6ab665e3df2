import type { CapabilityId } from '@/lib/plan/availability/requirement';
import { servedCapabilities } from '@/lib/plan/availability/survives';
import { installedModel } from '../installed-model';
import type { CapabilityStatus } from '../view';
import type { ObservedCluster, StatusEvaluator } from './capability-status';
import { withDependencies } from './dependents';
import { applicationEntry } from './entry';
import { etcdQuorum, kubernetesApi, scheduling } from './kubernetes';
import { builds, database, hasUnmanagedConsole, rainbondConsole, registry, withConsoleResponse } from './rainbond';
import { storageIo } from './storage';

const judges: Partial<Record<CapabilityId, StatusEvaluator>> = {
  'kubernetes-api': kubernetesApi,
  'etcd-quorum': etcdQuorum,
  'application-entry': applicationEntry,
  scheduling,
  builds,
  'storage-io': storageIo,
  registry,
  database,
  'rainbond-console': rainbondConsole,
};

/**
 * The current state of each capability in the plan, based only on live checks and never on past runs. A capability that
 * can't be checked is `unknown`.
 */
export function evaluateCapabilities(seen: ObservedCluster): CapabilityStatus[] {
  const model = installedModel(seen.plan);
  const own = servedCapabilities(model).flatMap((id) => judges[id]?.(seen) ?? []);
  if (hasUnmanagedConsole(seen.plan, seen.readings.rainbond.value)) own.push(rainbondConsole(seen));
  return withDependencies(model, own).map((now) => withConsoleResponse(now, seen.readings));
}
