import { createInterface } from 'node:readline';
import type { WriteStream } from 'node:tty';
import { stripVTControlCharacters } from 'node:util';
import type { Screen } from './command';

/** Strip control characters, because part of the output comes from hosts and other users. */
export const plain = (text: string) => stripVTControlCharacters(text).replace(/[^\P{Cc}\n\t]/gu, '');

export function terminalScreen(
  stream: NodeJS.WriteStream,
  environment: Record<string, string | undefined>,
): Screen | null {
  if (!stream.isTTY || environment.TERM === 'dumb') return null;
  const terminal = stream as unknown as WriteStream;
  return {
    columns: () => terminal.columns || 80,
    rows: () => terminal.rows || 24,
    colour: !environment.NO_COLOR,
    write: (text) => stream.write(text),
  };
}

/** Reads a line without echo. Returns null without a terminal, or on Ctrl-C or Ctrl-D. */
export async function promptHidden(question: string): Promise<string | null> {
  const { stdin, stderr } = process;
  if (!stdin.isTTY || !stderr.isTTY) return null;
  stderr.write(question);
  stdin.setRawMode(true);
  stdin.resume();
  stdin.setEncoding('utf8');
  try {
    return await new Promise<string | null>((resolve) => {
      let typed = '';
      const take = (chunk: string) => {
        for (const letter of chunk) {
          if (letter === '\r' || letter === '\n') return end(typed);
          if (letter === '\u0003' || letter === '\u0004') return end(null);
          if (letter === '\u007f' || letter === '\b') typed = [...typed].slice(0, -1).join('');
          else typed += letter;
        }
      };
      const end = (answer: string | null) => {
        stdin.off('data', take);
        resolve(answer);
      };
      stdin.on('data', take);
    });
  } finally {
    stdin.setRawMode(false);
    stdin.pause();
    stderr.write('\n');
  }
}

/**
 * Prompts for confirmation. Returns false for any input but yes, including Ctrl-C and Ctrl-D, and null without a
 * terminal.
 */
export async function confirm(question: string): Promise<boolean | null> {
  const answer = await promptLine(`${question} [y/N] `);
  return answer === null ? null : /^(y|yes|是)$/i.test(answer);
}

/** Reads a line. Returns '' on Ctrl-C or Ctrl-D, and null without a terminal. */
export async function promptLine(question: string): Promise<string | null> {
  if (!process.stdin.isTTY || !process.stderr.isTTY) return null;
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const answer = await new Promise<string>((resolve) => {
    terminal.once('close', () => resolve(''));
    terminal.question(question, resolve);
  });
  terminal.close();
  return answer.trim();
}

/** The first signal requests a graceful stop. Repeating it terminates the process. */
export function interruptSignal(): AbortSignal {
  const controller = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => controller.abort());
  return controller.signal;
}
