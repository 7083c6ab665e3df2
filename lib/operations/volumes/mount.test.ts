import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { mountFunctions } from './steps';

/**
 * Mocks kubectl with fixed responses. The scenarios disaster-recovery and disaster-recovery-three cover its templates.
 */
const commands = `exec 3>&2
containerd() { echo "sandbox = 'pause'"; }
kubectl() {
  case $* in
    'get nodes'*) printf '%s True\\n' old new busy ;;
    *'get pods'*) echo "$USERS" ;;
    *'get persistentvolumeclaim'*) [ -z "$PLACE" ] || echo pvc-1 ;;
    'get persistentvolume'*) echo "$PLACE" ;;
    *create*) sed -nE 's/.*values: \\["(.*)"\\].*/\\1/p' >&3 ;;
    *robustness*) echo faulted ;;
    *status.phase*) echo Running ;;
    *metadata.uid*) echo pod ;;
  esac
}`;

test.each([
  ['an unbound claim is provisioned on the old node', '', '', [], 'pod', 'old'],
  ['a node-local folder needs no pod', 'new |/opt/data/pvc-1_a_b', '', [], 'new /opt/data/pvc-1_a_b', ''],
  ['a local volume is mounted on its own node, not the old one', 'new |', '', [], 'pod', 'new'],
  ['a folder with a space in its name is mounted on its own node', 'new |/opt/my data', '', [], 'pod', 'new'],
  ['a folder with a second claim is mounted on its own node', 'new |/opt/data', '', ['copy'], 'pod', 'new'],
  ['a shared folder is mounted on any node', '|/srv/shared/a', '', [], 'pod', ''],
  ['the scheduler chooses among several nodes', 'a b |/srv/a', '', [], 'pod', ''],
  ['a volume in use is mounted beside its pod', '|', 'data web-0 busy', [], 'pod', 'busy'],
])('%s', (_title, PLACE, USERS, more, located, podNode) => {
  const functions = mountFunctions({ namespace: 'shop', claim: 'data' }, { node: 'old', more });
  const { status, stdout, stderr } = spawnSync(
    'bash',
    ['--norc', '-Eeuo', 'pipefail', '-c', `${commands}\n${functions}\nmount_claims`],
    {
      env: { ...process.env, PLACE, USERS },
      encoding: 'utf8',
    },
  );
  expect([status, stdout.trim(), stderr.trim()]).toEqual([0, located, podNode]);
});

test.each(['', 'node-1'])('the helper pod for node "%s" tolerates a short node outage', (node) => {
  const script = `${mountFunctions({ namespace: 'shop', claim: 'data' }, { node })}\npod_manifest pause '${node}'`;
  const [toleration] = parse(spawnSync('bash', ['-c', script], { encoding: 'utf8' }).stdout).spec.tolerations;
  expect([undefined, 'node.kubernetes.io/unreachable']).toContain(toleration.key);
  expect(toleration.tolerationSeconds ?? Number.POSITIVE_INFINITY).toBeGreaterThan(300);
});

test.each([
  ['on a node that is not ready', 'off |', '', 'node off, which is not ready'],
  ['that is attached to such a node', '|', 'data web-0 off', 'node off, which is not ready'],
  ['that is faulted', 'driver.longhorn.io pvc-1', '', 'pvc-1 is faulted'],
])('mounting fails immediately for a volume %s', (_title, PLACE, USERS, error) => {
  const script = `${commands}\n${mountFunctions({ namespace: 'shop', claim: 'data' })}\nmount_claims`;
  const { status, stderr } = spawnSync('bash', ['--norc', '-Eeuo', 'pipefail', '-c', script], {
    env: { ...process.env, PLACE, USERS },
  });
  expect([status, String(stderr)]).toEqual([1, expect.stringContaining(error)]);
});

test.each([
  ['its volume', 'pv|nfs', '|', 'nas-1'],
  ['its StorageClass', '|nfs', 'nas-2|nfs.csi.k8s.io', 'nas-2'],
  ['its provisioner', '|nfs', '|example.com/nfs', 'nas-3'],
])('a claim that never mounts fails with the unreachable NFS server of %s', (_title, claim, storageClass, server) => {
  const script = `${mountFunctions({ namespace: 'shop', claim: 'data' })}
kubectl() {
  case $* in
    *persistentvolumeclaim*) echo '${claim}' ;;
    *persistentvolume*) echo nas-1 ;;
    *storageclass*) echo '${storageClass}' ;;
    *deployments*) printf '%s\\n' ' ' 'other nas-4' 'example.com/nfs nas-3' ;;
  esac
}
sleep() { SECONDS=$((SECONDS + 60)); }
timeout() { return 124; }
install() { :; }
await_mount`;
  const { status, stderr } = spawnSync('bash', ['--norc', '-Eeuo', 'pipefail', '-c', script], { encoding: 'utf8' });
  expect([status, stderr]).toEqual([1, expect.stringContaining(`The storage at ${server} does not respond`)]);
});
