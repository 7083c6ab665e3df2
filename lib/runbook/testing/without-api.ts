import { spawnSync } from 'node:child_process';

/** The exit status of a step's script when every `kubectl get` fails, and all other kubectl commands succeed. */
export function statusWithoutApi(script = ''): number | null {
  const kubectl = 'kubectl() { case " $* " in *" get "*) return 1 ;; *" -f - "*) cat > /dev/null ;; esac; }';
  return spawnSync('bash', ['-c', `set -Eeuo pipefail\n${kubectl}\n${script}`]).status;
}
