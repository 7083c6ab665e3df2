import type { ActionResult } from '@/lib/auth/action';
import type { ClusterInspection } from '@/lib/cluster/inspect-cluster';
import type { ClusterReading } from '@/lib/plan/kubernetes/cluster-node';
import type { PlanHost } from '@/lib/plan/schema';
import type { CredentialInput, CredentialView } from '@/lib/store/credentials';

/** Input for a plan of an existing cluster. */
export type ClusterStart = {
  source: { kind: 'text'; text: string; context: string } | { kind: 'stored'; credential: string };
  /** The node to tunnel API requests through; null for a direct connection. */
  through: (PlanHost['ssh'] & { address: string }) | null;
};

/** The cluster, or the reason why it can't be read. `through` names the node used for the SSH tunnel, or is ''. */
export type ClusterReadResult =
  | { state: 'read'; cluster: ClusterReading; through: string; server: string; context: string }
  | Exclude<ClusterInspection, { state: 'read' }>;

export type ClusterActions = {
  look: (input: ClusterStart) => Promise<ActionResult<ClusterReadResult>>;
  create: (
    input: ClusterStart & { name: string },
  ) => Promise<ActionResult<{ planId: string } | Exclude<ClusterReadResult, { state: 'read' }>>>;
  acceptHostKeys: (input: {
    keys: { way: string; address: string; port: number; keyType: string; fingerprint: string; key: string }[];
  }) => Promise<ActionResult<null>>;
  createCredential: (input: CredentialInput) => Promise<ActionResult<CredentialView>>;
};
