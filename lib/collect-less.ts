import { setFlagsFromString } from 'node:v8';

/**
 * For a process that copies large files. Node.js 24 goes through its whole heap for every 64 MiB of buffers, which was two fifths of the console's
 * processor time while it served an install. With this they count towards the heap's own limit.
 */
export function collectLess(): void {
  // Another V8 may not know the flag, and would complain.
  if (process.versions.v8.startsWith('13.')) setFlagsFromString('--external-memory-accounted-in-global-limit');
}
