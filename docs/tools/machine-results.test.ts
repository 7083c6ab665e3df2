import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, test } from 'vitest';
import { type Result, stageNames } from '@/bin/your-hosts/result';
import { readResults, withMachineResults } from './machine-results';

const machine = { system: 'rocky', version: '9.4', architecture: 'arm64', virtualization: 'kvm', container: false };
const stage = { state: 'passed' as const, attempts: 1, seconds: 1, failedSteps: [] };
const passed: Result = {
  format: 1,
  date: '2026-01-02',
  slipway: '0.2.0+1a2b3c4d',
  plan: {
    kubernetes: 'v1.36.8',
    rainbond: 'v6.9.8-release',
    storage: 'longhorn',
    database: 'mysql-group',
    source: 'mirrors',
    overrides: false,
  },
  machines: [machine, machine, machine],
  stages: Object.fromEntries(stageNames.map((name) => [name, stage])),
  drill: [{ probes: [] }],
};
const page = readFileSync('docs/reference/support.md', 'utf8');
const render = (change: Partial<Result>) => withMachineResults(page, [{ ...passed, ...change }], 'en');

test('lists a pass only if every stage has passed', () => {
  expect(render({})).toMatch(/\| rocky 9.4 arm64 \(kvm\) \|.*longhorn.*mirrors \| 1\/3 \| 0 \| Passed \|/);
  expect(render({ stages: { install: stage } })).toContain('| Unfinished: deploy |');
  expect(render({ stages: { install: { ...stage, state: 'failed', attempts: 3 } } })).toContain(
    '| 2 | Failed: install |',
  );
  expect(withMachineResults(readFileSync('docs/zh/reference/support.md', 'utf8'), [passed], 'zh')).toContain(
    '| 0 | 通过 |',
  );
});

test('omits results from containers and unknown machines', () => {
  const empty = withMachineResults(render({}), [], 'en');
  expect(empty).toContain('No result has been recorded.');
  expect(render({ machines: [machine, { ...machine, container: true }] })).toBe(empty);
  expect(render({ machines: [] })).toBe(empty);
});

test('reads result files without their free text, and names an invalid file', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'results-'));
  writeFileSync(
    path.join(folder, 'a.json'),
    JSON.stringify({ ...passed, machines: [{ ...machine, system: 'a | b' }] }),
  );
  expect(readResults(folder)).toEqual([{ ...passed, machines: [{ ...machine, system: 'other' }] }]);
  writeFileSync(path.join(folder, 'b.json'), '{}');
  expect(() => readResults(folder)).toThrow('b.json is not a result');
});
