import { scriptFile } from '@/lib/text/script-file';
import type { Step } from '../../runbook';
import { recheckWithRetry, waitFor } from '../../step';
import { clusterStep } from '../cluster-step';
import { type RainbondTarget, verificationAddressOf } from '../target';

/** Bash that sends an HTTP request without curl, which a host may lack. */
export const httpRequestScript = `http_ask() { # ADDRESS PORT HOST PATH: prints the answer
  timeout 8 bash -c 'exec 3<> "/dev/tcp/$1/$2" || exit 1; printf "GET %s HTTP/1.1\\r\\nHost: %s\\r\\nConnection: close\\r\\n\\r\\n" "$4" "$3" >&3; cat <&3' http "$1" "$2" "$3" "$4" 2>/dev/null | tr -d '\\000'
}`;

/**
 * Verifies ports 80, 443 and 6060 at the endpoint, and the Rainbond console on 7070. On 80 and 443, any response for an
 * unknown host name counts, including a TLS alert.
 */
export function rainbondEntryPorts(target: RainbondTarget, needs: string[]): Step {
  const { rainbond } = target;
  const entry = verificationAddressOf(target);
  const asked = `${httpRequestScript}
${scriptFile('lib/runbook/rainbond/verify/entry-ports.sh', { entry, with_console: rainbond.console ? 'yes' : 'no' })}`;
  return clusterStep(target, {
    action: 'rainbond-entry-ports',
    phase: 'proof',
    reaches: ['platform-ready'],
    needs,
    observe: `${asked}
ports_answer >/dev/null 2>&1 || exit 1`,
    act: `${asked}
${waitFor}
wait_for 180 'the entry ports' ports_answer`,
    verify: `${asked}
${recheckWithRetry('ports_answer')}`,
    deadlineSeconds: { act: 240 },
    estimateSeconds: 2,
  });
}
