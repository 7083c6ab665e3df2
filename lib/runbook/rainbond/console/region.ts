import { scriptFile } from '@/lib/text/script-file';
import type { Step } from '../../runbook';
import { recheckWithRetry, stepId, waitFor } from '../../step';
import { clusterStep } from '../cluster-step';
import { namespace } from '../names';
import { type RainbondTarget, verificationAddressOf } from '../target';

/** ID of the output used for "import cluster" in the Rainbond console. */
const regionConfigOutput = 'region-config';

const texts = ['apiAddress', 'websocketAddress', 'defaultDomainSuffix', 'defaultTCPHost'] as const;
const certificates = ['client.pem', 'client.key.pem', 'ca.pem'] as const;

/** Bash functions that read the region-config ConfigMap. */
export const regionFunctions = scriptFile('lib/runbook/rainbond/console/region-config.sh', {
  region_texts: texts.join(' '),
  region_certificates: certificates.join(' '),
});

/**
 * Reads the configuration with which a Rainbond console imports this cluster. It exists before components run, so it
 * doesn't indicate readiness.
 */
export function rainbondRegionConfig(target: RainbondTarget, needs: string[]): Step {
  const { domainSuffix } = target;
  const suffixRight =
    domainSuffix === '' ? '' : `\n[ "$(region_text defaultDomainSuffix)" = ${domainSuffix} ] || exit 1`;
  return clusterStep(target, {
    action: 'rainbond-region-config',
    phase: 'proof',
    needs,
    observe: `${regionFunctions}
region_complete >/dev/null 2>&1 || exit 1${suffixRight}`,
    act: `${regionFunctions}
${waitFor}
wait_for 300 'region-config' region_complete${
      domainSuffix === ''
        ? ''
        : `
load_region_config
if [ "$(region_text defaultDomainSuffix)" != ${domainSuffix} ]; then
  # The operator writes this only once, so a console would import an outdated domain.
  echo 'region-config was created before the domain was set: changing defaultDomainSuffix to ${domainSuffix}'
  echo 'A Rainbond console that already manages this cluster keeps the old domain: change it on the cluster page of that console'
  kubectl -n ${namespace} patch configmap region-config --type merge -p '{"data":{"defaultDomainSuffix":"${domainSuffix}"}}'
fi`
    }`,
    verify: `${regionFunctions}
region_complete || exit 1
echo "Region API: $(region_text apiAddress); application domain: $(region_text defaultDomainSuffix)"${suffixRight}`,
    outputs: [
      {
        id: regionConfigOutput,
        secret: true,
        read: `${regionFunctions}
load_region_config >&2 || exit 1
for name in ${texts.join(' ')}; do printf '%s: %s\\n' "$name" "$(region_text "$name")"; done
for name in ${certificates.join(' ')}; do printf '%s: |\\n' "$name"; region_file "$name" | sed 's/^/  /'; done`,
      },
    ],
    deadlineSeconds: { act: 330 },
    estimateSeconds: 2,
  });
}

/**
 * Verifies that the region API accepts region-config's client certificate and presents the expected certificate. Chain
 * validation is unusable: the operator's CA and certificates share a subject and serial, so OpenSSL 3 treats them as
 * self-signed.
 */
export function rainbondRegionApi(target: RainbondTarget): Step {
  const asked = `${regionFunctions}
${scriptFile('lib/runbook/rainbond/console/region-api.sh', { region_address: `${verificationAddressOf(target)}:8443` })}`;
  return clusterStep(target, {
    action: 'rainbond-region-api',
    phase: 'proof',
    needs: [stepId('rainbond-region-config', { name: target.runner.host })],
    observe: `${asked}
region_api >/dev/null 2>&1 || exit 1`,
    act: `${asked}
${waitFor}
said=$(region_api) || case $said in
  *'presents a different certificate'*)
    # The operator regenerates all certificates when the entry address changes, and rbd-api reads them at startup.
    echo 'Restarting rbd-api to load its new certificate'
    kubectl -n ${namespace} rollout restart deployment rbd-api
    ;;
esac
wait_for 180 'the region API' region_api`,
    verify: `${asked}
${recheckWithRetry('region_api')}`,
    deadlineSeconds: { act: 210 },
    estimateSeconds: 2,
  });
}
