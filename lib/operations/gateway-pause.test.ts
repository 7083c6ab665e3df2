import { expect, it } from 'vitest';
import { withoutHost } from '@/lib/plan/hosts/without-host';
import { withRelease } from '@/lib/plan/releases/with-release';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import { describeGatewayDowntime } from './gateway-pause';

const withGateways = (release: string) =>
  withRelease(
    samplePlan((plan) => {
      withRainbond(plan);
      for (const host of plan.hosts) host.roles = [...new Set([...host.roles, 'gateway' as const])];
    }),
    release,
  );

it.each([
  ['6.9.3', 'review.gatewaysTogether'],
  ['6.9.8', 'review.gatewaysInTurn'],
])('with Rainbond %s, changing the gateway hosts shows %s', (release, text) => {
  const three = withGateways(release);
  const two = withoutHost(three, three.hosts[0]?.name ?? '');
  expect(describeGatewayDowntime(three, two)).toEqual([{ text }]);
  expect(describeGatewayDowntime(two, three)).toEqual([{ text }]);
});

it('shows no gateway restart notice if the gateways are unchanged or Rainbond is newly installed', () => {
  const plan = withGateways('6.9.3');
  expect(describeGatewayDowntime(plan, plan)).toEqual([]);
  expect(describeGatewayDowntime(samplePlan(), plan)).toEqual([]);
});
