import { expect, test } from 'vitest';
import en from '@/messages/en/availability.json';
import zh from '@/messages/zh/availability.json';
import { buildPlan, outside } from '../../testing/build-plan';
import { strictTranslator } from '../../testing/texts';
import { modelOf } from '../model';
import { minimalFailureSets } from '../smallest-sets';
import { formatLossSet } from './format-survival';
import { formatDomains, formatHolders, formatSecondsRange } from './names';

const t = strictTranslator('en', en);
const chinese = strictTranslator('zh', zh);

test('formats durations as seconds, minutes or a range', () => {
  expect(formatSecondsRange(t, { from: 50, to: 50 })).toBe('50 s');
  expect(formatSecondsRange(t, { from: 350, to: 350 })).toBe('5 min 50 s');
  expect(formatSecondsRange(t, { from: 360, to: 360 })).toBe('6 min');
  expect(formatSecondsRange(t, { from: 0.9, to: 1.2 })).toBe('0.9–1.2 s');
});

test('lists host and service names without duplicates', () => {
  const model = modelOf(buildPlan(['all', 'all'], outside));
  expect(formatHolders(t, model, ['host:1', 'service:nfs', 'service:etcd:0', 'service:etcd:1'])).toBe(
    'node-2, the NFS server, the external etcd',
  );
});

test('prefixes a domain with its kind unless the name includes one', () => {
  const domains = [
    { name: 'A', kind: 'rack' as const },
    { name: 'east', kind: 'room' as const },
    { name: 'Row 1', kind: 'rack' as const },
  ];
  const names = [...domains.map(({ name }) => name), '7'];
  expect(formatDomains(t, { domains }, names)).toBe('Rack A, Room east, Row 1, Rack 7');
  expect(formatDomains(chinese, { domains }, names)).toBe('机架 A、机房 east、Row 1、机架 7');
});

test('truncates a list after six names unless only one remains', () => {
  const hosts = (count: number) => {
    const model = modelOf(buildPlan(Array<string>(count).fill('all'), outside));
    return formatHolders(
      t,
      model,
      model.hosts.map(({ id }) => id),
    );
  };
  expect(hosts(7)).toBe('node-1, node-2, node-3, node-4, node-5, node-6, node-7');
  expect(hosts(100)).toBe('node-1, node-2, node-3, node-4, node-5, node-6, 94 more');
});

test('formatting failure sets', () => {
  const model = modelOf(
    buildPlan(['cp worker', 'cp worker', 'cp worker', 'cp worker gateway build', 'cp worker gateway build'], {
      ...outside,
      entry: { api: outside.entry.application, application: outside.entry.application },
      rainbond: { kind: '6.x', replicas: 5, consoleReplicas: 5 },
    }),
  );
  expect(
    minimalFailureSets(model, 'rainbond-console')
      .hosts.map((set) => formatLossSet(t, model, set))
      .sort(),
  ).toEqual([
    'any 2 of 3: node-1, node-2, node-3, with any 1 of 2: node-4, node-5',
    'node-1, node-2, node-3',
    'node-4, node-5',
  ]);
});
