import { expect, test } from 'vitest';
import { defaultSeeds, drawEvents, formatEvent, kinds, type MonthEvent, parseEvent } from './draw';

const months = Array.from({ length: 200 }, (_, seed) => drawEvents(String(seed)));
const upgrades = (events: MonthEvent[]) => events.filter(({ kind }) => kind === 'kubernetes-upgrade').length;

test('a seed always draws the same events, and other seeds draw others', () => {
  expect(drawEvents('7')).toEqual(months[7]);
  expect(new Set(months.map((events) => events.map(formatEvent).join())).size).toBe(months.length);
});

test('every seed draws twelve events that can be replayed from their text, with at most one upgrade', () => {
  for (const events of months) {
    expect(events).toHaveLength(12);
    expect(events.map(formatEvent).map(parseEvent)).toEqual(events);
    expect(upgrades(events)).toBeLessThanOrEqual(1);
  }
});

test('the default seeds contain every kind and some overlaps, and only the last one upgrades', () => {
  const drawn = defaultSeeds.map(drawEvents);
  expect(new Set(drawn.flat().map(({ kind }) => kind))).toEqual(new Set(kinds));
  expect(drawn.map(upgrades)).toEqual([0, 0, 1]);
  expect(drawn.flat().map(({ kind, overlap }) => `${kind}+${overlap?.kind}`)).toEqual(
    expect.arrayContaining(['full-disk+power-cut', 'backup+host-failure', 'maintenance+backup']),
  );
});

test.each([
  ['flood', "found 'flood', expected host-failure, partition"],
  ['restart', 'expected node1, node2, node3'],
  ['restart:node9', "found 'node9'"],
  ['backup:node1', 'expected nothing'],
  ['partition:node1+host-failure:node2', 'expected backup, slipway-killed'],
  ['full-disk+backup+power-cut', "found 'backup+power-cut'"],
])('rejects the event %s', (text, message) => {
  expect(() => parseEvent(text)).toThrow(message);
});
