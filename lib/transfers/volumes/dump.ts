import { quoteAll } from '@/lib/text/quote';
import { mountsOf } from './pods';
import { type Attempt, reachablePodsUsingClaim, type Source } from './source';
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
  await hosts.cluster(`dump_into ${quoteAll(place)}`, { input: command, seconds: 6 * 3600 }).catch((error) => {
    throw new VolumeFailure(`The dump command failed: ${withoutWordsOf(command, volumeFailure(error).message)}`);
  });
}

/** Redacts the command's arguments from error text, because any of them may be a password. */
function withoutWordsOf(command: string, text: string): string {
  const word = /[\p{L}\p{N}_]+/gu;
  const [, ...words] = command.match(word) ?? [];
  return text.replace(word, (found) => (words.includes(found) || words.includes(`p${found}`) ? '***' : found));
}
