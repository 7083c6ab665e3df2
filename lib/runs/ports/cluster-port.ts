import type { RunView } from '../view';

export type ClusterState = NonNullable<RunView['cluster']>;

/** Receives updates from a cluster watch. The callbacks never throw. */
export type ClusterSink = {
  state: (state: ClusterState) => void;
  line: (text: string) => void;
  /** Whether a previous driver has already logged this event. */
  wasSaid: (line: string) => boolean;
};
