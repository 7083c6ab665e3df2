import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect } from '@playwright/test';
import { type LabFacts, lab, labName } from '../testing/lab';

const bash = async (script: string) => (await promisify(execFile)('bash', ['-ec', script])).stdout;

/** Returns a script that prints the targets that accept a connection. Works in bash and BusyBox. */
const tryAll = (attempt: string, targets: string[]) =>
  `for t in ${targets.join(' ')}; do { ${attempt} && echo $t; } 2> /dev/null & done; wait`;
const byBash = `timeout 4 bash -c "exec 3<> /dev/tcp/\${t%:*}/\${t##*:}"`;
// nc exits with 1 when it can't connect.
const byNc = `{ timeout 6 nc -w 4 \${t%:*} \${t##*:} < /dev/null > /dev/null; [ $? != 1 ]; }`;

const sorted = (text: string) => text.split('\n').filter(Boolean).sort();
const at = (addresses: string[], ports: number[]) =>
  addresses.flatMap((each) => ports.map((port) => `${each}:${port}`));
const fromHost = async (node: string, targets: string[]) => sorted(await lab.ssh(node, tryAll(byBash, targets)));

/** Returns the targets reachable from a client on the lab's bridge that is outside all admin networks. */
export async function reachableFromOutside({ hosts }: LabFacts, targets: string[]): Promise<string[]> {
  const address = '198.51.100.9';
  const name = `out-${hosts[0]?.address.split('.').slice(1, 3).join('-')}`;
  const routes = (verb: string) =>
    Promise.all(hosts.map((host) => lab.ssh(labName(host), `ip route ${verb} ${address} dev host0`)));
  try {
    await routes('replace');
    await bash(`bridge=$(ip -o route get ${hosts[0]?.address} | sed 's/.* dev \\([^ ]*\\).*/\\1/')
ip netns add ${name}
ip link add ${name} up master "$bridge" type veth peer name eth0 netns ${name}
ip -n ${name} address add ${address}/32 dev eth0
ip -n ${name} link set eth0 up
ip -n ${name} route add default dev eth0`);
    return sorted(await bash(`ip netns exec ${name} bash -c '${tryAll(byBash, targets)}'`));
  } finally {
    await bash(`ip link delete ${name} || true; ip netns delete ${name} || true`);
    await routes('delete');
  }
}

export async function fromPod(node: string, targets: string[], namespace = 'default'): Promise<string[]> {
  const image = await lab.kubectl(
    node,
    "-n kube-flannel get daemonset kube-flannel-ds -o 'jsonpath={.spec.template.spec.containers[0].image}'",
  );
  const nodeName = (await lab.ssh(node, 'hostname')).trim();
  const overrides = JSON.stringify({ spec: { nodeName, terminationGracePeriodSeconds: 0 } });
  const kubectl = (words: string) => lab.kubectl(node, `-n ${namespace} ${words}`);
  try {
    await kubectl(`run neighbour --image=${image} --overrides='${overrides}' --command -- sleep 600`);
    await kubectl('wait --for=condition=Ready pod/neighbour --timeout=120s');
    return sorted(await kubectl(`exec neighbour -- sh -c '${tryAll(byNc, targets)}'`));
  } finally {
    await kubectl('delete pod neighbour --ignore-not-found');
  }
}

/** The network namespaces of a node's pods. */
const podNamespaces = async (node: string) => sorted(await lab.ssh(node, 'ls /run/netns | grep ^cni-'));

/** The network namespace of a node's oldest pod. Younger ones include the install's test pods, which may be terminating. */
export const oldestPodNamespace = async (node: string) =>
  (await lab.ssh(node, 'ls -tr /var/lib/cni/results/*-eth0 | xargs grep -ohF "$(ls /run/netns)"')).split('\n')[0];

/**
 * Lists the private services of a node and its pods that respond on IPv6 link-local addresses, as seen from a pod. The
 * lab disables these addresses only on this machine: new network namespaces use the kernel's IPv6 defaults.
 */
async function linkLocalServices(node: string): Promise<string[]> {
  const answering = (device: string, ports: number[]) =>
    `own=$(ip -6 -o address show dev ${device} scope link | grep -o "fe80[^/]*" | head -n 1); ${tryAll(byBash, at([`$own%${device}`], ports))}`;
  const inPods = (await podNamespaces(node)).map(
    (name) => `ip netns exec ${name} bash -c '${answering('eth0', [6060, 7070, 8888, 9000])}'`,
  );
  const ofPods = sorted(await lab.ssh(node, `${inPods.join('; ')}; true`));
  const ofHost = sorted(await lab.ssh(node, answering('cni0', [6060, 7070, 10250])));
  expect(ofPods, 'pods that answer over IPv6').not.toEqual([]);
  expect(ofHost, 'host ports that answer over IPv6').not.toEqual([]);
  return [...ofPods, ...ofHost.map((each) => each.replace('%cni0', '%eth0'))];
}

/**
 * Expects external clients and application pods to reach only public ports. As a control, each private target is first
 * reached from an allowed client. Needs the three-host Rainbond cluster with all hosts up.
 *
 * @param entry the applications' virtual IP
 */
export async function expectPrivatePortsClosed(facts: LabFacts, entry: string): Promise<void> {
  const hosts = facts.hosts.map(({ address }) => address);
  const open = at([entry, ...hosts], [80, 443]).sort();
  const forAdmins = at([entry, ...hosts], [6060, 7070, 8443]).sort();
  const api = at([facts.vip, ...hosts], [6443]).sort();
  const forHosts = at(hosts, [2379, 3306, 3380]).sort();
  const local = at(hosts, [12379]);
  const service = async (namespace: string, name: string, port: number) =>
    `${await lab.kubectl('node1', `-n ${namespace} get service ${name} -o 'jsonpath={.spec.clusterIP}'`)}:${port}`;
  const services = await Promise.all([
    service('rbd-system', 'rbd-api-api-inner', 8888),
    service('rbd-system', 'rbd-api-websocket', 6060),
    service('rbd-system', 'minio-service', 9000),
    service('slipway-database', 'mysql', 3306),
  ]);
  const all = [...open, ...forAdmins, ...api, ...forHosts, ...local];

  expect(await fromHost('node1', [...all, ...services]), 'from a host').toEqual(
    [...open, ...forAdmins, ...api, ...forHosts, `${hosts[0]}:12379`, ...services].sort(),
  );
  expect(sorted(await bash(tryAll(byBash, all))), 'from an admin network').toEqual(
    [...open, ...forAdmins, ...api].sort(),
  );
  expect(await reachableFromOutside(facts, all), 'from outside').toEqual(open);
  const linkLocal = await linkLocalServices('node2');
  expect(await fromPod('node2', [...all, ...services, ...linkLocal]), 'from a pod').toEqual([...open, ...api].sort());
  await lab.kubectl('node2', 'create namespace rbd-plugins');
  try {
    await lab.kubectl('node2', '-n rbd-plugins wait --for=create serviceaccount/default');
    expect(await fromPod('node2', services, 'rbd-plugins'), 'from a plugin').toEqual(services.slice(0, -1).sort());
  } finally {
    await lab.kubectl('node2', 'delete namespace rbd-plugins --wait=false');
  }
}
