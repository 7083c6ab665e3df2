import { createReadStream } from 'node:fs';
import { parseArgs } from 'node:util';
import { type CommandContext, reasonOf, UnreadableError } from '@/cli/command';
import { readKnownHosts } from '@/cli/preflight/known-keys';
import { withoutLogin } from '@/cli/preflight/logins';
import { readSecrets } from '@/cli/preflight/secrets-file';
import { readPlan } from '@/cli/read-files';
import { applicationAddress } from '@/lib/cluster/entry-ports';
import { parseKnownHosts } from '@/lib/hosts/known-hosts';
import { languages } from '@/lib/i18n/languages';
import { parseHostNames } from '@/lib/operations/named-hosts';
import { createsCluster } from '@/lib/plan/kubernetes/kubeadm-cluster';
import { labelProblem } from '@/lib/plan/network/host-name';
import { firstImage } from '@/lib/plan/rainbond/first-image';
import type { Plan } from '@/lib/plan/schema';
import { stageNames } from './result';

const text = { type: 'string' } as const;
const flag = { type: 'boolean' } as const;
const known = {
  url: text,
  'token-file': text,
  secrets: text,
  'known-hosts': text,
  'accept-new-host-keys': flag,
  verbose: flag,
  image: text,
  'image-archive': text,
  'drill-hosts': text,
  until: text,
  out: text,
  erase: text,
  lang: text,
};

export type Input = Awaited<ReturnType<typeof readInput>>;

/** Validates the arguments and files, and asks for the confirmation. Opens no connection. @throws UnreadableError */
export async function readInput(
  context: CommandContext,
  args: string[],
  prompt: (question: string) => Promise<string | null>,
) {
  const { translate, tell } = context;
  const refusal = (key: string, values = {}) => new UnreadableError(translate(`cli.${key}`, values));
  const {
    values: options,
    positionals: [file, ...more],
  } = parse(context, args);
  if (!file || more.length > 0) throw refusal('yourHosts.usage');
  if (!options.secrets) throw refusal('optionMissing', { option: '--secrets' });
  const files = {
    ...(await readPlan(context, file)),
    secrets: await readSecrets(context, options.secrets),
    knownHosts: options['known-hosts'] ? await readKnownHosts(context, options['known-hosts']) : parseKnownHosts(''),
  };

  const { plan, secrets } = files;
  const { name, hosts } = plan;
  if (labelProblem(name) !== null) throw refusal('new.badName', { name });
  const noAddress = hosts.filter(({ address }) => address.trim() === '').map((host) => host.name);
  if (noAddress.length > 0) throw refusal('yourHosts.noAddress', { hosts: noAddress.join(', ') });
  if (!isSuitable(plan)) throw refusal('yourHosts.unsuitable');
  const noLogin = [...withoutLogin(plan, { secrets, common: {} }).values()].flat();
  if (noLogin.length > 0) throw refusal('yourHosts.noLogin', { hosts: noLogin.join(', ') });

  const checkChoice = (option: string, found: string | undefined, choices: readonly string[]) => {
    if (found !== undefined && !choices.includes(found))
      throw refusal('optionValue', { option, found, needed: choices.join(', ') });
  };
  checkChoice('--lang', options.lang, languages);
  checkChoice('--until', options.until, stageNames);
  checkChoice(
    '--drill-hosts',
    parseHostNames(plan, options['drill-hosts'] ?? '').unknown[0],
    hosts.map((host) => host.name),
  );

  const { image, 'image-archive': archive } = options;
  if (image && archive) throw refusal('preflight.both', { one: '--image', other: '--image-archive' });
  if (!image && !archive && (plan.artifacts.kind === 'bundle' || firstImage(plan).offline))
    throw refusal('yourHosts.noImage');
  if (archive)
    await createReadStream(context.resolve(archive), { end: 0 })
      .toArray()
      .catch((error) => {
        throw refusal('noFile', { path: archive, reason: reasonOf(error) });
      });

  tell(translate('cli.yourHosts.warning'));
  for (const host of hosts)
    tell(`  ${[host.name, host.address, host.dataDisk ?? [], host.disks ?? []].flat().join('  ')}`);
  const typed = options.erase ?? (await prompt(`${translate('cli.yourHosts.question', { name })} `));
  if (typed !== name) throw refusal('yourHosts.unconfirmed');
  return { ...files, options, folder: context.resolve(options.out || `your-hosts-${name}`) };
}

function parse({ translate }: CommandContext, args: string[]) {
  try {
    return parseArgs({ args, options: known, allowPositionals: true });
  } catch (error) {
    throw new UnreadableError(translate('cli.badCall', { reason: (error as Error).message }));
  }
}

function isSuitable(plan: Plan): boolean {
  const { rainbond, hosts } = plan;
  const canDeploy = rainbond.kind === '6.x' && rainbond.console && rainbond.setUpConsole === true;
  return canDeploy && createsCluster(plan) && hosts.length >= 3 && Boolean(applicationAddress(plan));
}
