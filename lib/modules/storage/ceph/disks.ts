import type { HostFacts, WholeDisk } from '@/lib/plan/facts';

/** kURL asks for so much; Ceph itself takes nothing below 5 GB. */
export const leastGib = 10;

export const diskAt = (facts: HostFacts | undefined, path: string): WholeDisk | undefined =>
  facts?.wholeDisks?.find(({ paths }) => paths.includes(path));

/** A file that stands in for a disk. Rook takes one only when it is told to. */
export const isLoop = (disk: WholeDisk | undefined): boolean => disk?.name.startsWith('loop') ?? false;

/** Why Ceph can't have it; null when it can, or has it already. */
export function diskProblem({ content, sizeBytes }: WholeDisk): 'used' | 'small' | null {
  if (content === 'used') return 'used';
  return sizeBytes < leastGib * 2 ** 30 ? 'small' : null;
}
