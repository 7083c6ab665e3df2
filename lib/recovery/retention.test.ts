import { describe, expect, test } from 'vitest';
import { tagsOf, unneededSnapshots } from './catalog';
import {
  canRestorePlatform,
  contentOf,
  isPartial,
  type Manifest,
  manifestTag,
  type SavedPart,
  withMissingParts,
} from './manifest';
import { expiredBackups } from './retention';

const names = ['objects.json', 'mysql.sql.gz', 'grdata_n1', 'volume_a_b', 'volume_a_b.tar', 'volume_c_d'];

function backup(at: number, failing: string[] = [], more: Partial<Manifest> = {}): Manifest {
  const parts = names.map((name) => [
    name,
    { snapshot: `${at} ${name}`, bytes: 1, ...(name.includes('_') && { files: true }) },
  ]);
  const whole: Manifest = {
    ...{ format: 2, id: `${at}`, planId: 'plan', planName: '', at, volumes: [], missing: [], storageClass: '' },
    ...{ rainbond: '', api: { addresses: [], port: 1, ca: 'ca' }, parts: Object.fromEntries(parts), ...more },
  };
  return withMissingParts(
    whole,
    failing.map((name) => ({ ...contentOf(name), why: 'failed', detail: '' })),
  );
}

function add(backups: Manifest[], next: Manifest, keep: number): Manifest[] {
  const all = [next, ...backups];
  const expired = expiredBackups(all, next, keep);
  return all.filter((each) => !expired.includes(each));
}
const times = (backups: Manifest[]) => backups.map(({ at }) => at);

describe('retention', () => {
  test('retention stays bounded under random failures and preserves last copies and other clusters’ backups', () => {
    const needs = [
      canRestorePlatform,
      (each: Manifest) => !isPartial(each),
      ...names.map((name) => (each: Manifest) => name in each.parts),
    ];
    for (let seed = 1; seed <= 40; seed++) {
      let state = seed * 7919;
      const random = () => {
        state = (state * 48271) % 2147483647;
        return state / 2147483647;
      };
      const keep = 1 + (seed % 4);
      const foreign = [
        backup(-1, [], { planId: 'other' }),
        backup(-2, [], { api: { addresses: [], port: 1, ca: 'before the reset' } }),
      ];
      const history: Manifest[] = [];
      let [kept, failing] = [foreign, [] as string[]];
      for (let day = 0; day < 80; day++) {
        failing = names.filter((name) => random() < (failing.includes(name) ? 0.9 : 0.08));
        const next = backup(day, failing);
        history.unshift(next);
        kept = add(kept, next, keep);
        const needed = [...foreign, ...history.slice(0, keep), ...needs.flatMap((need) => history.find(need) ?? [])];
        expect(new Set(times(kept)), `seed ${seed}, day ${day}`).toEqual(new Set(times(needed)));
      }
    }
  });

  test('retains one extra backup while a volume fails for a year, and expires it after the repair', () => {
    let kept = [backup(0)];
    for (let day = 1; day <= 365; day++) kept = add(kept, backup(day, ['volume_a_b']), 2);
    expect([times(kept), times(add(kept, backup(366), 2))]).toEqual([
      [365, 364, 0],
      [366, 365],
    ]);
  });

  test('keeps a database’s last consistent copy while its dump fails', () => {
    const parts = { volume_a_b: { snapshot: 'live', bytes: 1, files: true, fallback: 'dump-failed' } } as const;
    let kept = [backup(0)];
    for (let day = 1; day <= 30; day++) kept = add(kept, backup(day, [], { parts }), 1);
    expect([times(kept), times(add(kept, backup(31, ['volume_a_b']), 1))]).toEqual([
      [30, 0],
      [31, 30, 0],
    ]);
  });

  test.each<[string, Partial<SavedPart>[], number[]]>([
    ['a database that is copied live', [{ method: 'live', database: 'Redis' }], [90, 89, 0]],
    ['a volume without room for a clone', [{ method: 'live', fallback: 'no-room' }], [90, 89, 0]],
    [
      'a database that is recognized on some nights',
      [{ method: 'live' }, { method: 'live', database: 'H2' }],
      [90, 89, 0],
    ],
    ['separate snapshots', [{ method: 'snapshot', fallback: 'separate' }], [90, 89, 0]],
    ['plain files that are copied live', [{ method: 'live' }], [90, 89]],
  ])('after one consistent copy and 90 nights of %s, retains the right backups', (_title, nights, expected) => {
    const night = (at: number, saved?: Partial<SavedPart>) =>
      backup(at, [], { parts: { volume_a_b: { snapshot: `${at}`, bytes: 1, files: true, ...saved } } });
    let kept = [night(0, { method: 'paused' })];
    for (let day = 1; day <= 90; day++) kept = add(kept, night(day, nights[day % nights.length]), 2);
    expect(times(kept)).toEqual(expected);
    expect(times(add(kept, night(91, { method: 'paused' }), 2))).toEqual([91, 90]);
  });

  test('retains the backup that lists a volume’s last copy while the copy is missing from the target', () => {
    let kept = [withMissingParts(backup(0), [{ what: 'volume', name: 'a/b', why: 'lost', detail: '' }])];
    for (let day = 1; day <= 5; day++) kept = add(kept, backup(day, ['volume_a_b']), 1);
    expect([times(kept), times(add(kept, backup(6), 1))]).toEqual([[5, 0], [6]]);
  });

  test('retention recognizes a volume’s last copy in a format 1 archive', () => {
    const archive = backup(0, [], { format: 1, parts: { 'volume_c_d.tar': { snapshot: 'old', bytes: 1 } } });
    expect(times(add([backup(1, [], { parts: {} }), archive], backup(2, ['volume_c_d']), 1))).toContain(0);
  });

  test('keeps the new backup after the clock was set back', () => {
    expect(times(add([backup(9)], backup(1), 1))).toEqual([1]);
  });
});

test('selects snapshots to delete by manifest rather than by host-supplied tags', () => {
  const snapshot = (id: string, of: string, planId = 'plan', ...more: string[]) => ({
    id,
    time: '',
    tags: [...tagsOf({ planId, id: of }), ...more],
  });
  const kept = {
    main: [
      snapshot('manifest 2', '2', 'plan', manifestTag),
      snapshot('part of an unreadable manifest', '3'),
      snapshot('another plan’s running backup', '4', 'other'),
      { id: 'not Slipway’s', time: '', tags: [] },
    ],
    volumes: [snapshot('2 volume_a_b', '1'), snapshot('of 3', '3'), snapshot('of 4', '4', 'other')],
  };
  const gone = {
    main: [snapshot('manifest 1', '1', 'plan', manifestTag), snapshot('failed run', '5')],
    volumes: [
      snapshot('1 volume_a_b', '4', 'other'),
      snapshot('first pass', '2'),
      snapshot('wrong tags', '6', 'other', manifestTag),
    ],
  };
  const snapshots = { main: [...kept.main, ...gone.main], volumes: [...kept.volumes, ...gone.volumes] };
  const listing = { backups: [backup(2), backup(1)], broken: ['3'], snapshots };
  expect(unneededSnapshots(listing, { ids: ['1'], leftoversOf: 'plan' })).toEqual(gone);
});
