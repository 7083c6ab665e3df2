import type { V1Pod } from '@kubernetes/client-node';
import { HostFailure } from '@/lib/runs/ports/hosts-port';
import { quoteAll } from '@/lib/text/quote';
import {
  anyPodStarted,
  awaitsStartupProbe,
  isActive,
  maxSafePauseSeconds,
  nodeOf,
  podsMountingClaims,
  recoverySeconds,
  uidOf,
} from './pods';
import { type Attempt, folderOf, listPods, type Source } from './source';
import { allFinished, VolumeFailure } from './volume-hosts';

type Work<T> = (overrun: AbortSignal, paused: V1Pod[]) => Promise<T>;

/** Serializes pauses by pod UID, because two steps can back up claims of the same pod. */
const turns = new Map<string, Promise<unknown>>();

/**
 * Does `work` while all pods that use the claims are paused, on whichever hosts they run. At least one claim must be set to pause.
 *
 * @throws VolumeFailure unless every pod was paused for the whole time
 */
export function whilePaused<T>(attempt: Attempt, sources: Source[], work: Work<T>): Promise<T> {
  const users = sources.flatMap((source) => source.users);
  const uids = users.map(uidOf);
  const result = Promise.all(uids.map((uid) => turns.get(uid))).then(() => pause(attempt, sources, work));
  const turn = Promise.allSettled([result]).then(async () => {
    await attempt.hosts.sleep(recoverySeconds(users)).catch(() => {});
    for (const uid of uids) if (turns.get(uid) === turn) turns.delete(uid);
  });
  for (const uid of uids) turns.set(uid, turn);
  return result;
}

async function pause<T>(attempt: Attempt, sources: Source[], work: Work<T>): Promise<T> {
  const { hosts, prefix, readyNodes } = attempt;
  const claims = sources.map(({ claim }) => claim);
  const before = podsMountingClaims(await listPods(attempt), claims);
  const pods = before.filter(isActive);
  const byNode = [...Map.groupBy(pods, nodeOf)];
  const [lost] = byNode.find(([node]) => !readyNodes.includes(node)) ?? [];
  if (lost) throw new VolumeFailure(`Node ${lost} is not ready, so its pods can't be paused`);
  const starting = pods.find(awaitsStartupProbe);
  if (starting)
    throw new VolumeFailure(
      `Pod ${starting.metadata?.name} is still starting, and a pause could fail its startup probe`,
    );
  const { seconds, exceeded } = limitOf(sources, pods);
  if (seconds < 2) throw exceeded;

  const overrun = AbortSignal.timeout(seconds * 1000);
  const run = async () => {
    await allFinished(
      byNode.map(([node, local]) =>
        hosts.node(node, `pause_pods ${prefix} ${seconds} ${quoteAll(local.map(uidOf))}\n${flush(sources, local)}`, {
          seconds: seconds + 30,
          once: true,
        }),
      ),
    );
    await hosts.say(`Paused ${pods.length} pod(s) for at most ${seconds} s`);
    return work(overrun, pods);
  };
  const [result] = await Promise.allSettled([run()]);
  const timedOut = overrun.aborted;
  const resumed = await Promise.allSettled(
    byNode.map(([node]) => hosts.node(node, `resume_pods ${prefix}`, { cleanup: true })),
  );
  // This call throws if the run was cancelled.
  const after = podsMountingClaims(await listPods(attempt), claims);
  if (result.status === 'rejected') {
    if (result.reason instanceof HostFailure) throw new VolumeFailure(`A host is unreachable (${result.reason.code})`);
    throw timedOut ? exceeded : result.reason;
  }
  if (resumed.some(({ status }) => status === 'rejected')) throw exceeded;
  await hosts.say(`Resumed ${pods.length} pod(s)`);
  if (anyPodStarted(before, after)) throw new VolumeFailure('Another pod started during the pause');
  return result.value;
}

function limitOf(sources: Source[], pods: V1Pod[]) {
  const chosen = sources.filter(({ settings }) => settings.method === 'pause');
  const wanted = Math.min(...chosen.map(({ settings }) => settings.pauseSeconds));
  const seconds = Math.max(0, Math.min(wanted, maxSafePauseSeconds(pods)));
  const exceeded =
    seconds < wanted
      ? new VolumeFailure(`A liveness probe limits the pause to ${seconds} s, which is too short`, 'probe')
      : new VolumeFailure(`The pause reached its limit of ${seconds} s`, 'overrun');
  return { seconds, exceeded };
}

/** Returns a script that flushes the pods' cached writes to network storage, for snapshots and other hosts to read. */
const flush = (sources: Source[], pods: V1Pod[]): string =>
  sources
    .filter(({ volume }) => !volume.spec?.hostPath && !volume.spec?.local)
    .flatMap(({ volume, claim }) => podsMountingClaims(pods, [claim]).map((pod) => folderOf(volume, uidOf(pod))))
    .map((folder) => `folder=$(${folder})\nsync -f "$folder" 2> /dev/null || sync`)
    .join('\n');
