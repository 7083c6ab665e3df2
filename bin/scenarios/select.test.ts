import { existsSync, globSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { scenarios } from '@/e2e/scenarios';
import { operationNames } from '@/lib/operations/registry';
import { goldenCases } from '@/lib/runbook/testing/cases';
import { goldenOf, inputsOf, sourcesOf } from './inputs';
import { select } from './select';

const files = globSync(['{bin,cli,components,docs,e2e,lab,lib,prisma}/**/*', 'package-lock.json'], {
  withFileTypes: true,
})
  .filter((entry) => entry.isFile())
  .map(({ parentPath, name }) => `${parentPath}/${name}`.replace(`${process.cwd()}/`, '').replace(/^\.\//, ''));
const golden = 'lib/runbook/golden';
const selected = (...changed: string[]) => select(scenarios, changed, files).map(({ scenario }) => scenario.name);
const named = (name: string) => scenarios.find((each) => each.name === name) ?? expect.unreachable(name);

describe('the table', () => {
  const kindOf = (name: string): string => {
    const file = `${golden}/${name}/out/runbook.json`;
    // A derived case leaves out what equals its base, and only installs have a base of the same kind.
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).kind : 'install';
  };

  test.each(operationNames)('operation %s has a golden case and a scenario', (operation) => {
    expect(goldenCases().map(kindOf)).toContain(operation);
    expect(scenarios.flatMap(({ golden: cases = [] }) => cases.map(kindOf))).toContain(operation);
  });

  test('names are unique, and every spec, golden case and path exists', () => {
    expect(new Set(scenarios.map(({ name }) => name)).size).toBe(scenarios.length);
    for (const scenario of scenarios) {
      for (const name of scenario.golden ?? []) expect(goldenCases()).toContain(name);
      for (const glob of [...scenario.command.filter((word) => word.endsWith('.ts')), ...(scenario.paths ?? [])])
        expect(sourcesOf({ ...scenario, command: [], paths: [glob] }, files), glob).not.toEqual([]);
    }
  });

  test('every test that needs lab hosts is in a scenario', () => {
    const words = scenarios.flatMap(({ command: [, ...rest] }) => rest);
    const onHosts = files.filter((file) => /\.lab\.(spec|test)\.ts$/.test(file));
    expect(onHosts.length).toBeGreaterThan(40);
    expect(onHosts.filter((file) => !words.some((word) => file.startsWith(word)))).toEqual([]);
  });
});

describe('a change selects', () => {
  test('nothing for docs, unit tests, and compilers whose output stays the same', () => {
    const changed = [
      'docs/reference/support.md',
      'lib/hosts/connect.test.ts',
      'lib/operations/restore-etcd/compile.ts',
    ];
    expect(selected(...changed)).toEqual([]);
  });

  test('the scenarios that name a source file', () => {
    expect(selected('lib/operations/restore-etcd/prepare.ts')).toEqual(['etcd']);
    expect(selected('lib/hosts/detached.ts')).toEqual(['ssh', 'interrupted']);
  });

  test('for a spec, its first scenario without the variants', () => {
    expect(selected('e2e/real-rainbond.lab.spec.ts')).toEqual(['rainbond-recovery']);
    expect(selected('e2e/etcd.lab.spec.ts')).toEqual(['etcd']);
  });

  test('for a step of one operation, its scenario', () => {
    expect(selected(`${golden}/restore-etcd/out/node-2/restore-etcd-stop.txt`)).toEqual(['etcd']);
  });

  test('for a shared step, the cheapest scenario that runs it, unless a selected one does', () => {
    const page = `${golden}/three-hosts-debian/out/node-2/packages.txt`;
    expect(selected(page)).toEqual(['hosts']);
    expect(selected(page, 'e2e/nodes.lab.spec.ts')).toEqual(['nodes']);
  });
});

test('a derived case has the pages of its base that it does not replace', () => {
  const pages = goldenOf({ ...named('smoke'), golden: ['rainbond-three-hosts'] }, files);
  const ending = (end: string) => pages.filter((page) => page.endsWith(end));
  expect(ending('/graph.txt')).toEqual([`${golden}/rainbond-three-hosts/out/graph.txt`]);
  expect(ending('/node-1/kubeadm-init.txt')).toHaveLength(1);
  expect(pages.some((page) => page.startsWith(`${golden}/three-hosts-debian/`))).toBe(true);
});

test('a pass is stale after a change to what the scenario or its spec’s other variants cover, and only then', () => {
  const without = (name: string, file: string) =>
    inputsOf(named(name), scenarios, files) !==
    inputsOf(
      named(name),
      scenarios,
      files.filter((each) => each !== file),
    );
  expect(without('etcd', 'lib/operations/restore-etcd/prepare.ts')).toBe(true);
  expect(without('interrupted', 'lib/operations/restore-etcd/prepare.ts')).toBe(true);
  expect(without('certificates', 'lib/operations/restore-etcd/prepare.ts')).toBe(false);
});
