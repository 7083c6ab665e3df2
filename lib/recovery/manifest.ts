import { z } from 'zod';
import { savedVolumeSchema, saveMethods, snapshotParts } from '@/lib/runbook/transfer';

/**
 * A backup is a set of restic snapshots with one file each, its parts. The manifest is written last and names all others, so a backup
 * without one doesn't exist.
 */
export const manifestPart = 'manifest.json';
/** The plan with its secrets and credentials. */
export const planPart = 'plan.json';

export const savedPartSchema = z.object({
  snapshot: z.string().regex(/^[0-9a-f]{8,64}$/),
  bytes: z.number(),
  /** The snapshot is a folder in the volumes repository. Otherwise it is one file in the main repository. */
  files: z.literal(true).optional(),
  method: z.enum(saveMethods).optional(),
  /** When all files were last read, in milliseconds since the epoch. Only on a live copy whose content the next one may reuse. */
  fullReadAt: z.number().optional(),
  /** The folder's own owner, mode and attributes: a gzipped tar archive of `.` alone. */
  root: z.base64().optional(),
  /** Why the volume wasn't saved with its intended method. `separate`: a database's snapshot may not match its pod's other volumes. */
  fallback: z
    .enum(['no-room', 'snapshot-failed', 'overrun', 'probe', 'pause-failed', 'dump-failed', 'separate'])
    .optional(),
  /** The database product detected from the volume's files. */
  database: z.string().optional(),
  /** The name that Rainbond shows for the volume's component. */
  component: z.string().optional(),
});
export type SavedPart = z.output<typeof savedPartSchema>;

export const isPauseFailure = (fallback: SavedPart['fallback']): boolean =>
  fallback === 'overrun' || fallback === 'probe' || fallback === 'pause-failed';

/** Why a volume's copy is less reliable than it should be; undefined if it isn't. */
export const weaknessOf = ({ fallback, method, database }: SavedPart) =>
  fallback ?? (method === 'live' && database ? 'live-database' : undefined);

const missingPartSchema = z.object({
  what: z.enum(['volume', 'build-folder', 'mysql', 'etcd', 'keys', 'objects', 'plan']),
  /** NAMESPACE/CLAIM of a volume, or the host of a build folder; otherwise ''. */
  name: z.string(),
  /**
   * `unreachable`: its host was unreachable. `new`: the claim was bound during the backup. `lost`: it was saved, but is
   * gone from the target.
   */
  why: z.enum(['unreachable', 'failed', 'new', 'lost']),
  /** The unreachable host, or the end of the step's redacted log. */
  detail: z.string(),
});
export type MissingPart = z.output<typeof missingPartSchema>;

/** A manifest contains no secrets. */
export const manifestSchema = z.object({
  format: z.literal([1, 2]),
  /** The Slipway version that created the backup. Absent before 0.2.0. */
  slipway: z.string().optional(),
  /** ID of the run that created the backup. */
  id: z.uuid(),
  planId: z.uuid(),
  planName: z.string(),
  /** Start time in milliseconds since the epoch. */
  at: z.number().min(0).max(8.64e15),
  parts: z.record(z.string(), savedPartSchema),
  /** Only the volumes whose data is in `parts`. */
  volumes: z.array(savedVolumeSchema),
  /** Parts that should be in the backup but aren't. Excluded claims don't count. */
  missing: z.array(missingPartSchema).default([]),
  /** The plan's StorageClass; '' for none. */
  storageClass: z.string(),
  /** The Rainbond version, or '' if not installed. The saved databases work only with this version. */
  rainbond: z.string(),
  /** How to recognize the cluster: its API servers, and its CA certificate in PEM. */
  api: z.object({ addresses: z.array(z.string()), port: z.number(), ca: z.string() }),
});
export type Manifest = z.output<typeof manifestSchema>;

export const isPartial = ({ missing }: Pick<Manifest, 'missing'>): boolean => missing.length > 0;

/**
 * Whether the backup suffices for a platform restore, which needs no etcd snapshot or keys and tolerates missing
 * volumes and build folders.
 */
export const canRestorePlatform = ({ missing }: Pick<Manifest, 'missing'>): boolean =>
  !missing.some(({ what }) => what === 'plan' || what === 'objects' || what === 'mysql');

const fixedParts = new Map<string, MissingPart['what']>([
  [planPart, 'plan'],
  [snapshotParts.etcd, 'etcd'],
  [snapshotParts.keys, 'keys'],
  [snapshotParts.mysql, 'mysql'],
]);

/**
 * Identifies a part's content from its name.
 * @param saved distinguishes a format 1 archive from a claim whose name ends in `.tar`
 */
export function contentOf(part: string, saved?: SavedPart): Pick<MissingPart, 'what' | 'name'> {
  const [kind, ...names] = (saved && !saved.files ? part.replace(/\.tar$/, '') : part).split('_');
  if (kind === 'volume') return { what: 'volume', name: names.join('/') };
  if (kind === 'grdata') return { what: 'build-folder', name: names.join('_') };
  return { what: fixedParts.get(part) ?? 'objects', name: '' };
}

/** Records more parts as missing, and removes them from `parts` and `volumes`. */
export function withMissingParts(manifest: Manifest, more: MissingPart[]): Manifest {
  const isThere = ({ what, name }: Pick<MissingPart, 'what' | 'name'>) =>
    !more.some((each) => each.what === what && each.name === name);
  return {
    ...manifest,
    parts: Object.fromEntries(
      Object.entries(manifest.parts).filter(([part, saved]) => isThere(contentOf(part, saved))),
    ),
    volumes: manifest.volumes.filter(({ namespace, claim }) =>
      isThere({ what: 'volume', name: `${namespace}/${claim}` }),
    ),
    missing: [...manifest.missing, ...more],
  };
}

/** Identifies a cluster. Resetting and reinstalling a plan creates a new cluster with a new CA. */
export type BackedUpCluster = { planId: string; api: { ca: string } };
export const sameCluster = (a: BackedUpCluster, b: BackedUpCluster): boolean =>
  a.planId === b.planId && a.api.ca === b.api.ca;

export const bytesOf = ({ parts }: Pick<Manifest, 'parts'>): number =>
  Object.values(parts).reduce((sum, { bytes }) => sum + bytes, 0);

export const manifestTag = 'slipway-manifest';
export const planTag = (planId: string): string => `plan:${planId}`;
