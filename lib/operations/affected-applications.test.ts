import { createTranslator } from 'next-intl';
import { expect, test } from 'vitest';
import { componentsOf } from '@/lib/cluster/applications/components-of';
import { inRainbond, localVolume, readingsOf, type Sample } from '@/lib/cluster/applications/testing';
import { languages } from '@/lib/i18n/languages';
import { readMessages } from '@/lib/i18n/messages';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import { type Disruption, withAffectedApplications } from './affected-applications';
import { predictUrl } from './drill/urls';
import type { ReviewMessage } from './prepared';

const usual = samplePlan(withRainbond);
const routes = [{ namespace: 'shop', selector: { name: 'web' }, urls: ['http://shop.example/'] }];
const two = ['node-1', 'node-2'];
const local = { volume: localVolume('node-1') };

function linesOf(
  samples: Sample[],
  disruption: Disruption,
  { plan = usual, lost = [] as string[] } = {},
): ReviewMessage[] {
  const components = componentsOf(plan, { ...readingsOf(plan, samples, { lost }), routes });
  return withAffectedApplications([], components, disruption, ['node-1']).flatMap(({ lines }) => lines);
}
const effectsOf = (...asked: Parameters<typeof linesOf>) =>
  linesOf(...asked)
    .map(({ text }) => text.split('.').at(-1))
    .join();

const disruptions = ['cut-off', 'drain', 'removal', 'gateway-restart'] as const;
const cases: [name: string, effects: string, sample: Sample][] = [
  ['one replica', 'moves restarts restarts requests', {}],
  ['two replicas', 'none none none requests', { on: two }],
  ['a worker on another host', 'none none none none', { name: 'worker', on: ['node-2'] }],
  ['a StatefulSet', 'waits restarts restarts requests', { kind: 'StatefulSet' }],
  ['a local volume', 'waits waits loses-data requests', local],
  ['replicas with local volumes', 'none none loses-data requests', { ...local, kind: 'StatefulSet', on: two }],
  ['a stopped component with a local volume', 'none none loses-data none', { ...local, on: [] }],
  [
    'a host folder',
    'moves restarts loses-data requests',
    { spec: { volumes: [{ name: 'data', hostPath: { path: '/srv/a' } }] } },
  ],
  ['a node selector', 'waits waits stays-down requests', { spec: { nodeSelector: { rank: '1' } } }],
  ['a bare pod', 'stays-down stays-down stays-down requests', { kind: 'Pod' }],
];

test.each(cases)(
  'predicts how a drill, drain, host removal and gateway restart affect %s: %s',
  (_name, effects, sample) => {
    expect(disruptions.map((each) => effectsOf([sample], each)).join(' ')).toBe(effects);
  },
);

test('a reboot of the only gateway stops an application on another host', () => {
  const plan = structuredClone(usual);
  for (const host of plan.hosts.slice(1)) host.roles = host.roles.filter((role) => role !== 'gateway');
  expect(effectsOf([{ on: ['node-2'] }], 'reboot', { plan })).toBe('waits');
  expect(effectsOf([{ on: ['node-2'] }], 'reboot')).toBe('none');
});

test('the review of a lost host’s removal lists the data on that host', () => {
  expect(effectsOf([local, { name: 'db', kind: 'StatefulSet' }], 'removal', { lost: ['node-1'] })).toBe(
    'loses-data,down-now',
  );
});

const linked = [
  inRainbond('db', [], local),
  inRainbond('api', ['db'], { on: ['node-2'] }),
  inRainbond('web', ['api'], { on: ['node-3'] }, 'portal'),
];

test.each(['cut-off', 'drain', 'reboot'] as const)('a %s lists each dependent application once', (disruption) => {
  const named = (name: string) => ({ values: { name } });
  expect(linesOf(linked, disruption)).toMatchObject([
    {
      text: 'review.applications.effects.waits',
      below: [
        { ...named('shop / mall'), below: [named('db'), { ...named('api'), below: [named('db')] }] },
        { ...named('shop / portal / web'), below: [named('mall / db')] },
      ],
    },
  ]);
});

test('a dependent application stays down without losing data, in a removal and in a drill', () => {
  expect(effectsOf(linked, 'removal')).toBe('loses-data,stays-down');
  const components = componentsOf(usual, { ...readingsOf(usual, linked), routes });
  expect(predictUrl(components, 'http://shop.example/', ['node-1']).predicted).toBe('stays-down');
});

const many = Array.from({ length: 35 }, (_, index) => ({ name: `web${index}` }));

test('a long list of affected applications ends with the number of omitted components', () => {
  const { values, below = [] }: Partial<ReviewMessage> = linesOf(many, 'drain')[0] ?? {};
  expect([values, below.length, below.at(-1)?.values]).toEqual([{ count: 35 }, 31, { count: 5 }]);
});

test('the review shows a warning if applications cannot be read', () => {
  const steps = { title: { text: 'happens' }, lines: [], inOrder: true as const };
  expect(withAffectedApplications([steps], null, 'drain')).toMatchObject([
    { unknown: { title: expect.any(String) }, lines: [] },
    steps,
  ]);
});

test.each(languages)('every line about affected applications is translated (%s)', async (locale) => {
  const errors: Error[] = [];
  const t = createTranslator({ locale, messages: await readMessages(locale), onError: (error) => errors.push(error) });
  const render = ({ text, values, below = [] }: ReviewMessage): string =>
    t.markup(text, { ...values, hosts: String(values?.hosts), strong: String }) + below.map(render);
  const lists = [...cases.map(([, , sample]) => [sample]), many, linked, [{ crashing: true }]];
  const lines = lists.flatMap((samples) => disruptions.flatMap((each) => linesOf(samples, each)));
  expect(lines.map(render).join()).toContain('shop / web');
  expect(errors).toEqual([]);
});
