import { expect, test } from 'vitest';
import { buildPlan, outside } from '../testing/build-plan';
import { type FailureMode, failureOf } from './failure';
import { modelOf } from './model';
import { timeline } from './timeline';

const plan = buildPlan(['all', 'all nfs', 'all'], { ...outside, storage: { kind: 'nfs-server' } });

function told(holders: string[], mode?: FailureMode, of = plan): string[] {
  const model = modelOf(of);
  return timeline(model, failureOf(model, holders, mode)).map(
    ({ key, at, hosts, capabilities }) =>
      `${at ? (at.from === at.to ? at.from : `${at.from}-${at.to}`) : 'no end'} ${key} ${[...hosts, ...capabilities].join(' ')}`,
  );
}

test('lists the events after the NFS host is destroyed', () => {
  expect(told(['host:1'], 'lost')).toEqual([
    '0 hosts-fail host:1 builds storage-io storage-data rainbond-console uploads',
    '50 not-ready host:1',
    '350 evicted host:0 host:2',
    'no end stays-down builds storage-io rainbond-console uploads',
    'no end data-lost storage-data',
  ]);
});

test('VIP failover comes first when the VIP holder fails', () => {
  expect(told(['host:0'])).toEqual([
    '0 hosts-fail host:0 uploads',
    '3-4 address-moves host:1 application-entry',
    '50 not-ready host:0',
    '350 evicted host:1 host:2',
    '350-387 back builds rainbond-console',
    'no end stays-down uploads',
  ]);
});

test('the timeline has no NotReady or eviction events while the API is down', () => {
  expect(told(['host:1', 'host:2'])).toContain('no end never-not-ready host:1 host:2');
  expect(told(['host:1', 'host:2']).join()).not.toContain('evicted');
});

test('interrupted capabilities recover after their pods are rescheduled', () => {
  const one = buildPlan(['all', 'all', 'all'], { ...outside, rainbond: { kind: '6.x', consoleReplicas: 1 } });
  expect(told(['host:2'], 'powered-off', one)).toContain('350-387 back builds rainbond-console');
});

test('an external service failure has no node or pod events', () => {
  expect(told(['service:registry'])).toEqual(['0 services-fail builds registry', 'no end stays-down builds registry']);
});

test('the timeline is empty when there is no failure', () => {
  expect(told([])).toEqual([]);
});
