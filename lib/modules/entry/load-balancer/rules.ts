import { isDnsName } from '@/lib/plan/network/host-name';
import { looksNumeric } from '@/lib/plan/network/ipv4';
import { labelOf } from '@/lib/plan/network/node-networks';
import { type RuleFinding, rule } from '@/lib/plan/rule';

/** A load balancer on one of the plan's hosts fails with that host and conflicts with its ports. */
export const planEntryBalancer = rule('plan.entry.balancer', 'entry', ({ plan }) => {
  return (['api', 'application'] as const).flatMap((entry): RuleFinding[] => {
    const choice = plan.entry[entry];
    if (choice.kind !== 'load-balancer' || choice.address === '') return [];
    const host = plan.hosts.find(({ address, internalAddress }) => [address, internalAddress].includes(choice.address));
    if (!host) return [];
    const values = { entry, found: choice.address, host: labelOf(plan, host) };
    return [{ severity: 'warn', hosts: [host.name], path: `entry.${entry}.address`, values }];
  });
});

/** Rainbond's operator stores the address in a label (`availableips`) of the Secrets that rbd-api needs to start. */
const labelLength = 63;

/** Rainbond expects an IP address as its entry, so a DNS name works only within limits. */
export const planEntryName = rule('plan.entry.name', 'entry', ({ plan, installed }): RuleFinding[] => {
  const { entry, rainbond } = plan;
  if (entry.application.kind !== 'load-balancer' || rainbond.kind === 'none') return [];
  const found = entry.application.address;
  if (looksNumeric(found) || !isDnsName(found) || rainbond.values.includes('gatewayIngressIPs')) return [];
  const path = 'entry.application.address';
  // An installed cluster may have been repaired manually, and must stay operable.
  const before = installed && installed.rainbond.kind !== 'none' ? installed.entry.application : null;
  const inUse = before?.kind === 'load-balancer' && before.address === found;
  if (found.length > labelLength)
    return [{ severity: inUse ? 'warn' : 'block', path, values: { problem: 'long', found } }];
  return rainbond.domainSuffix === '' ? [{ severity: 'warn', path, values: { problem: 'domain', found } }] : [];
});

export default [planEntryBalancer, planEntryName];
