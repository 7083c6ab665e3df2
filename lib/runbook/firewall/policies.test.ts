import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { scriptFile } from '@/lib/text/script-file';
import { goldenRunbook } from '../testing';

test('policies allow ingress to Rainbond from plugins and MySQL, and to MySQL only from Rainbond', () => {
  const { files = [] } = goldenRunbook('closed').steps.find(({ action }) => action === 'network-policies') ?? {};
  const admitted = parseAllDocuments(files[0]?.content ?? '').map((document) => {
    const { metadata, spec } = document.toJS();
    return [metadata.namespace, JSON.stringify(spec.ingress).match(/(?<=metadata.name":")[^"]+/g)];
  });
  expect(Object.fromEntries(admitted)).toEqual({
    'longhorn-system': ['longhorn-system'],
    'slipway-database': ['slipway-database', 'rbd-system'],
    'rbd-system': ['rbd-system', 'rbd-plugins', 'slipway-database'],
  });
});

test.each([
  ['passes when only the private pod is blocked', 'open', 'public|probe.*) echo b', 0, /On b, a private pod is closed/],
  ['fails when nothing is enforced', 'open', '*) echo b', 1, /on b; .*denied connection succeeded.*nft_queue/],
  ['fails without replies', 'open', '*) :', 1, /on b; .*no replies.*xt_connlabel/],
  ['fails without DNS', 'open', 'public) echo b', 1, /on b; .*DNS name/],
  ['doesn’t count a dead pod as blocked', 'refused', 'public|probe.*) echo b', 1, /cannot reach the private test pod/],
  ['doesn’t count a failed exec as blocked', 'open', 'private) return 1 ;; *) echo b', 1, /NetworkPolicy on b;/],
])('NetworkPolicy verification %s', (_, fromHost, onB, code, message) => {
  const functions = scriptFile('lib/runbook/firewall/policies-test.sh', { test_pods: '', count: 2, domain: 'local' });
  const script = `${functions.replace('wait_for 90', 'wait_for 0')}
policies() { :; }; apply() { :; }; connects() { echo ${fromHost}; }
kubectl() {
  case $* in
    *'get pods'*) printf '%s\\n' {'a a','b b'}" \${2##*-}" ;;
    *'exec a'*) [ "\${!#}" = private ] || echo a ;;
    *'exec b'*) case \${!#} in ${onB} ;; esac ;;
  esac
}
test_policies 2>&1`;
  const { status, stdout } = spawnSync('bash', ['--norc', '-Eeuo', 'pipefail', '-c', script], { encoding: 'utf8' });
  expect({ status, stdout }).toEqual({ status: code, stdout: expect.stringMatching(message) });
});

test('a first install verifies the network and policies in parallel before installing storage', () => {
  const { steps } = goldenRunbook('closed');
  const needs = (name: string) => steps.find(({ action }) => action === name)?.needs.map((id) => id.split('/')[0]);
  expect(needs('network-policies')).toEqual(expect.arrayContaining(['verify-nodes', 'taints-and-labels', 'firewall']));
  expect(needs('network-policies')).not.toContain('verify-network');
  expect(needs('longhorn')).toEqual(expect.arrayContaining(['verify-network', 'network-policies']));
});
