import { expect, test } from 'vitest';
import { defaultSeeds, drawEvents } from './draw';
import { failureReport, type Schedule, schedulesOf } from './schedule';

test('runs the default seeds, and skips events only in the first', () => {
  expect(schedulesOf({}).map(({ events }) => events)).toEqual(defaultSeeds.map(drawEvents));
  expect(schedulesOf({ SLIPWAY_E2E_FROM: '5' }).map(({ from }) => from)).toEqual([5, 1, 1]);
});

test.each([{ SLIPWAY_E2E_SEED: 'march' }, { SLIPWAY_E2E_EVENTS: 'backup, full-disk+restart:node2' }])(
  'the report of %j marks the failed event, and its command continues there',
  (env) => {
    const schedule = schedulesOf(env)[0] as Schedule;
    const lines = failureReport(schedule, 2, 'http://127.0.0.1/plans/1').split('\n');
    expect(lines.filter((line) => line.startsWith('>'))).toEqual([expect.stringMatching(/^> 2\. \w/)]);
    const printed = (lines.at(-1) ?? '').split(' ').map((word) => word.split('='));
    expect(schedulesOf(Object.fromEntries(printed))).toEqual([{ ...schedule, from: 2 }]);
  },
);

test.each([
  [{ SLIPWAY_E2E_SEED: '1', SLIPWAY_E2E_EVENTS: 'backup' }, 'not both'],
  [{ SLIPWAY_E2E_FROM: '13' }, 'from 1 to 12'],
  [{ SLIPWAY_E2E_FROM: '0' }, 'from 1 to 12'],
  [{ SLIPWAY_E2E_FROM: 'last' }, "is 'last'"],
])('rejects %j', (env, message) => {
  expect(() => schedulesOf(env)).toThrow(message);
});
