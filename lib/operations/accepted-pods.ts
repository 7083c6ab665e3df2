import type { AcceptedPods } from './drain';
import { isNeverEvictable, type PreRemovalState } from './remove-host/inspect';

/** For each host, the pods that the review lists as drain risks. */
export const acceptedPods = (byHost: Record<string, PreRemovalState>): Record<string, AcceptedPods> =>
  Object.fromEntries(
    Object.entries(byHost).map(([host, { alone, held }]) => [
      host,
      { alone, forced: held.filter(isNeverEvictable).map(({ pod }) => pod) },
    ]),
  );
