import path from 'node:path';
import { createTranslator } from 'next-intl';
import type { Language } from '@/lib/i18n/languages';
import { readMessages } from '@/lib/i18n/messages';
import type { CommandContext, Translate } from './command';
import { confirm, interruptSignal, promptHidden, terminalScreen } from './terminal';

/** A command context with this process's streams, environment and signals. */
export async function processContext(language: Language): Promise<CommandContext> {
  const messages = await readMessages(language);
  // Message keys are statically typed, but commands build them at runtime.
  const translator = createTranslator({ locale: language, messages, timeZone: 'UTC' });
  const translate = translator as unknown as Translate;
  return {
    language,
    translate,
    hasText: (key) => translator.has(key as never),
    resolve: (file) => path.resolve(process.env.SLIPWAY_CALLED_FROM || process.cwd(), file),
    print: (text) => process.stdout.write(`${text}\n`),
    tell: (text) => process.stderr.write(`${text}\n`),
    colour: process.stdout.isTTY === true && !process.env.NO_COLOR,
    environment: process.env,
    screen: terminalScreen(process.stderr, process.env),
    ask: promptHidden,
    confirm,
    interrupted: interruptSignal,
  };
}
