import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { rainbondSchema } from '@/lib/plan/schema';
import { scriptFile } from '@/lib/text/script-file';
import { rainbondHelm } from '../chart/helm';
import { choices, planWith, targetOf } from '../testing';

test.each([
  ['hub.test:5000/rainbond:v6.9.3-release', 0, true],
  ['rainbond:v6.9.0-release', 0, true],
  ['rainbond:latest', 0, true],
  ['rainbond:v6.10.0-release', 1, false],
  ['rainbond:v6.9.4-release@sha256:0a', 1, false],
  ['rainbond:v6.9.3-release started moved', 0, true],
  ['rainbond:v6.9.3-release started ', 1, false],
  ['  ', 0, false],
  ['unreadable', 1, false],
])('for the image and move state "%s" and a 6.9.3 plan, exits with %i and takes over: %s', (image, status, taken) => {
  const script = `set -Eeuo pipefail
kubectl() { if [ "$3" = get ]; then [ "$0" != unreadable ] && echo "$0"; else echo "$*"; fi; }
${scriptFile('lib/runbook/rainbond/console-move/take-over.sh', { moved_label: 'moved', planned_tag: 'v6.9.3-release' })}
take_over_console || exit 1`;
  const result = spawnSync('bash', ['-c', script, image], { encoding: 'utf8' });
  expect(result).toMatchObject({
    status,
    stdout: taken ? expect.stringMatching(/ moved-\n.*delete .* --cascade=orphan/) : '',
  });
});

test('an install takes over a moved console only if the plan has a console', () => {
  const database = choices.database.find(({ kind }) => kind === 'external');
  const act = (console: boolean) =>
    rainbondHelm(targetOf(planWith({ database, rainbond: rainbondSchema.parse({ kind: '6.x', console }) })), []).act;
  expect(act(true)).toMatch(/\noperator_stops\n.*\|\| take_over_console.*upgrade --install/s);
  expect(act(false)).not.toContain('take_over_console');
});
