import { z } from 'zod';
import { type Judge, say, unknown } from '@/lib/cluster/now/say';
import { current, ownProblem } from '@/lib/cluster/reading';
import { cephNamespace, mutedChecks, stoppingChecks } from './daemons';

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
export const askCeph: NonNullable<Judge['ask']> = async (api, signal) => {
  const path = `/apis/ceph.rook.io/v1/namespaces/${cephNamespace}/cephclusters/${cephNamespace}`;
  const ceph = clusterSchema.safeParse(await api.get(path, { signal })).data?.status.ceph;
  if (!ceph || !(Date.now() - Date.parse(ceph.lastChecked) < staleMs)) throw new Error(ownProblem('rook-silent'));
  if (ceph.health === 'HEALTH_OK') return { state: 'up', found: ceph.health };
  const checks = Object.entries(ceph.details).filter(([name]) => !mutedChecks.includes(name));
  const stops = checks.filter(([name]) => stopping.includes(name));
  const found = (stops.length > 0 ? stops : checks).map(([, { message }]) => message).join('; ');
  return { state: stops.length > 0 ? 'down' : 'limited', found: found.slice(0, 300) || ceph.health };
};

/** In Ceph's own words. */
const status: Judge = ({ readings: { storage } }) => {
  const id = 'storage-io';
  const seen = current(storage);
  if (!seen) return unknown(id, [storage]);
  const state = seen.state === 'limited' ? 'degraded' : seen.state;
  return say(id, [storage], state, 'cephSays', { found: seen.found });
};
status.ask = askCeph;
export default status;
