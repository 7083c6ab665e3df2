import { execFileSync, spawnSync } from 'node:child_process';
import { aliases, prerequisites, type Scenario, scenarios } from '@/e2e/scenarios';
import { changedFiles, scenarioInputHash, workingFiles } from './scenarios/inputs';
import { readRecord } from './scenarios/record';
import { missingFor, runScenario } from './scenarios/run';
import { select } from './scenarios/select';

/** `./slipway test scenario …` and `./slipway test changed …` (docs/develop/testing.md). */

const record = 'e2e/verified.json';
const yourHosts = 'your-hosts erases your own machines, and runs only alone: ./slipway test scenario your-hosts --help';
const print = (text: string) => void process.stdout.write(text);
const runnable = [...scenarios, ...aliases];
const files = workingFiles();
const inputs = (scenario: Scenario) => scenarioInputHash(scenario, scenarios, files);

function refuse(text: string): never {
  process.stderr.write(`slipway: ${text}\n`);
  process.exit(2);
}

function table(rows: string[][]): void {
  const width = (column: number) => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  for (const row of rows)
    print(
      `${row
        .map((cell, column) => cell.padEnd(width(column)))
        .join('  ')
        .trimEnd()}\n`,
    );
}

function list(onlyStale: boolean): void {
  const passes = readRecord(record);
  const rows = scenarios.flatMap((scenario) => {
    const pass = passes[scenario.name];
    const current = pass?.inputs === inputs(scenario);
    if (current && onlyStale) return [];
    const missing = missingFor(scenario, process.env);
    const needs = (scenario.needs ?? [])
      .map((need) => prerequisites[need].variable)
      .map((variable) => (missing.includes(variable) ? `${variable} (missing)` : variable));
    const last = pass
      ? `${pass.date} ${pass.commit}, ${Math.ceil(pass.seconds / 60)} min${current ? '' : ', stale'}`
      : 'none';
    return [
      [scenario.name, String(scenario.minutes), last, needs.join(', ') || '-', ...(onlyStale ? [] : [scenario.about])],
    ];
  });
  if (rows.length === 0) print('No scenario is stale.\n');
  else table([['SCENARIO', 'MINUTES', 'LAST PASS', 'NEEDS', ...(onlyStale ? [] : ['TESTS'])], ...rows]);
  if (!onlyStale)
    print(`\nAliases: ${aliases.map(({ name, about }) => `${name} (${about})`).join(', ')}\n${yourHosts}\n`);
}

async function run(chosen: Scenario[]): Promise<void> {
  const commit = execFileSync('git', ['rev-parse', '--short=8', 'HEAD'], { encoding: 'utf8' }).trim();
  const runner = { program: './slipway', record, all: runnable, env: process.env, print };
  let [passed, failed] = [0, 0];
  for (const scenario of chosen) {
    print(`── scenario ${scenario.name}: ${scenario.about}\n`);
    const counts = await runScenario(scenario, { commit, inputs: inputs(scenario) }, runner);
    passed += counts.passed;
    failed += counts.failed;
  }
  if (chosen.length !== 1 || failed > 0) print(`${passed} passed, ${failed} failed\n`);
  process.exitCode = failed > 0 ? 1 : 0;
}

const [command, ...words] = process.argv.slice(2);
const options = words.filter((word) => word.startsWith('-'));
const names = words.filter((word) => !word.startsWith('-'));
const unknown = options.find((option) => option !== '--list' && (option !== '--stale' || command === 'changed'));
if (unknown) refuse(`test ${command}: unknown option ${unknown}. See ./slipway help`);

if (command === 'changed') {
  const [base = 'HEAD'] = names;
  if (spawnSync('git', ['rev-parse', '--verify', '--quiet', `${base}^{commit}`]).status !== 0)
    refuse(`test changed: ${base} is not a commit. Name the one to compare with, such as origin/main`);
  const selected = select(scenarios, changedFiles(base));
  if (selected.length === 0) print(`The changes since ${base} select no scenario.\n`);
  else
    table([
      ['SCENARIO', 'MINUTES', 'BECAUSE OF'],
      ...selected.map(({ scenario: { name, minutes }, because: [first = '', ...more] }) => [
        name,
        String(minutes),
        more.length > 0 ? `${first} and ${more.length} more` : first,
      ]),
    ]);
  if (options.length === 0) await run(selected.map(({ scenario }) => scenario));
} else if (options.length > 0) list(options.includes('--stale'));
else {
  const help = './slipway test scenario --list shows all';
  if (names.length === 0) refuse(`test scenario: name a scenario. ${help}`);
  if (names.includes('your-hosts')) refuse(`test scenario: ${yourHosts}`);
  const named = (name: string) =>
    runnable.find((each) => each.name === name) ?? refuse(`test scenario: there is no scenario ${name}. ${help}`);
  await run(names.map(named));
}
