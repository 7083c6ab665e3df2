import { randomUUID } from 'node:crypto';
import { expect } from '@playwright/test';
import { lab } from '../testing/lab';

const pki = '/etc/kubernetes/pki/etcd';
const auditLog = '/var/log/kubernetes/audit/audit.log';
const lines = (text: string) => text.split('\n').filter(Boolean);
const ownApi = '--server https://127.0.0.1:6443 --tls-server-name kubernetes';

/**
 * Expects a Secret to be encrypted in etcd, readable through every API server, and audited without its value. Call this
 * function again after adding or replacing a control plane.
 *
 * @param nodes control planes that run etcd
 */
export async function expectEncryptionAndAudit(nodes: string[]): Promise<void> {
  const [first = 'node1'] = nodes;
  const [name, word] = [`proof-${randomUUID()}`, randomUUID()];
  const encoded = Buffer.from(word).toString('base64');
  await lab.kubectl(first, `${ownApi} create secret generic ${name} --from-literal=word=${word}`);
  const key = Buffer.from(`/registry/secrets/default/${name}`).toString('base64');
  const answer = await lab.ssh(
    first,
    `curl -sSf --cacert ${pki}/ca.crt --cert ${pki}/peer.crt --key ${pki}/peer.key -d '{"key":"${key}"}' https://127.0.0.1:2379/v3/kv/range`,
  );
  const stored = Buffer.from(JSON.parse(answer).kvs[0].value, 'base64').toString('latin1');
  expect(stored).toMatch(/^k8s:enc:secretbox:/);
  expect(stored).not.toContain(word);
  for (const node of nodes) {
    expect(await lab.kubectl(node, `${ownApi} get secret ${name} -o 'jsonpath={.data.word}'`)).toBe(encoded);
    await expect.poll(() => lab.ssh(node, `grep ${name} ${auditLog} || true`)).toContain('"verb":"get"');
    expect(await lab.ssh(node, `grep -e ${word} -e '${encoded}' -e requestObject ${auditLog} || true`)).toBe('');
  }
  await lab.kubectl(first, `delete secret ${name}`);
}

/** Expects `kubectl top` to report every node and the kube-system pods. */
export async function expectMetrics(nodes: string[]): Promise<void> {
  const top = (what: string) => lab.kubectl(nodes[0] ?? 'node1', `top ${what} --no-headers`).catch(String);
  const measured = async () => lines(await top('nodes')).filter((line) => /^\S+ +[1-9]\d*m /.test(line));
  await expect.poll(measured, { timeout: 90_000 }).toHaveLength(nodes.length);
  await expect.poll(() => top('pods -n kube-system'), { timeout: 60_000 }).toMatch(/^coredns-\S+ +\d+m +\d+Mi/m);
}

const podFields = `{.metadata.name} {.spec.nodeName} {.spec.tolerations[?(@.key=="node.kubernetes.io/unreachable")].tolerationSeconds}`;

async function podsOf(node: string, namespace: string, selector: string) {
  const listed = await lab.kubectl(
    node,
    `-n ${namespace} get pods -l ${selector},pod-template-hash -o 'jsonpath={range .items[*]}${podFields}{"\\n"}{end}'`,
  );
  return lines(listed).map((line) => {
    const [name = '', host = '', seconds = ''] = line.split(' ');
    return { name, host, seconds };
  });
}

/**
 * Expects platform replicas to be spread across hosts, with a short unreachable toleration and a budget that allows one
 * disruption. User pods must get the plan's toleration.
 */
export async function expectSpreadAndBudgets(rainbond: boolean, node = 'node1'): Promise<void> {
  const components = rainbond ? ['rainbond-operator', 'rbd-worker', 'rbd-hub', 'rbd-app-ui'] : [];
  const workloads = [
    { namespace: 'kube-system', name: 'coredns', selector: 'k8s-app=kube-dns' },
    { namespace: 'kube-system', name: 'metrics-server', selector: 'k8s-app=metrics-server' },
    ...components.map((name) => ({ namespace: 'rbd-system', name, selector: `name=${name}` })),
  ];
  for (const { namespace, name, selector } of workloads) {
    const allowed = () =>
      lab.kubectl(node, `-n ${namespace} get pdb ${name} -o 'jsonpath={.status.disruptionsAllowed}'`);
    await expect.poll(allowed, { message: `budget of ${name}`, timeout: 90_000 }).toBe('1');
    const pods = await podsOf(node, namespace, selector);
    expect(new Set(pods.map(({ host }) => host)).size, `hosts of ${name}`).toBeGreaterThan(1);
    expect(new Set(pods.map(({ seconds }) => seconds)), `toleration of ${name}`).toEqual(new Set(['3']));
  }
  if (rainbond) expect(await podsOf(node, 'rbd-system', 'name=rbd-api')).toMatchObject([{ seconds: '3' }]);
  const own = `run mine --image=none --labels=name=rbd-mq --dry-run=server -o 'jsonpath={.spec.tolerations[*].tolerationSeconds}'`;
  expect(await lab.kubectl(node, own)).toBe('300 5');
}
