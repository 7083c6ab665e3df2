import { globSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { aliases, scenarios } from '@/e2e/scenarios';
import { operationNames } from '@/lib/operations/registry';
import { goldenCases, indexFile } from '@/lib/runbook/testing/cases';
import { referencedGoldenFiles, scenarioInputHash, sourcesOf } from './inputs';
import { select } from './select';

const files = globSync(['{bin,cli,components,docs,e2e,lab,lib,prisma}/**/*', 'package-lock.json'], {
  withFileTypes: true,
})
  .filter((entry) => entry.isFile())
  .map(({ parentPath, name }) => `${parentPath}/${name}`.replace(`${process.cwd()}/`, '').replace(/^\.\//, ''));
const golden = 'lib/runbook/golden';
const selected = (...changed: string[]) => select(scenarios, changed).map(({ scenario }) => scenario.name);
const named = (name: string) => scenarios.find((each) => each.name === name) ?? expect.unreachable(name);

describe('scenario definitions', () => {
  const kindOf = (name: string) => /^# (.*)/.exec(readFileSync(`${golden}/${indexFile(name)}`, 'utf8'))?.[1];

  test.each(operationNames)('operation %s has a golden case and a scenario', (operation) => {
    expect(goldenCases().map(kindOf)).toContain(operation);
    expect(scenarios.flatMap(({ golden: cases = [] }) => cases.map(kindOf))).toContain(operation);
  });

  test('scenarios have unique names and refer only to existing specs, golden cases and paths', () => {
    expect(new Set(scenarios.map(({ name }) => name)).size).toBe(scenarios.length);
    for (const scenario of scenarios) {
      for (const name of scenario.golden ?? []) expect(goldenCases()).toContain(name);
      for (const glob of [...scenario.command.filter((word) => word.endsWith('.ts')), ...(scenario.paths ?? [])])
        expect(sourcesOf({ ...scenario, command: [], paths: [glob] }, files), glob).not.toEqual([]);
    }
  });

  test.each(aliases)('alias $name runs a browser spec or a spec of $partOf', ({ name, command, partOf = '' }) => {
    expect(scenarios.map((each) => each.name)).not.toContain(name);
    const allowed = [...named(partOf).command, 'e2e', ...files.filter((file) => file.startsWith('e2e/browser/'))];
    expect(allowed).toEqual(expect.arrayContaining(command));
  });

  test('every test that needs lab hosts is in a scenario', () => {
    const words = scenarios.flatMap(({ command: [, ...rest] }) => rest);
    const onHosts = files.filter((file) => /\.lab\.(spec|test)\.ts$/.test(file));
    expect(onHosts.length).toBeGreaterThan(40);
    expect(onHosts.filter((file) => !words.some((word) => file.startsWith(word)))).toEqual([]);
  });
});

describe('scenario selection', () => {
  test('selects no scenario for changes to docs, unit tests or compilers with unchanged output', () => {
    const changed = [
      'docs/reference/support.md',
      'lib/hosts/connect.test.ts',
      'lib/operations/restore-etcd/compile.ts',
    ];
    expect(selected(...changed)).toEqual([]);
  });

  test('selects every scenario that lists a changed source file', () => {
    expect(selected('lib/operations/restore-etcd/prepare.ts')).toEqual(['etcd']);
    expect(selected('lib/hosts/detached.ts')).toEqual(['ssh', 'interrupted']);
  });

  test('selects only the first scenario of a changed spec, without its variants', () => {
    expect(selected('e2e/real-rainbond.lab.spec.ts')).toEqual(['rainbond-first-host']);
    expect(selected('e2e/etcd.lab.spec.ts')).toEqual(['etcd']);
  });

  test('selects an operation’s scenario when one of its steps changes', () => {
    expect(selected(`${golden}/restore-etcd/out/restore-etcd-stop.txt`)).toEqual(['etcd']);
  });

  test('selects the fastest scenario for a shared step that no selected scenario covers', () => {
    const page = `${golden}/three-hosts-debian/out/packages.txt`;
    expect(selected(page)).toEqual(['hosts']);
    expect(selected(page, 'e2e/nodes.lab.spec.ts')).toEqual(['nodes']);
  });

  test.each(['failover-policy', 'api-server-files'])(
    'selects the smoke scenario when the default step %s changes',
    (action) => {
      const page = `${golden}/first-template/out/${action}.txt`;
      expect(selected(page)).toEqual(['smoke']);
      for (const name of ['drill', 'disaster-recovery-three', 'rainbond-first-host', 'tutorial-en'])
        expect(referencedGoldenFiles(named(name))).toContain(page);
    },
  );

  test.each(['longhorn', 'longhorn-host'])('selects the Longhorn scenarios when the step %s changes', (action) => {
    const page = `${golden}/first-template/out/${action}.txt`;
    expect(files).toContain(page);
    expect(selected(page)).toEqual(expect.arrayContaining(['template', 'longhorn', 'rainbond-on-longhorn']));
  });

  test('selects a single scenario when a script shared by many steps changes', () => {
    expect(selected('lib/runbook/wait-for.sh')).toHaveLength(1);
    expect(selected('lib/modules/distribution/kubeadm/init.act.sh')).toHaveLength(1);
  });
});

test('a scenario’s inputs include the base files of its golden diffs', () => {
  const pages = referencedGoldenFiles(named('smoke'));
  expect(pages).toContain(`${golden}/first-template/out/kubeadm-init.txt`);
  expect(pages).toContain(`${golden}/three-hosts-debian/out/kubeadm-init.txt`);
  expect(pages).not.toContain(`${golden}/three-hosts-debian/out/index.txt`);
});

test('a recorded pass becomes stale only when the inputs of the scenario or its variants change', () => {
  const without = (name: string, file: string) =>
    scenarioInputHash(named(name), scenarios, files) !==
    scenarioInputHash(
      named(name),
      scenarios,
      files.filter((each) => each !== file),
    );
  expect(without('etcd', 'lib/operations/restore-etcd/prepare.ts')).toBe(true);
  expect(without('interrupted', 'lib/operations/restore-etcd/prepare.ts')).toBe(true);
  expect(without('nodes', 'lib/operations/restore-etcd/prepare.ts')).toBe(false);
});
