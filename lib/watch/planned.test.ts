import { expect, it } from 'vitest';
import { healthOf } from '@/lib/cluster/health/health';
import { mysqlGroupSamplePlan, sampleClusterView } from '@/lib/cluster/health/testing';
import { successfulReading } from '@/lib/cluster/reading';
import type { ClusterView } from '@/lib/cluster/view';
import { type PlannedWork, plannedProblems } from './planned';

it.each([
  ['upgrade-rainbond', Number.POSITIVE_INFINITY],
  ['restart-hosts', 0],
])('%s suppresses the Rainbond version mismatch alert for %d seconds', (kind, seconds) => {
  const view = sampleClusterView();
  view.rainbond?.components.push({ name: 'rbd-api', image: 'rbd-api:v6.99.0-release', ready: 1, wanted: 1, pods: [] });
  const health = healthOf({ planId: 'p', plan: mysqlGroupSamplePlan, view, now: 0, operationLink: () => null });
  expect(plannedProblems(mysqlGroupSamplePlan, view, health, { kind, hosts: [], recovering: [] })).toEqual({
    'rainbond-upgraded': seconds,
  });
});

function entrySeconds(view: ClusterView, work: PlannedWork | null) {
  const health = healthOf({ planId: 'p', plan: mysqlGroupSamplePlan, view, now: 0, operationLink: () => null });
  return plannedProblems(mysqlGroupSamplePlan, view, health, work)['degraded/application-entry'];
}

it.each([
  ['migrate-console', [6060, 7070], Number.POSITIVE_INFINITY],
  ['restore-mysql', [6060, 7070, 8443], Number.POSITIVE_INFINITY],
  ['upgrade-rainbond', [8443], Number.POSITIVE_INFINITY],
  ['restore-mysql', [443, 7070], 0],
  ['restore-volume', [6060, 7070], 0],
])('%s suppresses alerts about the closed ports %j for %d seconds', (kind, closed, seconds) => {
  const ports = [80, 443, 6060, 7070, 8443].map((port) => ({ port, open: !closed.includes(port), ms: 1, found: '' }));
  const view = sampleClusterView({
    readings: { entry: successfulReading({ address: '10.0.0.101', from: '', ports }, 0) },
  });
  expect(entrySeconds(view, { kind, hosts: [], recovering: [] })).toBe(seconds);
});

it.each(['silent', 'stale', 'empty'] as const)(
  'a host restart suppresses the %s gateway alert only for that host',
  (fault) => {
    const failing = (...hosts: string[]) => {
      const gateways = mysqlGroupSamplePlan.hosts.map(({ name }) => ({
        host: name,
        state: hosts.includes(name) ? fault : ('working' as const),
      }));
      return sampleClusterView({ readings: { gateways: successfulReading(gateways, 0) } });
    };
    const restart = { kind: 'restart-hosts', hosts: ['node-2'], recovering: [] };
    expect(entrySeconds(failing('node-2'), restart)).toBe(Number.POSITIVE_INFINITY);
    expect(entrySeconds({ ...failing('node-2'), maintenance: ['node-2'] }, null)).toBe(Number.POSITIVE_INFINITY);
    expect(entrySeconds(failing('node-2', 'node-3'), restart)).toBe(0);
  },
);
