import { execFileSync } from 'node:child_process';
import { globSync } from 'node:fs';
import path from 'node:path';
import { linter } from './linters';

const wrong: string[] = [];
const check = (program: string, words: string[]) => {
  try {
    execFileSync(program, words, { stdio: 'inherit' });
  } catch {
    wrong.push(path.basename(program));
  }
};

const scripts = ['slipway', '.ci/run', 'bin/release', 'bin/publish-release', ...globSync('{bin,lib}/**/*.sh').sort()];
const python = globSync('lib/**/*.py').sort();
const [shellcheck, ruff] = [await linter('shellcheck'), await linter('ruff')];
// Sourced paths such as `. lib/hosts/readings.sh` are relative to the repository root.
check(shellcheck, ['--severity=warning', '--external-sources', '--source-path=.', ...scripts]);
check(ruff, ['check', '--quiet', ...python]);
check(ruff, ['format', '--diff', '--quiet', ...python]);
check(await linter('actionlint'), [`-shellcheck=${shellcheck}`, ...globSync('.github/workflows/*.yml')]);
if (wrong.length > 0) process.exit(1);
process.stdout.write(`${scripts.length} scripts of bash and ${python.length} of Python have no warning\n`);
