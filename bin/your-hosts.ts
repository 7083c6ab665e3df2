import { parseArgs } from 'node:util';
import { exitCodes, UnreadableError } from '@/cli/command';
import { languageOf } from '@/cli/language';
import { processContext } from '@/cli/process-context';
import { plain, promptLine } from '@/cli/terminal';
import { readInput } from './your-hosts/input';
import { runStages } from './your-hosts/run-stages';
import { openSession } from './your-hosts/session';
import { stages } from './your-hosts/stages';

/** `./slipway test scenario your-hosts` (docs/en/install/test-your-hosts.md). */

const { lang, help } = parseArgs({ options: { lang: { type: 'string' } }, strict: false }).values;
const raw = await processContext(languageOf(lang?.toString(), process.env) ?? 'en');
const context = {
  ...raw,
  print: (text: string) => raw.print(plain(text)),
  tell: (text: string) => raw.tell(plain(text)),
};
try {
  if (help) context.print(context.translate('cli.yourHosts.usage'));
  else {
    const input = await readInput(context, process.argv.slice(2), promptLine);
    process.exitCode = await runStages(await openSession(context, input), stages);
  }
} catch (error) {
  context.tell((error as Error).message);
  process.exitCode = error instanceof UnreadableError ? exitCodes.unreadable : exitCodes.blocked;
}
