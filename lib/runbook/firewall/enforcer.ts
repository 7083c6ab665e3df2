import { enforcer } from '@/lib/modules/network/policy-enforcer';
import { scriptFile } from '@/lib/text/script-file';
import type { Step } from '../runbook';
import { step, waitFor } from '../step';

/** Defines the Bash functions `enforcer_state` and `restart_enforcer`. */
export const enforcerFunctions = scriptFile('lib/runbook/firewall/enforcer.sh', { queue: enforcer.queue });

/**
 * Repairs a NetworkPolicy agent that cluster health reports as failing. Its pod stays Ready even when no policy is
 * enforced.
 */
export function policyEnforcer(host: string, needs: string[]): Step {
  const functions = `${enforcerFunctions}
enforces() {
  case $(enforcer_state) in
    stopped) echo 'it has not started. Check the log of its pod in kube-system'; return 1 ;;
    empty) echo 'it has no nftables rules. Check that "modprobe nft_queue" works on this host'; return 1 ;;
  esac
}`;
  return step({
    action: 'policy-enforcer',
    host,
    phase: 'verify',
    needs,
    observe: `${functions}\nenforces >/dev/null || exit 1`,
    act: `${functions}\nenforces >/dev/null || restart_enforcer`,
    verify: `${functions}
${waitFor}
# the kubelet delays repeated restarts by up to five minutes
wait_for 330 ${enforcer.name} enforces
echo '${enforcer.name} has loaded its rules'`,
    deadlineSeconds: { verify: 360 },
    estimateSeconds: 1,
  });
}
