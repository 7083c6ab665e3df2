import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { type Prerequisite, prerequisites, type Scenario } from '@/e2e/scenarios';
import { type Pass, recordPass } from './record';

type Environment = Record<string, string | undefined>;
export type Counts = { passed: number; failed: number };

function isPresent(need: Prerequisite, env: Environment): boolean {
  const { variable, fallback, file }: { variable: string; fallback?: string; file: string } = prerequisites[need];
  const folder = env[variable] || fallback;
  return folder !== undefined && existsSync(path.join(folder, file));
}

export const missingFor = ({ needs = [] }: Scenario, env: Environment): string[] =>
  needs.filter((need) => !isPresent(need, env)).map((need) => prerequisites[need].variable);

/** Removes other scenarios' environment variables, which would change what this scenario tests. */
function environmentOf(scenario: Scenario, all: Scenario[], env: Environment): Environment {
  const switches = all.flatMap((each) => Object.keys(each.env ?? {}));
  if (!scenario.needs?.includes('ceph')) switches.push(prerequisites.ceph.variable);
  return { ...Object.fromEntries(Object.entries(env).filter(([name]) => !switches.includes(name))), ...scenario.env };
}

export type Runner = {
  /** Path of the `slipway` executable. */
  program: string;
  record: string;
  all: Scenario[];
  env: Environment;
  print: (text: string) => void;
};

/** The specs that call `bundleWithRainbond`, directly or through `templateCluster`. */
const takesRealRainbond =
  /\/(smoke|template|bad-month|real-rainbond|console-from-docker|disaster-recovery|drill|external-services|mysql-migration|rainbond-on-longhorn|rainbond-on-nfs|rainbond-templates|your-hosts|tutorial)\.lab\./;

/** Runs one scenario, and records it only if it passed. */
export async function runScenario(
  scenario: Scenario,
  state: Pick<Pass, 'commit' | 'inputs'>,
  { program, record, all, env, print }: Runner,
): Promise<Counts> {
  const missing = missingFor(scenario, env);
  if (missing.length > 0) {
    print(
      `FAILED ${scenario.name}: set ${missing.join(' and ')} first. docs/develop/testing.md says what it must contain\n`,
    );
    return { passed: 0, failed: 1 };
  }
  const began = Date.now();
  const child = spawn(program, ['test', ...scenario.command], {
    env: environmentOf(scenario, all, env) as NodeJS.ProcessEnv,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let end = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    print(text);
    end = (end + text).slice(-1000);
  });
  const [code] = await once(child, 'close');
  const [, passed = 0, failed = 0] = /(\d+) passed, (\d+) failed\n$/.exec(end)?.map(Number) ?? [];
  if (failed > 0) return { passed, failed };
  if (code !== 0 || passed === 0) {
    print(`FAILED ${scenario.name}: ended with ${code} after ${passed} passed tests\n`);
    return { passed, failed: 1 };
  }
  if (scenario.partOf) return { passed, failed };
  const real =
    scenario.needs?.includes('real-rainbond-5') ||
    (takesRealRainbond.test(scenario.command.join()) && isPresent('real-rainbond', env));
  recordPass(record, scenario.name, {
    date: new Date().toISOString().slice(0, 10),
    ...state,
    seconds: Math.round((Date.now() - began) / 1000),
    ...(real && { with: ['real-rainbond'] }),
  });
  return { passed, failed };
}
