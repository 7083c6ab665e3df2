import type { StepContext } from '../steps/step-context';
import { KeyBlocks } from './key-blocks';
import { LineSplitter } from './line-splitter';

/** Puts the output of a finished script into the log. */
export async function writeOutput(context: StepContext, output: string): Promise<void> {
  const sink = outputSink(context);
  sink.chunk(Buffer.from(output));
  await sink.end();
}

/**
 * Logs a script's output as it arrives. Stores no offset, because an interrupted script restarts from the beginning.
 */
export function outputSink(context: StepContext): { chunk: (chunk: Buffer) => void; end: () => Promise<void> } {
  const splitter = new LineSplitter(0);
  const blocks = new KeyBlocks();
  let written: Promise<void> = Promise.resolve();
  const write = (texts: string[]) => {
    const lines = texts.map((text) => context.line('out', text));
    if (lines.length === 0) return;
    written = written.then(() => context.drive.log.write(lines));
    // end() reports the error; this only prevents an unhandled rejection.
    written.catch(() => {});
  };
  return {
    chunk: (chunk) => write(splitter.push(chunk).flatMap((line) => blocks.push(line).map(({ text }) => text))),
    end: () => {
      const last = splitter.end();
      write([...(last ? blocks.push(last) : []), ...blocks.end()].map(({ text }) => text));
      return written;
    },
  };
}
