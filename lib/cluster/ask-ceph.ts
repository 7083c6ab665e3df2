import { z } from 'zod';
import type { ApiClient } from '@/lib/kubernetes/api-client';
import { cephNamespace, mutedChecks, stoppingChecks } from '@/lib/modules/storage/ceph/daemons';
import { ownProblem } from './reading';
import type { CephReading } from './readings';

const clusterSchema = z.object({
  status: z.object({
    ceph: z.object({
      health: z.string(),
      lastChecked: z.string(),
      details: z.record(z.string(), z.object({ message: z.string() })).default({}),
    }),
  }),
});

/** `error` is Rook's own, when the monitors don't answer it. */
const stopping = ['error', ...stoppingChecks];
/** Rook asks Ceph twice a minute. Its last word stays when it is gone itself. */
const staleMs = 3 * 60_000;

/** What Rook has noted of Ceph's health. @throws when it has noted nothing lately */
export async function askCeph(api: Pick<ApiClient, 'get'>, signal: AbortSignal): Promise<CephReading> {
  const path = `/apis/ceph.rook.io/v1/namespaces/${cephNamespace}/cephclusters/${cephNamespace}`;
  const ceph = clusterSchema.safeParse(await api.get(path, { signal })).data?.status.ceph;
  if (!ceph || !(Date.now() - Date.parse(ceph.lastChecked) < staleMs)) throw new Error(ownProblem('rook-silent'));
  if (ceph.health === 'HEALTH_OK') return { state: 'up', found: ceph.health };
  const checks = Object.entries(ceph.details).filter(([name]) => !mutedChecks.includes(name));
  const stops = checks.filter(([name]) => stopping.includes(name));
  const found = (stops.length > 0 ? stops : checks).map(([, { message }]) => message).join('; ');
  return { state: stops.length > 0 ? 'down' : 'limited', found: found.slice(0, 300) || ceph.health };
}
