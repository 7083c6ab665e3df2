import { lineOf } from '@/lib/modules/of-plan';
import { scriptFile } from '@/lib/text/script-file';
import { hubPasswordVariable, hubSecret, needsHubPassword } from '../images/hub-password';
import { pullSecretName } from '../images/registry';
import type { RainbondTarget } from '../target';
import { valuesPath } from './values';

/**
 * Bash that creates RainbondCluster before Helm, with the fields that the 6.x operator adds in its first minute:
 * registry credentials, application domain and cluster ID. Otherwise some components wait for these, and the rest
 * restart for each one. An rbd-worker that becomes Ready first isn't updated, and gives applications no pull Secret.
 * Helm adopts the object by its labels. Empty if the operator's settings are overridden.
 * @param chart path of the chart archive
 * @param renderer Helm's post-renderer
 */
export function prefilledCluster(target: RainbondTarget, chart: string, renderer: string): string {
  const { rainbond, domainSuffix, entryAddress } = target;
  const told = [hubPasswordVariable.name, 'DNS_SERVER'].some((variable) => rainbond.values.includes(variable));
  const { registry } = target.plan;
  const signsIn =
    lineOf(rainbond.kind).knownRegistryLogin &&
    registry.kind === 'external' &&
    registry.credential !== '' &&
    !rainbond.values.includes('imageHub');
  if (!(needsHubPassword(target) || signsIn) || entryAddress === '' || told) return '';
  return `${scriptFile('lib/runbook/rainbond/chart/prefilled-cluster.sh', { chart_path: chart, values_path: valuesPath, renderer, hub_secret: hubSecret.name, hub_key: hubSecret.key, pull_secret: signsIn ? pullSecretName : '', domain_suffix: domainSuffix || `${entryAddress}.nip.io` })}\n`;
}
