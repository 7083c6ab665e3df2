import type { RainbondComponent, RainbondState } from '@/lib/kubernetes/rainbond/state';
import type { CapabilityId } from '@/lib/plan/availability/requirement';
import { current, type Reading } from '../reading';
import type { ServiceReading } from '../readings';
import type { CapabilityStatus } from '../view';
import { capabilityStatus, unknownStatus } from './capability-status';

export const componentOf = (state: RainbondState, name: string): RainbondComponent | undefined =>
  state.components.find((component) => component.name === name);

export function ofComponent(
  id: CapabilityId,
  reading: Reading<RainbondState>,
  component: RainbondComponent | undefined,
  name: string,
): CapabilityStatus {
  if (!component) return capabilityStatus(id, [reading], 'down', 'componentMissing', { name });
  const values = { name, ready: component.ready, of: component.wanted };
  const state = component.ready === 0 ? 'down' : component.ready < component.wanted ? 'degraded' : 'up';
  return capabilityStatus(id, [reading], state, id === 'builds' ? 'componentNamed' : 'component', values);
}

export function statusFromService(id: CapabilityId, reading: Reading<ServiceReading>): CapabilityStatus {
  const seen = current(reading);
  if (!seen) return unknownStatus(id, [reading]);
  const { address, ms, found } = seen;
  if (seen.state === 'down') return capabilityStatus(id, [reading], 'down', 'serviceDown', { address, found });
  if (seen.state === 'limited')
    return capabilityStatus(id, [reading], 'degraded', 'serviceLimited', { address, found });
  if (ms === null) return capabilityStatus(id, [reading], 'up', 'serviceUp', { address });
  return capabilityStatus(id, [reading], 'up', 'service', {
    address,
    ms: ms < 10 ? Math.round(ms * 10) / 10 : Math.round(ms),
  });
}
