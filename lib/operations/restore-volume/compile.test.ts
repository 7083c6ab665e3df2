import { expect, test } from 'vitest';
import { runWith } from '@/lib/runbook/kubernetes/testing/host';
import { type Draft, startApplication, stopApplication } from './compile';

const registry = { namespace: 'rbd-system', claim: 'rbd-hub' };
const database = { namespace: 'shop', claim: 'data-db-0' };

/** Runs the step, and returns its exit code and the changes that it made. */
function changesOf({ act }: Draft, { terminating = '', pending = '' } = {}) {
  const kubectl = `case $* in
  *deletionTimestamp*) echo '${terminating && `${terminating} pv-1 2026-01-01T00:00:00Z`}' ;;
  *restore-pending*) echo '${pending}' ;;
  *daemonsets*'-o name'*) echo deployment.apps/rainbond-operator ;;
  *daemonsets*) printf '%s\\n' 'Deployment/rbd-hub rbd-hub' 'StatefulSet/minio data-minio-' 'StatefulSet/db data-db-' ;;
  *spec.replicas* | *annotations*) echo 1 ;;
  *scale*) echo "changed \${4#*/}=\${5#*=}" ;;
  *Retain*) echo "changed $3=Retain" ;;
esac`;
  const { exitCode, said } = runWith({ kubectl, sleep: ':' }, act);
  return [exitCode, ...(said.match(/(?<=changed ).*/g) ?? [])];
}

test('Rainbond’s operator stops before its registry, and starts after it', () => {
  expect(changesOf(stopApplication(registry))).toEqual([0, 'rainbond-operator=0', 'rbd-hub=0']);
  expect(changesOf(startApplication(registry))).toEqual([0, 'rbd-hub=1', 'rainbond-operator=1']);
});

test('the operator stays stopped while it would start a component on a partly restored volume', () => {
  expect(changesOf(startApplication(registry), { pending: 'rbd-system/data-minio-0' })).toEqual([0, 'rbd-hub=1']);
});

test.each([
  ['the restored claim', 'data-db-0', [0, 'pv-1=Retain', 'db=0']],
  ['another replica’s claim', 'data-db-1', [1]],
  ['an unrelated claim', 'other', [0, 'db=0']],
])('stopping an application deletes no data if %s is Terminating', (_title, terminating, expected) => {
  expect(changesOf(stopApplication(database), { terminating })).toEqual(expected);
});
