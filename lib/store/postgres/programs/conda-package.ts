import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { zstdDecompressSync } from 'node:zlib';
import { storedMember } from './stored-member';

/** What only compilers and readers need, and what terminals need: most files. */
const unused = [
  ...['*.a', 'include', 'lib/cmake', 'lib/icu', 'lib/pgxs', 'lib/pkgconfig', 'sbin'],
  ...['doc', 'gtk-doc', 'info', 'locale', 'man', 'tabset', 'terminfo'],
].map((pattern) => `--exclude=${pattern}`);

/** Unpacks what runs of a `.conda` package: a ZIP of stored members, the files in `pkg-NAME.tar.zst`. */
export async function unpackConda(archive: Buffer, into: string): Promise<void> {
  const files = zstdDecompressSync(storedMember(archive, 'pkg-', '.tar.zst'));
  const tar = spawn('tar', ['-x', '--no-same-owner', ...unused, '-C', into], { stdio: ['pipe', 'ignore', 'pipe'] });
  const ended = once(tar, 'close');
  // When tar ends early, what it said tells more than the pipe that broke.
  tar.stdin.on('error', () => {});
  tar.stdin.end(files);
  const complaint = await text(tar.stderr);
  const [code] = await ended;
  if (code !== 0) throw new Error(`tar exited with code ${code}: ${complaint.trim()}`);
}
