import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { scriptFile } from '@/lib/text/script-file';

test.each([
  ['echo runc version 1.5.10', '', 0, 'containerd 2.3.9 and runc 1.5.10 run'],
  ['echo runc version 1.5.3', '1.5.4', 1, 'version 1.5.3, expected 1.5.4'],
  ['echo runc version 1.5.1', '', 1, 'The bundle has runc 1.5.1'],
  ['echo runc version 1.6.3', '', 1, 'The bundle has runc 1.6.3'],
  ['exit 126', '', 1, 'does not run on this host'],
])('a binary that runs `%s`, with "%s" entered, gives exit code %i', (program, runc, status, text) => {
  const cwd = mkdtempSync(`${tmpdir()}/patch-`);
  mkdirSync(`${cwd}/bin`);
  writeFileSync(`${cwd}/bin/containerd`, 'echo containerd github.com/containerd/containerd/v2 v2.3.9 1a2b');
  const parameters = { folder: `${cwd}/new`, containerd: '2.3.9', runc, running_runc: '1.5.2' };
  const script = `open_containerd() { tar -c bin; }; open_runc() { echo '${program}'; }
${scriptFile('lib/operations/patch-components/check.sh', parameters)}`;
  const result = spawnSync('bash', ['-euo', 'pipefail', '-c', script], { cwd, encoding: 'utf8' });
  expect([result.status, result.stdout + result.stderr]).toEqual([status, expect.stringContaining(text)]);
});
