import type { KubernetesObject, V1PersistentVolumeSpec, V1Pod, V1Probe } from '@kubernetes/client-node';
import { type SavedPart, savedPartSchema } from '@/lib/recovery/manifest';
import { saveClaims } from '../save-claims';
import { VolumeFailure, type VolumeHosts } from '../volume-hosts';

export const gib = 2 ** 30;
const storages = {
  nfs: { nfs: { server: 'nas', path: '/data' } },
  longhorn: {
    csi: { driver: 'driver.longhorn.io', volumeHandle: 'pvc-1', fsType: 'xfs', volumeAttributes: { share: 'true' } },
  },
  cephfs: {
    csi: {
      driver: 'rook-ceph.cephfs.csi.ceph.com',
      volumeHandle: '0001',
      volumeAttributes: {
        clusterID: 'rook-ceph',
        fsName: 'volumes',
        subvolumeName: 'csi-vol-1',
        subvolumePath: '/volumes/csi/csi-vol-1/a',
      },
    },
  },
} satisfies Record<string, V1PersistentVolumeSpec>;

export const samplePodWithClaims = (
  name: string,
  claims: string[],
  nodeName = 'a',
  livenessProbe?: V1Probe,
): V1Pod => ({
  metadata: { name, namespace: 'shop', uid: name, labels: { service_id: 'abc' } },
  spec: {
    nodeName,
    volumes: claims.map((claimName) => ({ name: claimName, persistentVolumeClaim: { claimName } })),
    containers: [
      { name: 'main', livenessProbe, volumeMounts: claims.map((each) => ({ name: each, mountPath: `/${each}` })) },
    ],
  },
  status: { phase: 'Running' },
});

type Claim = { on: keyof typeof storages; method?: string; command?: string; labels?: Record<string, string> };

/** An in-memory cluster with nodes `a` and `b` that handles the commands of `saveClaims`. */
export class FakeCluster {
  /** The executed commands, each formatted as `HOST: COMMAND`. */
  readonly commands: string[] = [];
  readonly created: KubernetesObject[] = [];
  readonly recorded: Record<string, SavedPart> = {};
  readonly log: string[] = [];
  readonly cancel = new AbortController();
  readonly #hooks: [RegExp, (signal?: AbortSignal) => unknown][] = [];
  readonly #claims: Record<string, Claim>;
  pods: V1Pod[];
  /** Longhorn's volume has 10 GiB and uses 5. Its clone is scheduled on `b`. */
  availableGib = { a: 90, b: 90 };
  scheduledGib = 0;
  cloneStatus: object = { cloneStatus: { state: 'copy-completed-awaiting-healthy' } };

  constructor(claims: Record<string, Claim>, pods = [samplePodWithClaims('db', Object.keys(claims))]) {
    this.#claims = claims;
    this.pods = pods;
  }

  on(command: RegExp, hook: (signal?: AbortSignal) => unknown): this {
    this.#hooks.push([command, hook]);
    return this;
  }

  fails(command: RegExp, message = 'refused'): this {
    return this.on(command, () => Promise.reject(new VolumeFailure(message)));
  }

  /** The matching text of each matching command, in order. */
  ran(pattern: RegExp): string[] {
    return this.commands.flatMap((command) => command.match(pattern)?.[0] ?? []);
  }

  async save(): Promise<Record<string, SavedPart>> {
    const run = async (
      host: string,
      command: string,
      options: { input?: string; cleanup?: true; signal?: AbortSignal } = {},
    ) => {
      if (!options.cleanup) this.cancel.signal.throwIfAborted();
      const items: KubernetesObject[] = command === 'kubectl create -f -' ? JSON.parse(options.input ?? '').items : [];
      this.created.push(...items);
      const line = [`${host}: ${command}`, ...items.map(({ kind }) => kind)].join(' ');
      this.commands.push(line);
      for (const [pattern, hook] of this.#hooks) if (pattern.test(line)) await hook(options.signal);
      if (!options.cleanup) this.cancel.signal.throwIfAborted();
      return this.answer(command);
    };
    const hosts: VolumeHosts = {
      cluster: (command, options) => run('cluster', command, options),
      node: run,
      save: async (host, _part, command, { signal }) => {
        await run(host, command, { signal });
        const method = command.match(/^save_folder .* (\w+)$/m)?.[1];
        return savedPartSchema.parse({ snapshot: String(this.commands.length).padStart(8, '0'), bytes: 1, method });
      },
      record: async (part, saved) => void Object.assign(this.recorded, { [part]: saved }),
      say: async (text) => void this.log.push(text),
      sleep: (_seconds, signal) => new Promise((resolve) => setImmediate(resolve)).then(() => signal?.throwIfAborted()),
    };
    const claims = Object.keys(this.#claims);
    const prefix = 'slipway-backup-0123456789';
    await saveClaims(hosts, {
      kind: 'save-claims',
      namespace: 'shop',
      claims,
      parts: claims,
      prefix,
      locate: '',
      script: '',
    });
    return this.recorded;
  }

  answer(command: string): string {
    const [, kind, name = ''] = command.match(/^kubectl get (\S+) '?([^ ']*).* -o json$/) ?? [];
    if (kind) return JSON.stringify(this.#object(kind, name));
    if (command === 'ready_nodes') return 'a\nb\n';
    if (command.endsWith('mount_claims')) return 'b helper';
    if (command.startsWith('console_sql')) return Buffer.from('订单库').toString('hex');
    return command.includes('database_in') ? 'PostgreSQL\n' : '';
  }

  #object(kind: string, name: string): object | undefined {
    const { on = 'nfs', method, command, labels } = this.#claims[name] ?? {};
    const annotations = { 'slipway.io/backup': method, 'slipway.io/backup-dump-command': command };
    const replicas = Object.fromEntries(this.created.map(({ metadata }) => [`${metadata?.name}-r-0`, 10 * gib]));
    const nodes = Object.entries(this.availableGib).map(([node, available]) => {
      const sizes = {
        storageMaximum: 100 * gib,
        storageAvailable: available * gib,
        storageScheduled: this.scheduledGib * gib,
      };
      const disk = { ...sizes, scheduledReplica: node === 'b' ? replicas : null };
      return {
        metadata: { name: node },
        spec: { disks: { disk: { storageReserved: 30 * gib } } },
        status: { diskStatus: { disk } },
      };
    });
    return {
      pods: { items: this.pods },
      persistentvolumeclaim: {
        metadata: { annotations, labels },
        spec: { volumeName: name },
        status: { phase: 'Bound' },
      },
      persistentvolume: { metadata: { name }, spec: storages[on] },
      'settings.longhorn.io': { value: name.includes('minimal') ? '25' : '100' },
      'nodes.longhorn.io': { items: nodes },
      'snapshots.longhorn.io': { status: { readyToUse: true } },
      'volumes.longhorn.io': {
        metadata: { name },
        spec: { size: String(10 * gib), dataEngine: 'v1', accessMode: 'rwx' },
        status: name === 'pvc-1' ? { actualSize: 5 * gib } : this.cloneStatus,
      },
    }[kind];
  }
}
