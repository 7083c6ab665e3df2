import { releaseName } from '@/lib/plan/rainbond-releases';
import { hostsWithRole, type Plan } from '@/lib/plan/schema';
import { isAtLeast } from '@/lib/plan/version';
import type { Said } from './prepared';

/** Its operator replaces gateways one at a time (`controllers/handler/apigateway.go`); earlier ones of 6.x stop all of them first. */
export const gatewaysInTurn = '6.9.6';

const gatewaysOf = (plan: Plan) => hostsWithRole(plan, 'gateway').map(({ name }) => name);

/** Rainbond's gateways know the names of all their hosts: each starts again when an install brings other ones. */
export function gatewayPause(before: Plan, after: Plan): Said[] {
  const { rainbond } = after;
  if (rainbond.kind === 'none' || before.rainbond.kind === 'none') return [];
  const [old, now] = [gatewaysOf(before), gatewaysOf(after)];
  if (old.join() === now.join()) return [];
  const inTurn = rainbond.kind !== '6.x' || isAtLeast(releaseName(rainbond), gatewaysInTurn);
  const stay = now.filter((name) => old.includes(name)).length;
  return [{ text: inTurn && stay > 1 ? 'review.gatewaysInTurn' : 'review.gatewaysTogether' }];
}
