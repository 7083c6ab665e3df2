/** Causes of failure that usually resolve within seconds. The message `run.phases.retried` selects on this value. */
export type TransientCause = 'etcd' | 'connection' | 'api';

/** Matches references to the API server in kubectl, kubeadm and Helm errors. */
const aboutApi =
  /:6443\b|\/apis?\/|\/openapi\/|connect(ion)? to the server|Kubernetes cluster unreachable|Error from server/;
const unanswered =
  /connection refused|was refused|no route to host|i\/o timeout|handshake timeout|Client\.Timeout|deadline exceeded|\bEOF\b/i;

const causes: [TransientCause, (line: string) => boolean][] = [
  ['etcd', (line) => /etcdserver: (leader changed|no leader|request timed out|too many requests)/.test(line)],
  [
    'connection',
    (line) =>
      /connection reset by peer|http2: (client connection lost|server sent GOAWAY)|use of closed network connection/i.test(
        line,
      ) ||
      (aboutApi.test(line) && /broken pipe/.test(line)),
  ],
  [
    'api',
    (line) =>
      (aboutApi.test(line) && unanswered.test(line) && !/webhook/.test(line)) ||
      /Error from server \((Timeout|ServerTimeout|TooManyRequests|ServiceUnavailable)\)/.test(line) ||
      // A load balancer with TCP checks also uses an API server that is starting and hasn't loaded its RBAC rules.
      /is forbidden: User "kubernetes-admin" cannot/.test(line) ||
      /unable to return a response in the time allotted|currently unable to handle the request|apiserver is shutting down|not yet ready to handle request/.test(
        line,
      ),
  ],
];

/** A failure that outlasts the script's own timeout isn't transient. */
const waitedOut = /^Waited \d+ s for |phase wait-control-plane/;
/** Lines to ignore: `wait_for` progress and kubeadm's stack trace hint. */
const aside = /^Waiting for |^To see the stack trace|^\s*$/;
/** Only the last lines count, because the script recovered from earlier errors. */
const lastLines = 3;

/**
 * Classifies a transient failure. Returns null if a retry wouldn't help.
 *
 * @param output the last lines of the failed script's output
 */
export function transientCause(output: string): TransientCause | null {
  const lines = output.split('\n').filter((line) => !aside.test(line));
  if (lines.some((line) => waitedOut.test(line))) return null;
  const last = lines.slice(-lastLines);
  return causes.find(([, says]) => last.some(says))?.[0] ?? null;
}
