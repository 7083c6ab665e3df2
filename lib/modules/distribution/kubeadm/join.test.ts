import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { runWith } from '@/lib/runbook/kubernetes/testing/host';
import { goldenRunbook } from '@/lib/runbook/testing';

const act = goldenRunbook('three-hosts-debian').steps.find(({ id }) => id === 'join-etcd/node-2')?.act ?? '';

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'slipway-join-'));
});
afterEach(() => rmSync(root, { recursive: true }));

const members = (member: string) =>
  `{"members":[{"ID":"11","name":"node-1","peerURLs":["https://10.0.0.11:2380"]}${member && `,${member}`}]}`;

/**
 * Joins node-2 to etcd with `member` already listed, and returns the etcd and kubeadm calls in order.
 * @param then extra commands for the kubeadm stub
 */
function joined(member: string, then = ''): { exitCode: number | null; said: string; asked: string[] } {
  const log = join(root, 'asked');
  writeFileSync(log, '');
  writeFileSync(join(root, 'members'), members(member));
  mkdirSync(join(root, 'run/slipway/join-etcd'), { recursive: true });
  const curl = `case "$*" in
  *member/list*) cat ${root}/members ;;
  *member/remove*) echo "remove $(grep -o 'ID":"[0-9]*' <<< "$*" | tail -c 3)" >> ${log}; echo '{}' ;;
esac`;
  const script = act.replaceAll(/(?<![\w/])\/(etc\/kubernetes|var\/lib|run\/slipway)/g, `${root}/$1`);
  const kubeadm = `echo "kubeadm $3" >> ${log}\n${then}`;
  const programs = { curl, kubeadm, systemctl: 'true', ctr: 'true', sleep: 'true' };
  const { exitCode, said } = runWith(
    programs,
    script.replace(/^config=/m, `trap 'echo "failed in line $LINENO"' ERR; config=`),
  );
  expect(readdirSync(join(root, 'run/slipway/join-etcd'))).toEqual([]);
  const asked = runWith({}, `cat ${log}`).said.trim().split('\n');
  return { exitCode, said, asked };
}
const old = '{"ID":"22","name":"node-2","peerURLs":["https://10.0.0.12:2380"]}';
const data = () => join(root, 'var/lib/etcd/member');

test('a new host joins etcd', () => {
  expect(joined('')).toMatchObject({ exitCode: 0, asked: ['kubeadm etcd-join'] });
});

test('a reinstalled host replaces its old member, whose data is gone', () => {
  expect(joined(old)).toMatchObject({ exitCode: 0, asked: ['remove 22', 'kubeadm etcd-join'] });
});

test('does not modify a voting etcd member whose data is intact', () => {
  mkdirSync(data(), { recursive: true });
  expect(joined(old)).toMatchObject({ exitCode: 0, asked: [''] });
  expect(existsSync(data())).toBe(true);
});

test('restores the moved data folder if the member is a voting member', () => {
  mkdirSync(join(root, 'var/lib/etcd.slipway/member'), { recursive: true });
  expect(joined(old)).toMatchObject({ exitCode: 0, asked: ['kubeadm etcd-join'] });
  expect(existsSync(data())).toBe(true);
});

/** The first kubeadm call creates this member and its data, then times out waiting for etcd. */
const lateOnce = (member: string) => `[ ! -e ${root}/late ] || exit 0
touch ${root}/late; mkdir -p ${data()}; echo '${members(member)}' > ${root}/members
${tooLate}`;
const tooLate = `echo 'error: error execution phase etcd-join: error creating local etcd static pod manifest file: context deadline exceeded' >&2; exit 1`;

test('keeps a member that was promoted despite a timeout', () => {
  expect(joined('', lateOnce(old))).toMatchObject({ exitCode: 0, asked: ['kubeadm etcd-join'] });
  expect(existsSync(data())).toBe(true);
});

test('rejoins a learner whose promotion timed out', () => {
  const asked = ['kubeadm etcd-join', 'remove 22', 'kubeadm etcd-join'];
  expect(joined('', lateOnce(old.replace('}', ',"isLearner":true}')))).toMatchObject({ exitCode: 0, asked });
});

test('fails after three etcd timeouts, and immediately on other errors', () => {
  expect(joined('', tooLate)).toMatchObject({ exitCode: 1, asked: Array(3).fill('kubeadm etcd-join') });
  expect(joined('', 'echo "error: no token" >&2; exit 1')).toMatchObject({ exitCode: 1, asked: ['kubeadm etcd-join'] });
});

test('reports the failed kubeadm command and its exit status', () => {
  const { exitCode, said } = joined('', 'exit 3');
  expect(exitCode).toBe(3);
  // runWith replaces the script's first line.
  expect(act.split('\n')[Number(/failed in line (\d+)/.exec(said)?.[1]) - 1]).toContain('kubeadm join');
});

test('a reinstalled worker waits until its node name is available', () => {
  const worker = goldenRunbook('six-hosts-openeuler').steps.find(({ id }) => id === 'join-worker/node-4')?.act ?? '';
  const script = worker
    .replaceAll(/(?<![\w/])\/(etc\/kubernetes|var\/lib|run\/slipway)/g, `${root}/$1`)
    .replaceAll('@{sha256:', '{');
  for (const folder of ['etc/kubernetes/pki', 'run/slipway/join-worker'])
    mkdirSync(join(root, folder), { recursive: true });
  writeFileSync(join(root, 'etc/kubernetes/pki/ca.crt'), 'ca');
  const refusal = 'error: a Node with name "node-4" and status "Ready" already exists in the cluster.';
  const kubeadm = `case $1 in
  reset) echo reset >> ${root}/resets ;;
  join) [ -e ${root}/resets ] || { echo '${refusal}' >&2; exit 1; } ;;
esac`;
  const programs = { kubeadm, sleep: 'true', systemctl: 'true', kubectl: 'exit 1', ip: 'true', ctr: 'true' };
  const { exitCode, said } = runWith(programs, script);
  expect(said).toContain('still reports a node with this name as Ready');
  expect(exitCode).toBe(0);
  expect(readdirSync(join(root, 'run/slipway/join-worker'))).toEqual([]);
  expect(existsSync(join(root, 'etc/kubernetes/manifests'))).toBe(true);
  // Any other error fails the step immediately.
  rmSync(join(root, 'resets'));
  rmSync(join(root, 'var/lib/slipway/stamps'), { recursive: true });
  const other = runWith({ ...programs, kubeadm: 'echo "error: no token" >&2; exit 1' }, script);
  expect(other).toMatchObject({ exitCode: 1, said: expect.not.stringContaining('trying again') });
});
