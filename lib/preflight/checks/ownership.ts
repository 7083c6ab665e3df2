import { internalAddressOf, type PlanHost } from '@/lib/plan/schema';
import type { CheckContext } from '../check';
import { valuesAfterPrefix } from './lines';

/** Whether the output has an owner line from ownership.sh. Truncated output may not. */
export const hasOwnerLine = (stdout: string): boolean => /^owner ?/m.test(stdout);

/** The plan being checked, its ID, and the hosts on which this Slipway instance has run its install. */
export type OwnershipContext = Pick<CheckContext, 'planId' | 'installedOn'> & {
  plan: Pick<CheckContext['plan'], 'name'>;
};

/**
 * The owner of an install marker:
 * - `plan`: this plan.
 * - `namesake`: a plan with the same name but another ID, in any Slipway instance.
 * - `unclear`: the name matches, an older Slipway wrote no ID, and this instance never installed this plan on the host.
 *   Treated as another installation until checked manually.
 * - `other`: another plan, or no owner.
 *
 * A plan from a file has no ID and is matched by name: the caller chose the file, and nothing is installed from it.
 */
export type Owner = 'plan' | 'namesake' | 'unclear' | 'other';

function ownerOf(name: string, id: string, asking: OwnershipContext, address: string): Owner {
  const { plan, planId = '', installedOn = [] } = asking;
  if (id !== '' && planId !== '') return id === planId ? 'plan' : name === plan.name ? 'namesake' : 'other';
  if (plan.name === '' || name !== plan.name) return 'other';
  return planId === '' || installedOn.includes(address) ? 'plan' : 'unclear';
}

/**
 * Determines the owner of a host's Kubernetes from ownership.sh output. Returns `plan` only if a run left state that
 * the next run may overwrite.
 */
export function owned(
  asking: OwnershipContext,
  host: Pick<PlanHost, 'address' | 'internalAddress'>,
  stdout: string,
): Owner {
  if (valuesAfterPrefix(stdout, 'ours').length === 0) return 'other';
  const [[name = ''], [id = '']] = [valuesAfterPrefix(stdout, 'owner'), valuesAfterPrefix(stdout, 'owner-id')];
  return ownerOf(name, id, asking, internalAddressOf(host));
}

/** Whether an install of this plan has started on the host. Many steps run before the host gets an owner marker. */
export const hasInstallStarted = (
  { installedOn = [] }: OwnershipContext,
  host: Pick<PlanHost, 'address' | 'internalAddress'>,
) => installedOn.includes(internalAddressOf(host));

/** Whether Slipway's services on a host without an owner marker count as this plan's. A plan file has no run history. */
export const ownsEarlyServices = (
  asking: OwnershipContext,
  host: Pick<PlanHost, 'address' | 'internalAddress'>,
  stdout: string,
) => hasInstallStarted(asking, host) || (!asking.planId && /^owner ?$/m.test(stdout));

/** Whether this plan configured Keepalived on a host that hasn't joined yet, or on a node of an existing cluster. */
export const configuredKeepalived = (
  asking: OwnershipContext,
  host: Pick<PlanHost, 'address' | 'internalAddress'>,
  stdout: string,
) =>
  ownsEarlyServices(asking, host, stdout) &&
  valuesAfterPrefix(stdout, 'configured').includes('keepalived') &&
  valuesAfterPrefix(stdout, 'owner-id').every((id) => id === asking.planId);

/** Whether the plan's VIP and Keepalived are expected on this host. Needs the output of both ownership.sh functions. */
export function mayHoldVip(
  asking: OwnershipContext,
  host: Pick<PlanHost, 'address' | 'internalAddress'>,
  stdout: string,
): boolean {
  if (owned(asking, host, stdout) === 'plan' || configuredKeepalived(asking, host, stdout)) return true;
  const [[name = ''], [id = '']] = [valuesAfterPrefix(stdout, 'vip-owner'), valuesAfterPrefix(stdout, 'vip-owner-id')];
  return ownerOf(name, id, asking, internalAddressOf(host)) === 'plan';
}
