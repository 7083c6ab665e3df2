import { namespace } from '../names';
import type { RainbondTarget } from '../target';

/**
 * Defines the bash functions `proof_key`, `proved_for` and `keep_proof`. They record in a ConfigMap the nodes,
 * installation and endpoint that passed a test, so that the next run can skip it.
 * @param more shell words for other inputs of the test
 */
export const proved = ({ entryAddress }: Pick<RainbondTarget, 'entryAddress'>, configMap: string, ...more: string[]) =>
  `proof_key() { { kubectl get nodes -o 'jsonpath={range .items[*]}{.metadata.name} {.metadata.uid}{"\\n"}{end}' | sort; kubectl -n ${namespace} get secret slipway-rainbond -o 'jsonpath={.data.input}'; echo ${[entryAddress, ...more].join(' ')}; } | sha256sum | cut -c1-64; }
proved_for() { kubectl -n ${namespace} get configmap ${configMap} -o 'jsonpath={.data.key}' --ignore-not-found; }
keep_proof() { kubectl -n ${namespace} create configmap ${configMap} --from-literal=key="$(proof_key)" --dry-run=client -o yaml | kubectl apply -f - >/dev/null; }`;
