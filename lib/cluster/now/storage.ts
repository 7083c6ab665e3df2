import { status } from '@/lib/modules/lists/status';
import type { ByModuleKind } from '@/lib/modules/module';
import { nfsVolumesOf } from '@/lib/modules/storage/nfs-volumes';
import { storageClassOf } from '@/lib/plan/kubernetes/storage-class';
import type { Plan } from '@/lib/plan/schema';
import { current } from '../reading';
import { capabilityStatus, type StatusEvaluator, unknownStatus } from './capability-status';

export const storageStatusEvaluator = ({ storage }: Plan) =>
  (status.storage as ByModuleKind<StatusEvaluator>)[storage.kind];

/** Evaluates the storage backend if its module has a check, then the StorageClass, claims and their pods. */
export const storageIo: StatusEvaluator = (known) => {
  const own = storageStatusEvaluator(known.plan)?.(known);
  return own && own.state !== 'up' ? own : volumes(known);
};

/** Also checks that the NFS server responds, if there is one. */
const volumes: StatusEvaluator = ({ plan, readings: { objects, nfs } }) => {
  const id = 'storage-io';
  const seen = current(objects);
  if (!seen) return unknownStatus(id, [objects]);
  const onNfs = nfsVolumesOf(plan) !== null;
  const server = onNfs ? current(nfs) : null;
  if (onNfs && !server) return unknownStatus(id, [nfs]);
  const from = onNfs ? [objects, nfs] : [objects];
  if (server?.state === 'down') return capabilityStatus(id, from, 'down', 'nfsDown', { address: server.address });
  if (server?.state === 'limited') return capabilityStatus(id, from, 'degraded', 'nfsBehind', { found: server.found });
  const wanted = storageClassOf(plan)?.name;
  if (wanted && !seen.classes.some(({ name }) => name === wanted))
    return capabilityStatus(id, from, 'down', 'classMissing', { name: wanted });
  const pending = seen.claims.filter((claim) => !claim.bound && claim.wanted && !claim.unrequested).length;
  const bound = seen.claims.filter((claim) => claim.bound).length;
  const values = { bound, of: bound + pending };
  if (pending > 0) return capabilityStatus(id, from, 'degraded', 'claimsPending', values);
  const { ready, of, unreadyOn = [] } = seen.withClaims;
  if (ready < of)
    return {
      ...capabilityStatus(id, from, 'degraded', 'claimPods', { ready, of }),
      members: [{ failedOn: unreadyOn }],
    };
  if (bound === 0) return capabilityStatus(id, from, 'up', 'claimsNone');
  return capabilityStatus(id, from, 'up', 'claims', values);
};
