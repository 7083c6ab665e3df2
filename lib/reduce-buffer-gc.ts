import { setFlagsFromString } from 'node:v8';

/** Reduces the CPU time and memory that short-lived buffers cost when copying large files. */
export function reduceBufferGc(): void {
  // Other V8 versions may report the flags as unknown.
  if (!process.versions.v8.startsWith('13.')) return;
  // Node.js 24 runs a full collection for every 64 MiB of buffers, which took 40% of Slipway's CPU time during an
  // install. This flag counts buffers towards the heap limit instead.
  setFlagsFromString('--external-memory-accounted-in-global-limit');
  // Frees new buffers after 32 MiB instead of 128 MiB, as Node.js 22 did. --max-semi-space-size doesn't affect this.
  setFlagsFromString('--scavenger-max-new-space-capacity-mb=8');
}
