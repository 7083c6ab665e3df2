import { parseKnownHosts } from '@/lib/hosts/known-hosts';
import { ApplyError, connect } from '../apply/api-client';
import { applyPlan } from '../apply/apply-plan';
import { emptyResult } from '../apply/result';
import { type Command, type CommandContext, exitCodes, UnreadableError } from '../command';
import { readKnownHosts } from '../preflight/known-keys';
import { readSecrets } from '../preflight/secrets-file';
import { readPlan } from '../read-files';
import { plain } from '../terminal';

/** Sends a plan to a running Slipway and installs it, through the HTTP API alone. */
const command: Command = {
  arguments: 1,
  options: {
    url: { type: 'string' },
    'token-file': { type: 'string' },
    'plan-id': { type: 'string' },
    secrets: { type: 'string' },
    'known-hosts': { type: 'string' },
    json: { type: 'boolean' },
    yes: { type: 'boolean' },
    'dry-run': { type: 'boolean' },
    'accept-new-host-keys': { type: 'boolean' },
    verbose: { type: 'boolean' },
  },
  async run(given, [file = ''], options) {
    const context: CommandContext = {
      ...given,
      print: (text) => (options.json ? given.tell : given.print)(plain(text)),
      tell: (text) => given.tell(plain(text)),
      async confirm(question) {
        const answer = await given.confirm(plain(question));
        if (answer === null) throw new UnreadableError(given.translate('cli.apply.noTerminal'));
        return answer;
      },
    };
    const { secrets, 'known-hosts': knownHosts } = options;
    const files = {
      ...(await readPlan(context, file)),
      secrets: typeof secrets === 'string' ? await readSecrets(context, secrets) : new Map(),
      // Don't default to ~/.ssh/known_hosts, because an accepted host key applies to all Slipway users.
      knownHosts: typeof knownHosts === 'string' ? await readKnownHosts(context, knownHosts) : parseKnownHosts(''),
    };
    const signal = context.interrupted();
    const api = await connect(context, options, signal);
    const result = emptyResult();
    const code = await applyPlan(context, api, files, options, result).catch((error: Error) => {
      if (!signal.aborted && !(error instanceof ApplyError)) throw error;
      const text = signal.aborted
        ? context.translate('cli.apply.interrupted', { url: `${api.url}/runs` })
        : error.message;
      context.tell(text);
      result.errors.push({ text });
      return exitCodes.blocked;
    });
    if (options.json) given.print(JSON.stringify(result, null, 2));
    return code;
  },
};
export default command;
