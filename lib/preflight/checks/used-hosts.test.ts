import { describe, expect, test } from 'vitest';
import { samplePlan } from '@/lib/plan/samples';
import { type Plan, type PlanHost, storageSchema } from '@/lib/plan/schema';
import { hasNamespaceHosts, namespaceHost } from '@/lib/preflight/testing/namespace-host';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import { checkOf } from '../catalogue';
import type { HostCheck } from '../check';
import { standaloneScript } from '../host-script';
import { mayHoldVip } from './ownership';
import { contextOf, evaluateHostCheck } from './testing';

const check = (id: string) => checkOf(id) as HostCheck;
const contextWith = (change?: (plan: Plan) => void) =>
  contextOf({ plan: samplePlan(change, 'rainbond-three-hosts'), planId: 'p1' });
const fresh = contextWith();
const first = fresh.plan.hosts[0] as PlanHost;
const installedOn = ['10.0.0.11'];
const begun = { ...fresh, installedOn };
const write = (path: string, text = 'old') => `mkdir -p "$(dirname ${path})"; echo ${quote(text)} > ${path}\n`;
const units = '/etc/systemd/system';
const markers =
  write('/var/lib/slipway/stamps/join-begun', `${fresh.plan.name}\np1`) + write('/var/lib/slipway/stamps/join-worker');

async function hostWith(condition: string, id: string, context = fresh) {
  const host = await namespaceHost();
  host.must(condition);
  // Runs the script in a PID namespace, to hide the test machine's processes.
  const isolated = (script: string) => `unshare -pf --mount-proc bash -c ${quote(script)}`;
  const { script, fix } = check(id);
  const fixing = (before = '') =>
    isolated(
      `set -Eeuo pipefail\nsystemctl() { :; }\n${before}\n${fix?.script(context, first, { running: 0 })}\n${fix?.verify(context, first, {})}`,
    );
  return {
    ...host,
    fixing,
    look: () =>
      evaluateHostCheck(check(id), host.run(isolated(standaloneScript(script(context, first)))).stdout, context),
  };
}

describe.runIf(hasNamespaceHosts)('on real files', { timeout: 60_000 }, () => {
  test.each([
    ['leftover.settings', '/etc/default/kubelet', 'KUBELET_EXTRA_ARGS=--container-runtime=remote'],
    [
      'leftover.settings',
      `${units}/kubelet.service.d/0-cri.conf`,
      '[Service]\nEnvironment="NO_PROXY=a" "KUBELET_EXTRA_ARGS=--x"',
    ],
    [
      'leftover.settings',
      `${units}/containerd.service.d/override.conf`,
      '[Service]\nExecStart=\nExecStart=/opt/containerd',
    ],
    ['leftover.registries', '/etc/containerd/certs.d/docker.io/hosts.toml', '[host."https://old.example"]'],
    ['leftover.longhorn', '/var/lib/longhorn/longhorn-disk.cfg', '{"diskUUID":"1"}'],
    ['leftover.ceph', '/var/lib/rook/mon-a', 'keys'],
  ])('%s: reports %s and moves it aside with the fix', async (id, path, text) => {
    const host = await hostWith(write(path, text), id);
    expect(host.look()).toMatchObject({ state: 'finding', values: { items: path } });
    host.must(host.fixing());
    expect(host.look().state).toBe('passed');
    expect(host.must(`cat /var/lib/slipway/leftovers/*${path}`)).toBe(`${text}\n`);
  });

  test('leftover.settings ignores defaults, proxies, limits and Slipway’s own files', async () => {
    const files = [
      write('/etc/default/kubelet', '# flags\nKUBELET_EXTRA_ARGS=""'),
      write(
        `${units}/containerd.service.d/site.conf`,
        '[Service]\nEnvironment="HTTP_PROXY=http://p:1" "no_proxy=a,b"\nLimitNOFILE=9',
      ),
      ...['10-kubeadm', '20-resolv-conf', '20-slipway-data'].map((name) =>
        write(`${units}/kubelet.service.d/${name}.conf`),
      ),
    ];
    expect((await hostWith(files.join(''), 'leftover.settings')).look().state).toBe('passed');
  });

  const replica = write('/var/lib/longhorn/replicas/pvc-old/volume-head-000.img');

  test('leftover.longhorn moves data only within its disk and only while no containers are running', async () => {
    const host = await hostWith(
      `mkdir /var/lib/longhorn; mount -t tmpfs disk /var/lib/longhorn\n${replica}`,
      'leftover.longhorn',
    );
    expect(host.run(host.fixing('printf containerd-shim > /proc/$$/comm')).stderr).toContain('nothing is removed');
    expect(host.look()).toMatchObject({ severity: 'block' });
    host.must(host.fixing());
    expect(host.must('find /var/lib -name "*.img"')).toMatch(/^\/var\/lib\/longhorn\/slipway-leftovers\//);
  });

  test('leftover.longhorn preserves the data of a node whose containers are stopped', async () => {
    const host = await hostWith(replica + write('/etc/kubernetes/kubelet.conf'), 'leftover.longhorn');
    expect(host.run(host.fixing()).stderr).toContain('still a Kubernetes node');
    expect(host.must('ls /var/lib/longhorn/replicas')).toBe('pvc-old\n');
  });

  test('archived leftovers don’t fail the data folder check and survive a reset', async () => {
    const [folder, root, targets] = ['/var/lib/data', '/var/lib/data/slipway-mounts', '/var/lib/longhorn'];
    const source = `${root}/var-lib-longhorn`;
    const host = await hostWith(
      `mkdir ${folder}; mount -t tmpfs disk ${folder}\n${replica}${write(`${source}/replicas/old.img`)}${write(`${source}/logs/a`)}`,
      'leftover.longhorn',
      contextWith((plan) => Object.assign(plan, { dataFolder: folder })),
    );
    host.must(host.fixing());
    const state = scriptFile('lib/runbook/data-folder/state.sh', { folder, root, targets, disk: '' });
    expect(host.must(`${state}\npath_problem ${targets}`)).toBe('');
    host.must(
      `mount --bind ${source} ${targets}\n${replica}${scriptFile('lib/operations/reset/folders.sh')}\ndelete_data ${targets}`,
    );
    expect(host.must(`find ${source} -name '*.img' -printf %f`)).toBe('old.img');
  });

  test('leftover.longhorn distinguishes a cluster node from its clone', async () => {
    expect((await hostWith(markers + replica, 'leftover.longhorn', begun)).look().state).toBe('passed');
    expect((await hostWith(markers + replica, 'leftover.longhorn')).look()).toMatchObject({ severity: 'block' });
  });

  test('leftover.keepalived accepts this plan’s Keepalived before the host has joined', async () => {
    const foreign = write('/etc/keepalived/keepalived.conf');
    const own = foreign + write('/var/lib/slipway/stamps/keepalived.loaded');
    expect((await hostWith(own, 'leftover.keepalived', begun)).look().state).toBe('passed');
    expect((await hostWith(own, 'leftover.keepalived')).look().state).toBe('finding');
    expect((await hostWith(foreign, 'leftover.keepalived', begun)).look().state).toBe('finding');
  });

  test.each([
    ['10.0.0.11/24', 'finding'],
    ['10.0.0.11/32', 'finding'],
    ['192.168.1.5/24', 'passed'],
  ])('nic.static evaluates a lease of %s as %s', async (leased, state) => {
    const condition = `ip link add eth0 type bridge; ip address add ${leased} dev eth0 valid_lft 86400 preferred_lft 86400
${state === 'passed' ? 'ip address add 10.0.0.11/24 dev eth0' : ''}`;
    expect((await hostWith(condition, 'nic.static')).look().state).toBe(state);
  });
});

test('leftover.longhorn applies only to plans with Longhorn', () => {
  const applies = (kind: string) =>
    check('leftover.longhorn').appliesTo(
      contextWith((plan) => Object.assign(plan, { storage: storageSchema.parse({ kind }) })),
      first,
    );
  expect(['longhorn', 'none'].map(applies)).toEqual([true, false]);
});

test.each([
  ['active', 'enabled', 0, { risk: true, values: { state: 'running' } }],
  ['inactive', 'enabled', 0, { risk: true, values: { state: 'boot' } }],
  ['active', 'enabled', 1, { state: 'passed' }],
  ['inactive', 'disabled', 0, { state: 'passed' }],
])(
  'service.conflict.fapolicyd: evaluates a unit that is %s and %s with permissive = %i',
  (active, file, permissive, expected) => {
    const printed = `LoadState=loaded\nActiveState=${active}\nUnitFileState=${file}\n\nend-of-units\npermissive = ${permissive}\n`;
    expect(evaluateHostCheck(check('service.conflict.fapolicyd'), printed)).toMatchObject(expected);
  },
);

const listener = (port: number, cgroup: string) =>
  `owner \ntcp LISTEN 0 1 127.0.0.1:${port} *:* users:(("server",pid=7,fd=3))\nunit 7 0::/${cgroup}\nend`;

test.each([9009, 9180, 12379])('port.local.free reports the gateway’s private port %i', (port) => {
  expect(evaluateHostCheck(check('port.local.free'), listener(port, 'other.service'), begun)).toMatchObject({
    severity: 'block',
  });
});

test.each([
  ['mysql', 'warn'],
  ['mysql-replica', 'warn'],
  ['etcd', 'info'],
] as const)('thp.mode evaluates a host with the role %s as %s', (role, severity) => {
  expect(
    evaluateHostCheck(check('thp.mode'), 'thp [always] never', contextOf(), { ...first, roles: [role] }),
  ).toMatchObject({
    severity,
  });
});

describe('after this plan’s install has started', () => {
  const existing = contextWith(({ kubernetes }) =>
    Object.assign(kubernetes, { distribution: 'existing', cni: 'existing' }),
  );

  test.each([
    ['port.local.free', 'the node’s load balancer', fresh, listener(6443, 'slipway-balancer@api.service')],
    ['port.local.free', 'the gateway on an existing cluster', existing, listener(80, 'kubepods/pod1')],
    ['leftover.rainbond', 'its data on an existing cluster', existing, 'owner \nfound /opt/rainbond/data\nend'],
  ])('%s accepts %s', (id, _, context, printed) => {
    expect(evaluateHostCheck(check(id), printed, context)).toMatchObject({ severity: 'block' });
    expect(evaluateHostCheck(check(id), printed, { ...context, installedOn }).state).toBe('passed');
  });

  test('allows the VIP on a host that hasn’t joined yet, unless another plan owns the host', () => {
    expect(mayHoldVip(begun, first, 'owner \nconfigured keepalived')).toBe(true);
    expect(mayHoldVip(begun, first, 'owner x\nowner-id p2\nconfigured keepalived')).toBe(false);
  });

  test('allows Slipway’s Keepalived on an unowned host when the plan is loaded from a file', () => {
    const fromFile = { plan: fresh.plan };
    expect(mayHoldVip(fromFile, first, 'owner \nconfigured keepalived')).toBe(true);
    expect(mayHoldVip(fromFile, first, 'owner x\nconfigured keepalived')).toBe(false);
    expect(mayHoldVip(fromFile, first, 'owner ')).toBe(false);
  });

  test('allows only Slipway’s load balancer on an unowned host when the plan is loaded from a file', () => {
    const stateWith = (unit: string) =>
      evaluateHostCheck(check('port.local.free'), listener(6443, unit), { ...fresh, planId: '' }).state;
    expect(stateWith('slipway-balancer@api.service')).toBe('passed');
    expect(stateWith('haproxy.service')).toBe('finding');
  });

  test('disk.size doesn’t block on space already used by the installed images', () => {
    const size = check('disk.size');
    const rows = size.script(fresh, first).split(' ').length - 1;
    const df = (gb: number) => `Filesystem\n${`/dev/vda ext4 ${gb * 1e9} 1 ${20e9} 50% /\n`.repeat(rows)}`;
    expect(evaluateHostCheck(size, df(50), fresh)).toMatchObject({ severity: 'block' });
    expect(evaluateHostCheck(size, df(50), begun)).toMatchObject({ severity: 'info' });
    expect(evaluateHostCheck(size, df(25), begun)).toMatchObject({ severity: 'block' });
  });
});
