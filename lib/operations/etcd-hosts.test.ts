import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { withoutHost } from '@/lib/plan/hosts/without-host';
import { withEtcdTopology } from '@/lib/plan/kubernetes/etcd-layout';
import type { PlanHost } from '@/lib/plan/schema';
import { runWith } from '@/lib/runbook/kubernetes/testing/host';
import type { Runbook } from '@/lib/runbook/runbook';
import { goldenInput, goldenRunbook } from '@/lib/runbook/testing';
import { compileBackup } from './back-up-etcd/compile';
import { compileRemoval } from './remove-host/compile';
import type { PreRemovalState } from './remove-host/inspect';
import { refusalFromClusterState } from './remove-host/judge';
import { refusedByPlan } from './remove-host/refused-by-plan';
import { compileRenewal } from './renew-certificates/compile';
import { compileRestore } from './restore-etcd/compile';

const { plan, facts } = goldenInput('etcd-hosts');
const planes = ['node-1', 'node-2'];
const members = ['node-3', 'node-4', 'node-5'];
const named = (name: string) => plan.hosts.find((host) => host.name === name) as PlanHost;
const hostsOf = ({ steps }: Runbook, action: string) =>
  steps.flatMap((step) => (step.action === action ? [step.host] : []));
const stepOf = ({ steps }: Runbook, id: string) => {
  const found = steps.find((step) => step.id === id);
  if (!found) throw new Error(`no step ${id}`);
  return found;
};
const snapshot = { id: 'one', artifact: 'plan/one.sealed', sha256: '0'.repeat(64), bytes: 1 };

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'slipway-etcd-hosts-'));
});
afterEach(() => rmSync(root, { recursive: true }));
const here = (text: string) => text.replaceAll(/(?<![\w/])\/(etc\/kubernetes|var\/lib|run\/slipway)/g, `${root}/$1`);
const put = (path: string, content: string) => {
  mkdirSync(join(root, path, '..'), { recursive: true });
  writeFileSync(join(root, path), content);
};
const read = (path: string) => readFileSync(join(root, path), 'utf8');

describe('certificate renewal', () => {
  const runbook = compileRenewal(plan, [named('node-1')]);

  test('renews etcd server and client certificates before waiting for any control plane', () => {
    expect(hostsOf(runbook, 'renew-etcd')).toEqual([...members, ...planes]);
    expect(stepOf(runbook, 'renew-expired/node-1').needs).toHaveLength(5);
    expect(stepOf(runbook, 'back-up-etcd/node-1').observe).not.toContain('etcd.yaml');
  });

  /** Runs the step on a control plane whose etcd CA has this key. */
  function renewed(key: string) {
    put('run/slipway/renew-etcd/authority', 'ab'.repeat(32));
    put('theirs', key.repeat(32));
    put('etc/kubernetes/pki/apiserver-etcd-client.crt', 'old');
    const kubeadm = `cd ${root}/run/slipway/renew-etcd/pki
openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout $4.key -subj /CN=client | openssl x509 -req -CA etcd/ca.crt -CAkey etcd/ca.key -set_serial 1 > $4.crt`;
    const act = here(stepOf(runbook, 'renew-etcd/node-1').act);
    const installed = `etcd_authority ${root}/etc/kubernetes/pki/etcd ${root}/theirs\n`;
    return runWith({ kubeadm }, act.replace(/^folder=/m, `${installed}folder=`));
  }

  test('installs a certificate signed by the existing CA, and deletes temporary keys', () => {
    expect(renewed('ab').exitCode).toBe(0);
    expect(read('etc/kubernetes/pki/apiserver-etcd-client.crt')).toContain('BEGIN CERTIFICATE');
    expect(existsSync(join(root, 'run/slipway/renew-etcd/pki'))).toBe(false);
  });

  test('renewal changes nothing if another plan created the etcd CA', () => {
    expect(renewed('cd')).toEqual({ exitCode: 1, said: expect.stringContaining('not installed by this plan') });
    expect(read('etc/kubernetes/pki/apiserver-etcd-client.crt')).toBe('old');
  });
});

describe('etcd restore', () => {
  test('stops all hosts, restores the etcd hosts, and starts control planes once all members are healthy', () => {
    const runbook = compileRestore(plan, members.map(named), snapshot);
    expect(hostsOf(runbook, 'restore-etcd-stop')).toEqual([...members, ...planes]);
    expect(hostsOf(runbook, 'restore-etcd-data')).toEqual(members);
    expect(hostsOf(runbook, 'restore-etcd-start')).toEqual(planes);
    expect(stepOf(runbook, 'restore-etcd-start/node-2').needs).toEqual(
      members.map((name) => `restore-etcd-vote/${name}`),
    );
  });

  test('keeps all control planes and their Nodes when only one etcd host remains', () => {
    const runbook = compileRestore(plan, [named('node-4')], snapshot);
    expect(runbook.hosts.map(({ name }) => name)).toEqual(['node-4', ...planes]);
    expect(stepOf(runbook, 'restore-etcd-prepare/node-4').act).toContain("others='10.0.0.13 10.0.0.15'");
    expect(stepOf(runbook, 'restore-etcd-start/node-1').act).toContain('member=10.0.0.14');
    expect(stepOf(runbook, 'restore-etcd-proof/node-1').act).toContain("lost=''");
    expect(runbook.begins).toBeUndefined();
  });
});

describe('host removal', () => {
  test('removing a control plane leaves dedicated etcd hosts unchanged and expects no Nodes for them', () => {
    expect(refusedByPlan(plan, 'node-2')).toBeNull();
    const runbook = compileRemoval({
      ...{ plan, facts, host: named('node-2'), runner: named('node-1'), gone: false },
      ...{ away: [], alone: [], forced: [], volumes: [] },
    });
    expect(hostsOf(runbook, 'remove-member')).toEqual([]);
    expect(stepOf(runbook, 'remove-verify/node-1').verify).toContain("nodes='node-1 node-6'");
  });

  const member = { plan, facts, host: named('node-3'), runner: named('node-1'), voter: named('node-5') };

  test('removing an etcd host reconfigures the API servers first and uses a remaining member', () => {
    expect(refusedByPlan(plan, 'node-3')).toBeNull();
    const runbook = compileRemoval({ ...member, gone: false, away: [], alone: [], forced: [], volumes: [] });
    expect(runbook.steps.slice(0, 5).map(({ id }) => id)).toEqual([
      ...['back-up-etcd/node-1', 'etcd-servers/node-1', 'etcd-servers/node-2'],
      ...['remove-member/node-1', 'remove-clean/node-3'],
    ]);
    expect(hostsOf(runbook, 'remove-node')).toEqual([]);
    expect(stepOf(runbook, 'etcd-servers/node-2').act).toMatch(
      /servers='?https:..10.0.0.14:2379,https:..10.0.0.15:2379/,
    );
    expect(stepOf(runbook, 'remove-member/node-1').act).toContain('own=10.0.0.15');
  });

  test('refuses to remove an etcd host that is the last member or is needed for quorum', () => {
    const look = {
      nodes: {},
      members: {},
      etcd: { 'node-3': true, 'node-4': true, 'node-5': false },
    } as unknown as PreRemovalState;
    expect(refusalFromClusterState(plan, named('node-3'), false, look, '')).toMatchObject([{ code: 'majority' }]);
    expect(refusalFromClusterState(plan, named('node-5'), true, look, 'timeout')).toEqual([]);
    expect(refusedByPlan(withoutHost(withoutHost(plan, 'node-4'), 'node-5'), 'node-3')?.code).toBe('last-etcd');
  });
});

describe('API server etcd endpoints', () => {
  const manifest = 'etc/kubernetes/manifests/kube-apiserver.yaml';
  const urls = (...last: number[]) => last.map((byte) => `https://10.0.0.${byte}:2379`);
  const listed = (last: number[]) =>
    urls(...last)
      .map((url) => `    - ${url}\n`)
      .join('');
  const notes = (...last: number[]) =>
    `etcd:\n  external:\n    endpoints:\n${listed(last)}    httpEndpoints:\n${listed(last)}    keyFile: key\nkind: ClusterConfiguration\n`;
  const { observe, act } = stepOf(goldenRunbook('etcd-hosts'), 'etcd-servers/node-2');

  /** Runs a script on a mock control plane whose API server follows its manifest. */
  const run = (script: string) =>
    runWith(
      {
        ss: `sed -n 's/^ *- //p' ${root}/${manifest} | tr '\\n' '\\0' > ${root}/7/cmdline; echo '"kube-apiserver",pid=7'`,
        kubectl: `case $3 in get) cat ${root}/notes ;; create) printf %s "\${6#*Configuration=}" > ${root}/notes ;; *) cat ;; esac`,
        curl: 'printf 200',
      },
      here(script).replace('/proc/', `${root}/`),
    );
  const uses = (...last: number[]) => {
    put('7/cmdline', '');
    put(manifest, `    - kube-apiserver\n    - --etcd-servers=${urls(...last).join(',')}\n    - --v=1\n`);
    put('notes', notes(...last));
  };

  test('adding an etcd host updates the API server and the kubeadm-config ConfigMap', () => {
    uses(13, 14);
    expect(run(observe).exitCode).toBe(1);
    expect(run(act).exitCode).toBe(0);
    expect(read(manifest)).toBe(
      `    - kube-apiserver\n    - --etcd-servers=${urls(13, 14, 15).join(',')}\n    - --v=1\n`,
    );
    expect(read('notes')).toBe(notes(13, 14, 15));
    expect(run(observe).exitCode).toBe(0);
  });

  test('skips an API server that is not installed yet or differs only in etcd member order', () => {
    expect(run(observe).exitCode).toBe(0);
    uses(15, 13, 14);
    expect(run(observe).exitCode).toBe(0);
  });
});

describe('external etcd', () => {
  const existing = withEtcdTopology(goldenInput('upgrade-existing').plan, true);
  const [first, worker] = [existing.hosts[0], existing.hosts.at(-1)] as [PlanHost, PlanHost];

  test('backs up external etcd using the API server’s endpoints and certificates', () => {
    const flags = [
      'servers=https://etcd.example:12379',
      'cafile=/ssl/ca.pem',
      'certfile=/ssl/a.pem',
      'keyfile=/ssl/a.key',
    ];
    put('etc/kubernetes/manifests/kube-apiserver.yaml', flags.map((flag) => `    - --etcd-${flag}\n`).join(''));
    const curl = `echo "$*" >> ${root}/asked; echo '{"leader":"5","blob":"aGk="}'`;
    const [backup] = compileBackup(existing, { host: first, newest: null }).steps;
    expect(runWith({ curl }, here(backup?.keeps?.read ?? ''))).toEqual({ exitCode: 0, said: 'hi' });
    expect(read('asked')).toMatch(
      /--cacert .ssl.ca.pem --cert .ssl.a.pem --key .ssl.a.key .* https:..etcd.example:12379.v3.maintenance.snapshot\n$/,
    );
  });

  test('preserves external etcd data on a removed host', () => {
    const runbook = compileRemoval({
      ...{ plan: existing, facts, host: worker, runner: first, gone: false },
      ...{ away: [], alone: [], forced: [], volumes: [], foreign: { endpoint: '', etcdData: null } },
    });
    const { observe, act, verify } = stepOf(runbook, `remove-clean/${worker.name}`);
    expect(observe + act + verify).not.toContain('/var/lib/etcd');
  });

  test('certificate renewal continues if external etcd rejects the snapshot request', () => {
    const { steps } = compileRenewal(existing);
    expect(steps[0]).toMatchObject({ action: 'back-up-etcd', precedes: [steps[1]?.id] });
    expect(steps[1]?.needs).toEqual([]);
  });
});

describe('Kubernetes upgrade with dedicated etcd hosts', () => {
  const runbook = goldenRunbook('upgrade-etcd-hosts');

  test('upgrades one member at a time, patch release first, and then the control planes', () => {
    const changes = runbook.steps.filter(({ phase, action }) => phase === 'upgrade-etcd' && action !== 'renew-etcd');
    expect(changes.map(({ id }) => id)).toEqual([
      ...members.map((name) => `upgrade-etcd/${name}`),
      ...members.flatMap((name) =>
        ['container-runtime', 'kubelet', 'upgrade-etcd-host'].map((action) => `${action}/${name}`),
      ),
    ]);
    expect(changes.map(({ needs }) => needs)).toEqual([
      ['back-up-etcd/node-1'],
      ...changes.slice(0, -1).map(({ id }) => [id]),
    ]);
    expect(stepOf(runbook, 'upgrade-control-plane/node-1').needs).toContain('upgrade-etcd-host/node-5');
    expect(hostsOf(runbook, 'renew-etcd')).toEqual([...members, ...planes]);
  });

  /** Runs the patch upgrade on a host where only these etcd versions can start. */
  function patched(starts: string) {
    const manifest = 'etc/kubernetes/manifests/etcd.yaml';
    put(manifest, '    image: registry.example:5000/etcd:3.6.8-0\n');
    const version = `version=$(grep -oE 'etcd:(${starts})' ${root}/${manifest} | cut -d: -f2)`;
    const programs = {
      ss: `${version}; [ -z "$version" ] || echo "\\"etcd\\",pid=\${version//./}"`,
      curl: `${version}; echo '{"leader":"5","version":"'$version'","members":[{"ID":"1","name":"a","peerURLs":["u"]}]}'`,
      sleep: 'true',
    };
    const act = here(stepOf(runbook, 'upgrade-etcd/node-3').act).replaceAll('wait_for 300', 'wait_for 0');
    return { ...runWith({ ...programs, kubectl: 'true' }, act), manifest: read(manifest) };
  }

  test('changes only the image tag for a patch release', () => {
    expect(patched('3.6.8|3.6.17')).toMatchObject({
      exitCode: 0,
      manifest: '    image: registry.example:5000/etcd:3.6.17-0\n',
    });
  });

  test('rolls back etcd if the new version fails to start', () => {
    expect(patched('3.6.8')).toEqual({
      ...{ exitCode: 1, said: expect.stringMatching(/Rolling back to \S*etcd:3\.6\.8-0\./) },
      manifest: '    image: registry.example:5000/etcd:3.6.8-0\n',
    });
  });
});
