/** A complete line of output. `end`: bytes of the output up to and including its newline. */
export type OutputLine = { text: string; end: number };

/** Longer lines are truncated, to bound the memory used while waiting for a newline. */
export const maxOutputLineLength = 64 * 1024;

// CSI sequences, OSC strings, two-character escapes; then control characters that aren't tabs.
const ansi =
  // biome-ignore lint/suspicious/noControlCharactersInRegex: matches the control characters to strip
  /\u001b(?:\[[0-?]*[ -/]*[@-~]|\][^\u0007\u001b]*(?:\u0007|\u001b\\)|[@-Z\\-_])|[\u0000-\u0008\u000b-\u001f\u007f]/g;

/** Returns a line as a terminal would display it after carriage returns, without colour codes. */
function visibleText(raw: string): string {
  let text = raw.endsWith('\r') ? raw.slice(0, -1) : raw;
  const carriage = text.lastIndexOf('\r');
  if (carriage >= 0) text = text.slice(carriage + 1);
  // biome-ignore lint/suspicious/noControlCharactersInRegex: a fast check before the expensive pattern
  return /[\u0000-\u0008\u000b-\u001f\u007f]/.test(text) ? text.replace(ansi, '') : text;
}

/**
 * Splits a byte stream into lines, each with its end offset so that reading can resume exactly after it. Invalid UTF-8
 * becomes U+FFFD.
 */
export class LineSplitter {
  #pending: Buffer[] = [];
  #pendingBytes = 0;
  #dropped = 0;
  #offset: number;

  constructor(fromByte: number) {
    this.#offset = fromByte;
  }

  /** Bytes consumed, including any partial line. Reading resumes here after a lost connection. */
  get offset(): number {
    return this.#offset;
  }

  push(chunk: Buffer): OutputLine[] {
    const lines: OutputLine[] = [];
    let from = 0;
    for (let newline = chunk.indexOf(10, from); newline >= 0; newline = chunk.indexOf(10, from)) {
      this.#keep(chunk.subarray(from, newline));
      lines.push({ text: this.#take(), end: this.#offset + newline + 1 });
      from = newline + 1;
    }
    this.#keep(chunk.subarray(from));
    this.#offset += chunk.length;
    return lines;
  }

  /** The last line, when the output ended without a newline; null when there is none. */
  end(): OutputLine | null {
    if (this.#pendingBytes === 0 && this.#dropped === 0) return null;
    return { text: this.#take(), end: this.#offset };
  }

  #keep(part: Buffer) {
    if (part.length === 0) return;
    const kept = part.subarray(0, maxOutputLineLength - this.#pendingBytes);
    this.#dropped += part.length - kept.length;
    // Copy, so that a small slice doesn't keep the whole chunk in memory.
    if (kept.length > 0) this.#pending.push(Buffer.from(kept));
    this.#pendingBytes += kept.length;
  }

  #take(): string {
    const raw = (this.#pending.length === 1 ? this.#pending[0] : Buffer.concat(this.#pending))?.toString('utf8') ?? '';
    const text = visibleText(raw);
    const dropped = this.#dropped;
    this.#pending = [];
    this.#pendingBytes = 0;
    this.#dropped = 0;
    if (dropped === 0) return text;
    // Truncate at a space, because redaction wouldn't recognize a partial secret.
    return `${text.slice(0, text.lastIndexOf(' ') + 1)}… (this line was ${raw.length + dropped} bytes long; the rest isn't kept)`;
  }
}
