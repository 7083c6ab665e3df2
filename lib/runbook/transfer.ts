import { z } from 'zod';
import { type StoredData, storedData } from './kept-data';

/** Validated strictly: these names come from a cluster or a backup and are interpolated into scripts. */
const objectName = z.string().regex(/^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$/);

export const savedVolumeSchema = z.object({
  namespace: objectName,
  claim: objectName,
  /** Whether a pod was using the volume when the backup began. The backup part's `method` records how it was read. */
  use: z.enum(['idle', 'live']),
  /** Set if the volume is tied to one node. */
  node: objectName.optional(),
  /** The volume is statically provisioned, so its data outlives the cluster. */
  static: z.literal(true).optional(),
});
export type SavedVolume = z.output<typeof savedVolumeSchema>;

/** The methods of reading a folder for a backup. Only `live` lacks point-in-time consistency. */
export const saveMethods = ['snapshot', 'paused', 'dump', 'live', 'idle'] as const;
export type SaveMethod = (typeof saveMethods)[number];

/** The Kubernetes objects of a backup are restored in these stages, in this order. */
export const objectStages = ['registry-login', 'namespaces', 'definitions', 'applications', 'extensions'] as const;
export type ObjectStage = (typeof objectStages)[number];

const claimSpecSchema = z.object({
  storageClassName: z.string(),
  accessModes: z.array(z.string()),
  resources: z.object({ requests: z.object({ storage: z.string() }) }),
});
export type ClaimSpec = z.output<typeof claimSpecSchema>;

/** Storage decisions from the restore review. Absent in runbooks of earlier releases. */
const restoredStorageSchema = z.object({
  /** Claims keyed by `namespace/name`. If `spec` is set, the claim gets a new volume. */
  claims: z.record(z.string(), z.object({ pending: z.boolean(), spec: claimSpecSchema.optional() })),
  /** The PersistentVolumes to create again, each with the node that it is tied to, or '' to leave it unchanged. */
  volumes: z.record(z.string(), z.string()),
});
export type RestoredStorage = z.output<typeof restoredStorageSchema>;

const stream = {
  /** A Bash script that writes the data to stdout or reads it from stdin. It may run again after a lost connection. */
  script: z.string(),
  /**
   * A Bash script that runs on the step's host and prints `HOST VALUE`. `script` then runs on HOST with VALUE in
   * `$located`.
   */
  locate: z.string().optional(),
  /** A Bash cleanup script that runs on the step's host, even after a failure. */
  release: z.string().optional(),
};

/**
 * A backup repository operation that Slipway runs between a step's `act` and `verify` scripts. All data passes through
 * SSH, so hosts need neither a route to the backup target nor its credentials.
 */
export const transferSchema = z.discriminatedUnion('kind', [
  /** Saves the plan, and the newest local snapshot of each kind. */
  z.object({
    kind: z.literal('begin'),
    location: z.string(),
    plan: z.unknown(),
    snapshots: z.array(z.enum(storedData)),
    /** Backups beyond this number are deleted first, so that a lower limit makes room on a full target. */
    keep: z.number().int().min(1).optional(),
  }),
  /** Saves a stream under the file name `part` in the repository. */
  z.object({ kind: z.literal('save'), part: z.string(), ...stream }),
  /**
   * The script calls `save_folder PART FOLDER METHOD` for each of `parts`, which runs restic on the host. The last call for a part wins,
   * and no part is recorded unless the script succeeds.
   */
  z.object({ kind: z.literal('save-folders'), parts: z.array(z.string()), ...stream }),
  /** The script calls `load_folder FOLDER` or `check_saved_folder`. */
  z.object({
    kind: z.literal('load-folder'),
    part: z.string(),
    snapshot: z.string(),
    root: z.string().optional(),
    ...stream,
  }),
  /**
   * Saves each of `claims` as the part with the same index. That can involve several hosts, so `locate` and `script` only define the
   * functions that lib/transfers/volumes calls on the step's host and on nodes. `prefix` begins the names of temporary objects.
   */
  z.object({
    kind: z.literal('save-claims'),
    ...stream,
    locate: z.string(),
    namespace: objectName,
    claims: z.array(objectName),
    parts: z.array(z.string()),
    prefix: objectName,
  }),
  /** Copies between two volumes on their node, without the repository. */
  z.object({ kind: z.literal('local'), ...stream }),
  /** Writes a manifest that lists the successfully saved `parts`, then applies the retention policy. */
  z.object({
    kind: z.literal('commit'),
    location: z.string(),
    planName: z.string(),
    keep: z.number().int().min(1),
    parts: z.array(z.string()),
    volumes: z.array(savedVolumeSchema),
    storageClass: z.string(),
    rainbond: z.string(),
    api: z.object({ addresses: z.array(z.string()), port: z.number() }),
  }),
  z.object({
    kind: z.literal('load'),
    ...stream,
    part: z.string(),
    snapshot: z.string(),
    /**
     * Set if the backup part contains Kubernetes objects. The script receives the objects of one stage, and `classes`
     * lists the StorageClass replacements.
     */
    objects: z
      .object({
        stage: z.enum(objectStages),
        classes: z.record(z.string(), z.string()),
        storage: restoredStorageSchema.optional(),
        rehearsal: z.literal(true).optional(),
      })
      .optional(),
  }),
]);
export type Transfer = z.output<typeof transferSchema>;

/** The transfer's scripts with their names, in run order. */
export const scriptsOfTransfer = (transfer?: Transfer): [string, string][] =>
  (['locate', 'script', 'release'] as const).flatMap((name): [string, string][] => {
    const text = transfer && 'script' in transfer && transfer[name];
    return text ? [[name, text]] : [];
  });

/** The parts of a backup that a step saves from a host. */
export const partsOfTransfer = (transfer?: Transfer): string[] =>
  transfer?.kind === 'save'
    ? [transfer.part]
    : transfer && transfer.kind !== 'commit' && 'parts' in transfer
      ? transfer.parts
      : [];

/** The action name of the step that fails if a backup leaves any claim uncovered. */
export const claimsAction = 'back-up-claims';

export const snapshotParts: Record<StoredData, string> = {
  etcd: 'etcd.db',
  keys: 'cluster-keys.tar',
  mysql: 'mysql.sql.gz',
};

/** ID of the output that contains the base64-encoded cluster CA certificate. */
export const clusterCaOutput = 'cluster-ca';
