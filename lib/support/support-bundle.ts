import { setImmediate } from 'node:timers/promises';
import { clusterOf } from '@/lib/cluster/cluster-of-plan';
import { loadInstalledState } from '@/lib/cluster/installed';
import { forEachWithConcurrency } from '@/lib/concurrency';
import { targetOf } from '@/lib/hosts/target-of';
import { isReachedBySsh } from '@/lib/plan/hosts/ssh-hosts';
import { getPlan } from '@/lib/store/plans';
import { slipwayVersion } from '@/lib/version';
import { type Archive, createRedactedArchive } from './archive';
import { Collection, fileName } from './collection';
import { collectApi } from './from-api';
import { collectHost } from './from-hosts';
import { collectRecords } from './from-slipway';
import { commandsFor } from './host-commands';
import { knownSecrets } from './known-secrets';
import { findSecretsByPattern, Scrubber } from './scrubber';

/** Overall deadline. Sources that haven't responded by then are listed as missing. */
const mostMs = 180_000;
const commandMs = 20_000;
const hostsAtOnce = 10;

/**
 * Collects diagnostics from a plan's cluster in any state, without changing it. Slipway's records, the API and each
 * host are independent sources, and failures are listed in `missing.txt`.
 *
 * @throws PlanStoreError if the plan doesn't exist; SecretLeftError
 */
export async function supportBundle(planId: string, cancelled: AbortSignal): Promise<Archive & { name: string }> {
  const at = Date.now();
  const { name, document: edited } = await getPlan(planId);
  const installed = (await loadInstalledState(planId))?.plan ?? null;
  const plan = installed ?? edited;
  const signal = AbortSignal.any([cancelled, AbortSignal.timeout(mostMs)]);
  const collection = new Collection();
  await collectRecords(collection, planId, { edited, installed });

  // Use the latest revision, which has the current credentials and includes hosts whose install failed.
  const hosts = [
    ...edited.hosts,
    ...plan.hosts.filter((host) => !edited.hosts.some((each) => each.name === host.name)),
  ];
  const bySsh = hosts.filter((host) => isReachedBySsh(edited, host));
  const limits = { signal, commandMs, fileBytes: bySsh.length > 20 ? 2 ** 17 : 2 ** 20 };
  const found = new Set<string>();
  await Promise.all([
    collection.attempt('cluster', async () => {
      const { open } = await clusterOf(planId, plan);
      if (!open) throw new Error('the cluster is not installed yet, or its kubeconfig is missing');
      const { api, close } = await open();
      const wanted = { signal, rainbond: plan.rainbond.kind !== 'none', bySsh: bySsh.map((host) => host.name) };
      await collectApi(collection, api, wanted, found).finally(close);
    }),
    forEachWithConcurrency(bySsh, hostsAtOnce, (host) => {
      const folder = `hosts/${fileName(host.name, 63)}`;
      return collection.attempt(folder, async () =>
        collectHost(collection, folder, { target: await targetOf(host), commands: commandsFor(plan, host) }, limits),
      );
    }),
  ]);
  cancelled.throwIfAborted();
  for (const text of collection.files.values()) {
    for (const secret of findSecretsByPattern(text)) found.add(secret);
    // Yield to the event loop, which also serves pages and runs.
    await setImmediate();
  }

  // Load secrets last, to include any that a running install generated during collection.
  const scrubber = new Scrubber([...(await knownSecrets(planId)), ...found]);
  const time = new Date(at).toISOString();
  const folder = `support-${fileName(name, 20)}-${time.replace(/[-:]|\.\d+/g, '')}`;
  const archive = await createRedactedArchive(collection, scrubber, { folder, at, readme: readmeOf(name, time) });
  return { ...archive, name: `${folder}.tar.gz` };
}

const readmeOf = (name: string, time: string) => `Support bundle of ${name}, collected at ${time}
Slipway ${slipwayVersion()}, Node.js ${process.version}, ${process.platform} ${process.arch}

missing.txt   what could not be collected, and why
slipway/      the plan, the last preflight, the health timeline, recent and failed runs with their logs
cluster/      objects from the Kubernetes API
hosts/NAME/   the system's state, its journals, and the logs of system pods, read over SSH

Secrets, ConfigMaps, and the variables and logs of applications were not collected. Every file was searched for the
passwords, keys and tokens that Slipway knows, and for text that looks like one; each was replaced by [redacted].
Host names, addresses and user names remain. Review the files before you share them.
`;
