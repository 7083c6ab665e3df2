import { existsSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Scenario } from '@/e2e/scenarios';
import { readRecord } from './record';
import { runScenario } from './run';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'slipway-scenario-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const one: Scenario = { name: 'one', about: '', command: ['lab', 'a.spec.ts'], env: { OWN: '1' }, minutes: 1 };
const other: Scenario = { ...one, name: 'other', env: { OTHER: '1' } };

async function run(script: string, scenario = one, env = {}) {
  const [program, record] = [path.join(folder, 'slipway'), path.join(folder, 'verified.json')];
  writeFileSync(program, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  let printed = '';
  const print = (text: string) => {
    printed += text;
  };
  const counts = await runScenario(
    scenario,
    { commit: 'abc', inputs: 'def' },
    { program, record, all: [one, other], env, print },
  );
  return { counts, printed, record: readRecord(record) };
}

test('records a passing scenario without removing other results', async () => {
  await run('echo 1 passed, 0 failed', other);
  const { counts, record } = await run('echo 12 passed, 0 failed');
  expect(counts).toEqual({ passed: 12, failed: 0 });
  expect(Object.keys(record)).toEqual(['one', 'other']);
  expect(record.one).toMatchObject({ commit: 'abc', inputs: 'def' });
});

test('a scenario alias runs its own command without recording a result', async () => {
  const { counts, printed, record } = await run('echo "$@"; echo 2 passed, 0 failed', { ...one, partOf: 'other' });
  expect(printed).toContain('test lab a.spec.ts');
  expect(counts).toEqual({ passed: 2, failed: 0 });
  expect(record).toEqual({});
});

test.each([
  ['a failed test', 'echo 3 passed, 1 failed; exit 1'],
  ['a crash after passed tests', 'echo 3 passed, 0 failed; exit 1'],
  ['no test at all', 'echo 0 passed, 0 failed'],
  ['no counts', 'echo hello'],
  ['a kill', 'kill -9 $$'],
])('%s fails the scenario and preserves its last recorded pass', async (_, script) => {
  await run('echo 1 passed, 0 failed');
  const before = readFileSync(path.join(folder, 'verified.json'), 'utf8').replace('"abc"', '"old"');
  writeFileSync(path.join(folder, 'verified.json'), before);
  const { counts, record } = await run(script);
  expect(counts.failed).toBe(1);
  expect(record.one?.commit).toBe('old');
});

test('reports a missing prerequisite without starting the scenario', async () => {
  const started = path.join(folder, 'started');
  const { counts, printed, record } = await run(`: > ${started}`, { ...one, needs: ['ceph'] }, { LAB_CEPH: folder });
  expect(printed).toContain('set LAB_CEPH first');
  expect([counts.failed, existsSync(started), record]).toEqual([1, false, {}]);
});

test('passes a scenario its own variables and arguments, without those of other scenarios', async () => {
  const env = { OTHER: '1', LAB_CEPH: '/ceph', KEPT: 'kept' };
  const { printed } = await run('echo "$* [$OWN] [$OTHER] [$LAB_CEPH] [$KEPT]"', one, env);
  expect(printed).toContain('test lab a.spec.ts [1] [] [] [kept]');
});

test('records the real-rainbond label only for specs that use the real Rainbond', async () => {
  mkdirSync(path.join(folder, 'charts'));
  writeFileSync(path.join(folder, 'charts/rainbond-6.9.3.tgz'), '');
  const specs = globSync('e2e/*.lab.spec.ts');
  const marked: string[] = [];
  for (const spec of specs) {
    const scenario = { ...one, name: spec, command: ['lab', spec] };
    const { record } = await run('echo 1 passed, 0 failed', scenario, { LAB_RAINBOND_SOURCE: folder });
    if (record[spec]?.with?.includes('real-rainbond')) marked.push(spec);
  }
  expect(marked).toContain('e2e/smoke.lab.spec.ts');
  expect(marked).toEqual(
    specs.filter((spec) => /(bundleWithRainbond|templateCluster)\(/.test(readFileSync(spec, 'utf8'))),
  );
});
