import { registryHostOf } from '@/lib/plan/images/rainbond-images';
import { balancedRegistryAddress } from '@/lib/plan/images/registry-name';
import { parseIpv4 } from '@/lib/plan/network/ipv4';
import { scriptFile } from '@/lib/text/script-file';
import { after } from '../../milestones';
import type { Step } from '../../runbook';
import { stepId, waitFor } from '../../step';
import { clusterStep } from '../cluster-step';
import type { RainbondTarget } from '../target';

/** Pods on a gateway may not reach that gateway through a cloud's load balancer. */
const insideAddress = ({ plan, entryAddress }: RainbondTarget) => balancedRegistryAddress(plan) ?? entryAddress;

/**
 * Defines the bash function `dns_ask SERVER NAME`, which prints a name's IPv4 addresses. It uses printf and od (RFC
 * 1035, 4.1), because hosts may lack dig and nslookup.
 */
export const dnsQueryScript = scriptFile('lib/runbook/rainbond/platform/dns-ask.sh');

/** Names that must resolve in the cluster: the image registry for the operator, and the application domain. */
export function namesToResolve(target: RainbondTarget): { image: string; domain: string } {
  const host = registryHostOf(target.rainbond.imageRepository).replace(/:\d+$/, '');
  // When images are uploaded to the hosts, the site's DNS may not resolve the registry name.
  const brought = target.plan.artifacts.kind === 'bundle' || target.bundledImages.length > 0;
  return { image: brought && host.includes('.') && parseIpv4(host) === null ? host : '', domain: target.domainSuffix };
}

/**
 * Adds a removable block to the CoreDNS Corefile for each name that doesn't resolve. Offline, the image registry's name
 * fails, so the operator's DNS condition never becomes True. The wildcard domain also fails unless the site's DNS has
 * it.
 */
export function rainbondDns(target: RainbondTarget): Step | null {
  const { image, domain } = namesToResolve(target);
  if (image === '' && domain === '') return null;
  const probe = `slipway-probe.${domain}`;
  const asked = [...(image ? [image] : []), ...(domain ? [probe] : [])];
  const resolve = `${dnsQueryScript}
names_resolve() {
  local server name
  server=$(cluster_dns) && [ -n "$server" ] || { echo 'the cluster has no DNS service (label k8s-app=kube-dns)'; return 1; }
  for name in ${asked.join(' ')}; do
    dns_ask "$server" "$name" >/dev/null 2>&1 || { echo "$name does not resolve in the cluster"; return 1; }
  done
}
corefile() { kubectl -n kube-system get configmap coredns -o 'jsonpath={.data.Corefile}'; }`;
  // Online, retry so that one lost query doesn't pin an address that may change later.
  const questions = target.plan.artifacts.kind === 'bundle' ? 1 : 3;
  const unknown = `unknown() { # NAME
  local question
  for ((question = 1; question <= ${questions}; question++)); do
    [ "$question" = 1 ] || sleep 2
    dns_ask "$server" "$1" >/dev/null 2>&1 && return 1
  done
  return 0
}`;
  // A block from an earlier plan also resolves, but to the wrong endpoint.
  const current = domain
    ? `outdated() { corefile 2>/dev/null | grep '^# slipway: \\*\\.' | grep -vxF '# slipway: *.${domain} -> ${insideAddress(target)}' >/dev/null; }`
    : `outdated() { corefile 2>/dev/null | grep '^# slipway: \\*\\.' >/dev/null; }`;
  return clusterStep(target, {
    action: 'rainbond-dns',
    reaches: ['dns-configured'],
    phase: 'rainbond',
    needs: [stepId('rainbond-namespace', { name: target.runner.host }), ...after('network-ready')],
    observe: `${resolve}
${current}
! outdated || exit 1
names_resolve >/dev/null 2>&1 || exit 1`,
    act: `${resolve}
${unknown}
${current}
${scriptFile('lib/runbook/rainbond/platform/dns.act.sh', { image_host: image, domain, probe_name: probe, inside_address: insideAddress(target) })}`,
    verify: `${resolve}
${waitFor}
wait_for 20 'DNS names to resolve' names_resolve
echo 'Cluster DNS resolves ${asked.join(' and ')}'`,
    deadlineSeconds: { act: 300 },
    estimateSeconds: 10,
  });
}
