import { expect, test } from 'vitest';
import { filesOfTier, testFiles } from './test-tiers';

const from = (name: string) => `import { x } from '${name}';`;
const sources: Record<string, string> = {
  'lib/plan/pure.test.ts': `${from('./schema')}\nimport type { Server } from '${'node:http'}';`,
  'lib/plan/schema.ts': from('node:net'),
  'lib/hosts/script.test.ts': from('node:child_process'),
  'lib/hosts/deep/server.test.ts': from('../testing/sshd'),
  'lib/hosts/testing/sshd.ts': `${from('ssh2')}\n${from('./sshd')}`,
  'lib/runs/engine.test.ts': from('@/lib/runs/testing'),
  'lib/runs/testing/index.ts': from('@/lib/store/testing'),
  'lib/store/testing/index.ts': from('pg'),
};
const files = Object.keys(sources).filter((file) => file.endsWith('.test.ts'));
const tier = (name: 'fast' | 'integration', ...changed: string[]) =>
  filesOfTier(name, files, changed, (file) => sources[file] ?? null);

test('classifies tests that directly or indirectly start a process, server or database as integration tests', () => {
  expect(tier('fast')).toEqual(['lib/plan/pure.test.ts']);
  expect(tier('integration')).toEqual(files.slice(1));
});

test('integration tests in and below a changed folder move to the fast tier', () => {
  expect(tier('integration', 'lib/hosts/facts.sh')).toEqual(['lib/runs/engine.test.ts']);
  expect(tier('fast', 'lib/hosts/facts.sh')).toEqual(files.slice(0, 3));
});

test('a change in a top-level folder doesn’t select its subfolders’ tests', () => {
  expect(tier('fast', 'README.md', 'lib/quantity.ts')).toEqual(['lib/plan/pure.test.ts']);
});

test('component tests are in the fast tier only if their folder changed', () => {
  const tests = ['components/plans/import-dialog.dom.test.tsx'];
  expect(filesOfTier('integration', tests, [])).toEqual(tests);
  expect(filesOfTier('fast', tests, [])).toEqual([]);
  expect(filesOfTier('fast', tests, ['components/plans/import-dialog.tsx'])).toEqual(tests);
});

test('finds all test files except lab tests', () => {
  expect(testFiles()).toContain('bin/test-tiers.test.ts');
  expect(testFiles()).toContain('components/plans/import-dialog.dom.test.tsx');
  expect(testFiles()).not.toContain('lib/hosts/connect.lab.test.ts');
});
