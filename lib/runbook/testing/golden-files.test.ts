import { expect, test } from 'vitest';
import type { Runbook } from '../runbook';
import { file, step } from '../step';
import { goldenFiles } from './golden-files';
import { lineChanges } from './line-changes';

const shared = 'greet() {\n  echo hello\n}';

function runbook(script = shared, first = 'true'): Runbook {
  const steps = ['a', 'b'].map((host) =>
    step({
      ...{ action: 'greet', phase: 'hosts', host, needs: [`prepare/${host}`], renews: ['prepare/a'], reboots: true },
      ...{ observe: first, act: `${script}\ngreet ${host}`, verify: script, estimateSeconds: 1 },
      files: [{ ...file('/etc/greeting', '0644', 'one\ntwo\n'), generated: 'one\n' }],
      uploads: [{ artifact: 'tool', path: '/bin/tool', sha256: '00', sizeBytes: 1 }],
      transfer: { kind: 'save-folders', parts: ['data'], script: 'save' },
    }),
  );
  return { formatVersion: 1, kind: 'install', plan: 'shop', hosts: [], phases: [], secrets: [], steps, watch: null };
}
const record = (one: Runbook, other: Runbook, script = shared) =>
  [...goldenFiles(Object.entries({ one, other }), [['greet.sh', script]]).values()].join('');

/** Copies of a value, each with one field changed. */
function mutations(value: unknown): unknown[] {
  if (typeof value === 'string') return [`${value} `, `${value}\n`, value.slice(0, -1)];
  if (typeof value !== 'object' || value === null) return [typeof value === 'number' ? value + 1 : !value];
  if (Array.isArray(value)) return value.flatMap((item, at) => mutations(item).map((next) => value.with(at, next)));
  return Object.entries(value).flatMap(([key, item]) => mutations(item).map((next) => ({ ...value, [key]: next })));
}

test('a change to any field of any step gives different golden files', () => {
  const all = [runbook(), ...(mutations(runbook()) as Runbook[])];
  expect(all.length).toBeGreaterThan(100);
  expect(new Set(all.map((each) => record(runbook(), each))).size).toBe(all.length);
});

test.each([
  ['/etc/greet.sh', true],
  ['/run/greet.sh', false],
])('editing a script that is written to %s changes the golden files: %s', (path, changes) => {
  const [before, after] = [shared, `${shared}\n# A comment.`].map((script) => {
    const steps = runbook(script).steps.map((each) => ({ ...each, files: [file(path, '0644', script)] }));
    return record(runbook(script), { ...runbook(script), steps }, script);
  });
  expect(after).toContain('<<include greet.sh>>');
  expect(before !== after).toBe(changes);
});

test('a line added to a step on every host adds one line to the golden files', () => {
  const after = record(runbook(shared, 'true\nadded'), runbook(shared, 'true\nadded'));
  expect(after).toContain('added\n');
  expect(after.replace('added\n', '')).toBe(record(runbook(), runbook()));
});

test.each(['aaaaaa', 'ababab', 'aabbaa'])('distinct texts produce distinct diffs against the base %s', (base) => {
  // Generate all texts of up to seven lines in which each line is `a` or `b`.
  const texts = Array.from({ length: 255 }, (_, at) =>
    [...(at + 1).toString(2).slice(1)].map((bit) => (bit === '0' ? 'a' : 'b')),
  );
  expect(new Set(texts.map((lines) => lineChanges([...base], lines).join('\n'))).size).toBe(texts.length);
});
