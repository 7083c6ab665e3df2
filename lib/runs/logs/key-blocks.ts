import type { OutputLine } from './line-splitter';
import { redacted } from './redact';

const begin = /-----BEGIN [A-Z ]*PRIVATE KEY-----/;
const end = /-----END [A-Z ]*PRIVATE KEY-----/;
/** A 16,384-bit RSA key has about 200 lines, so a longer block than this is not a key. */
const longestBlock = 300;

/**
 * Collapses a multi-line private key into one redacted line. The block is buffered until it ends, so the stored offset
 * never points inside it and a restarted driver rereads it from its first line.
 */
export class KeyBlocks {
  #held: OutputLine[] = [];

  push(line: OutputLine): OutputLine[] {
    if (this.#held.length > 0) {
      this.#held.push(line);
      return end.test(line.text) || this.#held.length >= longestBlock ? this.end() : [];
    }
    if (begin.test(line.text) && !end.test(line.text)) {
      this.#held.push(line);
      return [];
    }
    return [line];
  }

  /** Flushes the buffered block as one redacted line. */
  end(): OutputLine[] {
    const last = this.#held.at(-1);
    this.#held = [];
    return last ? [{ text: redacted, end: last.end }] : [];
  }
}
