import { randomBytes } from 'node:crypto';
import { quoteAll } from '@/lib/text/quote';
import type { VolumeHosts } from './volume-hosts';

/** The namespace for temporary clones. It has no quota and isn't backed up. */
export const cloneNamespace = 'slipway-storage';
export const cloneLabels = { 'slipway.io/backup-clone': 'true' };

const leaseSeconds = 600;

/** The objects that one attempt creates in the cluster, and its lease on them (temporary.sh). */
export class TemporaryResources {
  readonly #hosts: VolumeHosts;
  /** A unique name prefix, because Longhorn retains a deleted snapshot until the volume has a newer one. */
  readonly #prefix: string;
  #count = 0;
  #lease: Promise<unknown> | undefined;
  #renewal: NodeJS.Timeout | undefined;

  constructor(hosts: VolumeHosts, prefix: string) {
    this.#hosts = hosts;
    this.#prefix = `${prefix}${randomBytes(4).toString('hex')}`;
  }

  /** Generates an object name within Longhorn's 40-character limit. No generated name is a prefix of another. */
  async name(): Promise<string> {
    await this.#leased();
    return `${this.#prefix}-${String(++this.#count).padStart(4, '0')}`;
  }

  async create(...items: object[]): Promise<void> {
    const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
    await this.#hosts.cluster('kubectl create -f -', { input });
  }

  /** Creates the clone namespace, which is missing if Slipway didn't install the storage. */
  async ensureNamespace(): Promise<void> {
    const get = `kubectl get namespace ${cloneNamespace}`;
    await this.#hosts.cluster(`${get} || kubectl create namespace ${cloneNamespace} || ${get}`);
  }

  async addDump(place: string[]): Promise<void> {
    await this.#leased();
    await this.#hosts.cluster(`lease_dump ${this.#prefix} ${quoteAll(place)}`);
  }

  /** Deletes a temporary object. A cleanup error must not mask the backup's result. */
  async remove(name: string): Promise<void> {
    await this.#hosts
      .cluster(`remove_temporary ${name}`, { cleanup: true, seconds: 300 })
      .catch(() => this.#hosts.say(`warning: the objects named ${name}* remain. Their removal will be retried`))
      .catch(() => {});
  }

  async close(): Promise<void> {
    clearInterval(this.#renewal);
    if (this.#lease) await this.remove(this.#prefix);
  }

  #leased(): Promise<unknown> {
    this.#renewal ??= setInterval(() => this.#hosts.cluster(`renew_lease ${this.#prefix}`).catch(() => {}), 60_000);
    this.#lease ??= this.#hosts.cluster(`take_lease ${this.#prefix} ${leaseSeconds}`);
    return this.#lease;
  }
}
