import { z } from 'zod';
import { capabilityStatus, type StatusEvaluator, unknownStatus } from '@/lib/cluster/now/capability-status';
import { current, internalCheckError } from '@/lib/cluster/reading';
import { cephNamespace, ioBlockingHealthChecks, mutedChecks } from './daemons';

const clusterSchema = z.object({
  status: z.object({
    ceph: z.object({
      health: z.string(),
      lastChecked: z.string(),
      capacity: z.object({ bytesTotal: z.number().default(0), bytesUsed: z.number().default(0) }).optional(),
      details: z.record(z.string(), z.object({ message: z.string() })).default({}),
    }),
  }),
});

/** Rook sets `error` when the monitors don't respond. */
const stopping = ['error', ...ioBlockingHealthChecks];
/** Health checks about space, damage and hardware, which an absent host doesn't cause. */
const independent = /FULL|DAMAGE|SCRUB_ERRORS|UNFOUND|REPAIRS|CRASH|^MON_DISK|^DEVICE_|^BLUE/;
/** Rook polls Ceph every 30 s. The last status remains if Rook stops. */
const staleMs = 3 * 60_000;
/** The usage ratio at which Ceph warns and CephFS switches to synchronous writes. */
const nearFullRatio = 0.85;

const lastUpdates = new WeakMap<object, { lastChecked: string; at: number }>();

/** Only a client's first reading is compared with Slipway's clock, which may differ from the cluster's. */
function isFresh(api: object, lastChecked: string): boolean {
  let update = lastUpdates.get(api);
  if (update?.lastChecked !== lastChecked) {
    const ageMs = update ? 0 : Math.max(0, Date.now() - Date.parse(lastChecked));
    update = { lastChecked, at: performance.now() - ageMs };
    lastUpdates.set(api, update);
  }
  return performance.now() - update.at < staleMs;
}

/** Ceph health as recorded by Rook. @throws if the status is stale */
export const readCephHealth: NonNullable<StatusEvaluator['ask']> = async (api, signal) => {
  const path = `/apis/ceph.rook.io/v1/namespaces/${cephNamespace}/cephclusters/${cephNamespace}`;
  const ceph = clusterSchema.safeParse(await api.get(path, { signal })).data?.status.ceph;
  if (!ceph || !isFresh(api, ceph.lastChecked)) throw new Error(internalCheckError('rook-silent'));
  const { bytesTotal = 0, bytesUsed = 0 } = ceph.capacity ?? {};
  const of = bytesTotal * nearFullRatio;
  const room = of > 0 && { pool: { left: Math.max(0, of - bytesUsed), of } };
  if (ceph.health === 'HEALTH_OK') return { state: 'up', found: ceph.health, ...room };
  const checks = Object.entries(ceph.details).filter(([name]) => !mutedChecks.includes(name));
  const stops = checks.filter(([name]) => stopping.includes(name));
  const found = (stops.length > 0 ? stops : checks).map(([, { message }]) => message).join('; ');
  const otherFault = checks.find(([name]) => independent.test(name))?.[1].message;
  return {
    ...(otherFault && { otherFault }),
    state: stops.length > 0 ? 'down' : 'limited',
    found: found.slice(0, 300) || ceph.health,
    ...room,
  };
};

/** Reports Ceph's own health messages. */
const status: StatusEvaluator = ({ readings: { storage, objects } }) => {
  const id = 'storage-io';
  const seen = current(storage);
  if (!seen) return unknownStatus(id, [storage]);
  const state = seen.state === 'limited' ? 'degraded' : seen.state;
  const failedOn = current(objects)?.ceph?.unreadyOn;
  return {
    ...capabilityStatus(id, [storage], state, 'cephSays', { found: seen.found }),
    // A drain evicts the host's daemons, so only those that fail elsewhere identify another cause.
    members: failedOn && [{ readyOn: [], failedOn }],
    otherFaults: seen.otherFault ? [{ key: 'cephSays', values: { found: seen.otherFault } }] : [],
  };
};
status.ask = readCephHealth;
export default status;
