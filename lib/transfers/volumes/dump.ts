import { quoteAll } from '@/lib/text/quote';
import { mountsOf, nodeOf, uidOf } from './pods';
import { type Attempt, folderOf, reachablePodsUsingClaim, type Source } from './source';
import { VolumeFailure, volumeFailure } from './volume-hosts';

/** Writes the output of the claim's dump command into its volume. The dump is removed when the attempt ends. */
export async function writeDump(attempt: Attempt, source: Source): Promise<void> {
  const { hosts, namespace, temporary } = attempt;
  const [pod] = reachablePodsUsingClaim(attempt, source);
  const mount = pod && mountsOf(pod, source.claim).find(({ writable }) => writable);
  if (!pod || !mount || mount.path.includes('\n'))
    throw new VolumeFailure('No running container can write to the volume');
  const place = [namespace, pod.metadata?.name ?? '', mount.container, `${mount.path}/slipway-backup.dump`];
  const { command } = source.settings;
  await temporary.addDump(place);
  await hosts.say(`${source.name}: running the dump command in pod ${pod.metadata?.name}`);
  const stop = new AbortController();
  // Locating the folder fails if its storage doesn't respond. The dump itself would wait for hours.
  const watchStorage = async () => {
    for (;;) {
      await hosts.sleep(20, stop.signal);
      await hosts.node(nodeOf(pod), folderOf(source.volume, uidOf(pod)));
    }
  };
  const options = { input: command, seconds: 6 * 3600, signal: stop.signal };
  const dump = hosts.cluster(`dump_into ${quoteAll(place)}`, options).catch((error) => {
    throw new VolumeFailure(`The dump command failed: ${withoutWordsOf(command, volumeFailure(error).message)}`);
  });
  await Promise.race([dump, watchStorage()]).finally(() => stop.abort());
}

/** Redacts the command's arguments from error text, because any of them may be a password. */
function withoutWordsOf(command: string, text: string): string {
  const word = /[\p{L}\p{N}_]+/gu;
  const [, ...words] = command.match(word) ?? [];
  return text.replace(word, (found) => (words.includes(found) || words.includes(`p${found}`) ? '***' : found));
}
