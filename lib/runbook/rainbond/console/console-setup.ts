import { setsUpConsole } from '@/lib/plan/rainbond/console-setup';
import { scriptFile } from '@/lib/text/script-file';
import type { SecretSpec, Step, StepFile } from '../../runbook';
import { file, recheckWithRetry, stepId, waitFor } from '../../step';
import { clusterStep } from '../cluster-step';
import { type RainbondTarget, verificationAddressOf } from '../target';

export const administratorName = 'admin';
export const administratorSecret = {
  id: 'rainbond-administrator',
  scope: 'plan',
  kind: 'password-16',
} satisfies SecretSpec;
/**
 * ID of the output with the created administrator's name, or `noAdministrator` if the Rainbond console already had
 * accounts.
 */
export const administratorOutput = 'rainbond-administrator-name';
export const noAdministrator = '-';

export const consoleUrlOf = (target: RainbondTarget) => consoleUrlAt(verificationAddressOf(target));
export const consoleUrlAt = (address: string) => `http://${address}:7070`;

export const passwordFile = (action: string): StepFile =>
  file(`/run/slipway/${action}/password`, '0600', `@{secret:${administratorSecret.id}}`);

/**
 * Updates this cluster's row in the Rainbond console's database with the plan's address and domain, and the certificate
 * that `rainbond-region-api` tested.
 */
function registerRegion(target: RainbondTarget, needs: string[]): Step {
  const functions = scriptFile('lib/runbook/rainbond/console/register-region.sh', {
    entry: target.entryAddress,
    suffix: target.domainSuffix,
  });
  return clusterStep(target, {
    action: 'rainbond-register-region',
    phase: 'proof',
    needs: [stepId('rainbond-region-api', { name: target.runner.host }), ...needs],
    observe: `${functions}
[ -n "$(kubectl -n rbd-system get configmap slipway-rainbond-region --ignore-not-found -o name)" ] || exit 1
region_registered >/dev/null 2>&1 || exit 1`,
    act: `${functions}
${waitFor}
before=$(region_registered) || { echo "$before"; wait_for 120 "the Rainbond console database" register_region; }
record_region || {
  [ $? != 3 ] || echo "The Rainbond console database has other clusters, but not this one. Add it in the Rainbond console with the region-config from Slipway's cluster page, then retry" >&2
  exit 1
}`,
    verify: `${functions}
${recheckWithRetry('region_registered')}`,
    deadlineSeconds: { act: 240 },
    estimateSeconds: 3,
  });
}

/** Creates the first account and disables registration, once. Skipped if the Rainbond console has other accounts. */
function createAdministrator(target: RainbondTarget, needs: string[]): Step {
  const action = 'rainbond-administrator';
  const password = passwordFile(action);
  const functions = scriptFile('lib/runbook/rainbond/console/administrator.sh', {
    console_url: consoleUrlOf(target),
    administrator: administratorName,
  });
  return clusterStep(target, {
    action,
    phase: 'proof',
    needs,
    files: [password],
    observe: `${functions}
accounts_settled >/dev/null 2>&1 || exit 1`,
    act: `${functions}
${waitFor}
wait_for 180 "the Rainbond console administrator account" set_up_accounts ${password.path}`,
    verify: `${functions}
accounts_settled || exit 1
report_accounts`,
    outputs: [
      {
        id: administratorOutput,
        secret: false,
        read: `state=$(kubectl -n rbd-system get configmap slipway-rainbond-accounts -o 'jsonpath={.data.state}') || exit 1
if [ "$state" = created ]; then echo ${administratorName}; else echo ${noAdministrator}; fi`,
      },
    ],
    deadlineSeconds: { act: 480, verify: 240 },
    estimateSeconds: 3,
  });
}

/**
 * Registers the region first, because account registration fails without it. The test application depends on the last
 * step.
 */
export function consoleSetupSteps(target: RainbondTarget, needs: string[]): Step[] {
  if (!setsUpConsole(target.plan)) return [];
  const region = registerRegion(target, needs);
  return [region, createAdministrator(target, [region.id])];
}
