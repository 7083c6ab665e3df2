import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { waitFor } from '../../step';
import { startOperatorScript, stopOperatorScript } from './operator';

const folder = mkdtempSync(path.join(tmpdir(), 'slipway-operator-'));
afterAll(() => rmSync(folder, { recursive: true }));

/**
 * Stops and starts the operator around Helm, and returns the changes. `replicas` is '' if the operator isn't deployed.
 */
function run(replicas: string, kept = ''): string[] {
  const log = path.join(folder, 'log');
  writeFileSync(log, '');
  writeFileSync(path.join(folder, 'replicas'), replicas);
  const script = `set -Eeuo pipefail
cd ${folder}
sleep() { :; }
kubectl() {
  local have all="$*"
  have=$(cat replicas)
  case $all in
    *'get deployment'*) [ -n "$have" ] && echo "$have" ;;
    *'get pods'*) echo rbd-api-1; [ "$have" = 0 ] || echo rainbond-operator-new ;;
    *'get rbdcomponents'*) printf %s '${kept}' ;;
    *'get leases'*) echo rainbond-operator-new_0f ;;
    *scale*) echo "scale \${all##*=}" >> log; printf %s "\${all##*=}" > replicas ;;
    *) echo "$3 $4" >> log ;;
  esac
}
${waitFor}
${stopOperatorScript(1)}
operator_stops
echo helm >> log
${startOperatorScript}
operator_starts`;
  execFileSync('bash', ['-c', script], { stdio: 'ignore' });
  return readFileSync(log, 'utf8').trim().split('\n');
}

test('stops the operator during the Helm upgrade, then waits for it to restart', () => {
  expect(run('1')).toEqual(['scale 0', 'helm', 'scale 1', 'rollout status']);
});

test('a first install neither stops nor waits for the operator', () => {
  expect(run('')).toEqual(['helm']);
});

test('resets gateway placement that a host removal pinned', () => {
  expect(run('1', 'true')).toEqual(['scale 0', 'helm', 'patch rbdcomponents.rainbond.io', 'scale 1', 'rollout status']);
});
