import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, type Locator, type Page, test } from '@playwright/test';
import type { Report } from '@/lib/preflight/result';
import { startWriting } from './api-writer';
import { breakOff } from './break-off';
import { type RunningConsole, startConsole } from './console';
import {
  acceptAnew,
  addHost,
  artifacts,
  checkHosts,
  createOwner,
  install,
  onlinePlanForLab,
  pageErrors,
  planAddress,
  reload,
  review,
  saved,
} from './journey';
import { type LabFacts, lab } from './lab';
import { type LabUpstream, labUpstream, toUpstream } from './lab-upstream';
import {
  backUpEtcd,
  heldPods,
  installZstd,
  nextBundle,
  nextVersion,
  reviewRemoval,
  startRemoval,
  startRestore,
  startTyped,
  whileWriting,
} from './operations';
import { processors } from './processors';
import { endsWell, expectWholeLog, lastStored, linesInPage, readLikeAPerson, scrollUpAndBack } from './run-log';
import type { Writer } from './writer';

/**
 * The whole way: three bare hosts become a highly available cluster from the browser, while the console is killed in the middle and
 * every SSH connection is cut once. Then, from outside the product: the cluster is what the page says, and it survives
 * the loss of the host that holds the VIP.
 */
test.describe.configure({ mode: 'serial' });

let facts: LabFacts;
let upstream: LabUpstream;
let running: RunningConsole;
let page: Page;
let errors: string[];
/** The file that a user downloads. */
let kubeconfig = '';
/** Every operation is broken off once, which takes some minutes more. Without it only the renewal of certificates is. */
const breaksAll = process.env.SLIPWAY_E2E_BREAK === '1';

test.beforeAll(async ({ browser }) => {
  processors.take();
  await lab.run('bundle', 'standin');
  facts = await lab.fresh(3);
  upstream = await labUpstream(facts);
  running = await startConsole(toUpstream);
  page = await browser.newPage();
  errors = pageErrors(page);
});
test.afterAll(async () => {
  processors.release();
  await lab.end(running, page, upstream);
});

/** What must never be in a log, each with something that it has to find. */
const secrets = [
  { shape: /\b[a-z0-9]{6}\.[a-z0-9]{16}\b/, example: 'kubeadm join --token abcdef.0123456789abcdef' },
  { shape: /certificate-?key\s*:?\s*[0-9a-f]{64}/i, example: `--certificate-key ${'0f'.repeat(32)}` },
  { shape: /-----BEGIN [A-Z ]*PRIVATE KEY-----/, example: '-----BEGIN RSA PRIVATE KEY-----' },
  { shape: /LS0tLS1CRUdJTi[A-Za-z0-9+/]{20}/, example: btoa('-----BEGIN EC PRIVATE KEY-----\nMHcC') },
];
const succeeded = () => page.getByText('Kubernetes runs on 3 nodes');

test('the owner makes an account, and three hosts become a plan that nothing blocks', async () => {
  await createOwner(page, running.ownerLink);
  await onlinePlanForLab(page, facts, upstream);
  await expect(page.getByText(/blocking finding/)).toHaveCount(0);
  await saved(page);
});

test('the review shows what will run on each host, with the overrides merged', async () => {
  await review(page);
  for (const host of facts.hosts) await expect(page.getByText(host.name, { exact: true }).first()).toBeVisible();
  await page.getByPlaceholder('Find in all files').fill('failCgroupV1');
  await expect(page.getByText(/Found in \d+ file/)).toBeVisible();
  await page.getByPlaceholder('Find in all files').fill('');
});

test('the install ends by itself though the console is killed and every SSH connection cut', async () => {
  upstream.asked();
  upstream.misbehave({ path: 'amd64/kubelet', kind: 'cut', after: 20_000_000, times: 1 });
  await install(page);
  await scrollUpAndBack(page);
  // The moment at which most can go wrong: the first control plane is there, and another is joining it.
  await expect.poll(() => acts('node1', 'kubeadm-init', 'ended'), { timeout: 15 * 60_000 }).toHaveLength(1);
  await expect
    .poll(async () => [...(await acts('node2', 'join-*', 'running')), ...(await acts('node3', 'join-*', 'running'))], {
      timeout: 15 * 60_000,
      intervals: [200],
    })
    .not.toEqual([]);
  await running.kill();
  const before = running.output().length;
  await running.restart();
  expect(running.output().slice(before)).toContain('PostgreSQL taken over, it was still running');
  const lines = await lastStored(page);
  await expect.poll(() => lastStored(page)).toBeGreaterThan(lines);
  // The first lines of a new console may come before it has a connection that could be cut: cut until one was.
  const lost = async () => {
    await lab.run('drop-ssh');
    await page.waitForTimeout(1500);
    return (await linesInPage(page)).filter(({ text }) => /^connection to node\d lost/.test(text)).length;
  };
  await expect.poll(lost, { intervals: [500] }).toBeGreaterThan(0);
  await endsWell(page, succeeded());
  // What had arrived before the cut wasn't fetched again.
  expect(upstream.asked().filter((request) => request.includes('amd64/kubelet'))).toEqual([
    expect.stringMatching(/kubelet 200$/),
    expect.stringMatching(/kubelet bytes=\d{8}- 206$/),
  ]);
});

test('no act ran twice, and after a reload the log has every line once', async () => {
  await expectWholeLog(page);
  const started = await startedUnits();
  expect(started.length).toBeGreaterThan(10);
  expect(new Set(started).size).toBe(started.length);
});

test('nodes becoming Ready, pods and events are told by Kubernetes itself', async () => {
  const told = (await linesInPage(page)).filter(({ step }) => step === 'kubernetes').map(({ text }) => text);
  for (const host of facts.hosts)
    expect(told.filter((text) => new RegExp(`^node ${host.name}: (joined, )?Ready$`).test(text))).not.toEqual([]);
  expect(told.filter((text) => /coredns-\S+: Ready/.test(text))).not.toEqual([]);
  expect(
    told.filter((text) =>
      /^pod \S+: (Warning )?(Scheduled|Pulled|Created|Started|Killing|Unhealthy|BackOff)\b/.test(text),
    ),
  ).not.toEqual([]);
});

test('the log can be filtered and searched, with few rows in the document', async () => {
  await readLikeAPerson(page, await linesInPage(page), 'node2');
});

test('the kubeconfig that is downloaded names the VIP as server', async () => {
  const waiting = page.waitForEvent('download');
  await page.getByRole('link', { name: 'Download kubeconfig' }).first().click();
  kubeconfig = await (await waiting).path();
  const text = await readFile(kubeconfig, 'utf8');
  expect(text).toContain(`server: https://${facts.vip}:6443`);
  expect(text).toContain('client-key-data:');
});

/** Steps of that name (a shell pattern) whose act runs on the host, or has ended there: read on the host itself. */
async function acts(node: string, step: string, state: 'running' | 'ended'): Promise<string[]> {
  const found = await lab.ssh(
    node,
    `for d in /var/lib/slipway/*/runs/*/${step}~${node}/*; do [ -e $d/started ] || continue; [ -e $d/exit ] && s=ended || s=running; [ $s = ${state} ] && basename $(dirname $d); done; true`,
  );
  return found.trim().split('\n').filter(Boolean);
}

/** "host unit" for every transient unit that systemd started for Slipway, from the hosts' own journals. */
async function startedUnits(): Promise<string[]> {
  const all: string[] = [];
  for (const host of facts.hosts) {
    const claims = await lab.ssh(host.name, "find /var/lib/slipway -path '*/runs/*' -name started | sort");
    all.push(
      ...claims
        .trim()
        .split('\n')
        .filter(Boolean)
        .map((claim) => `${host.name} ${claim.replace(/\/\d+\/started$/, '')}`),
    );
  }
  return all;
}

test('kubectl sees three nodes Ready and etcd three voting members', async () => {
  const nodes = await lab.kubectl('node1', "get nodes --no-headers | awk '{print $2}'");
  expect(nodes.trim().split('\n')).toEqual(['Ready', 'Ready', 'Ready']);
  expect(await lab.votingMembers()).toBe(3);
});

test('nothing of the run’s secrets is left on the hosts or in the log', async () => {
  for (const host of facts.hosts) {
    const left = await lab.ssh(host.name, 'find /run/slipway -type f 2>/dev/null | wc -l');
    expect(left.trim()).toBe('0');
  }
  const text = (await linesInPage(page)).map((line) => line.text).join('\n');
  for (const { shape, example } of secrets) {
    expect(example).toMatch(shape);
    expect(text).not.toMatch(shape);
  }
  // What was taken out left its mark, so the log did go through that.
  expect(text).toContain('[redacted]');
});

test('running the finished install again changes nothing', async () => {
  const before = await startedUnits();
  await page.goto(page.url().replace(/\/runs\/.*/, '/review'));
  await expect(page.getByRole('button', { name: 'Run again on 3 hosts' })).toBeEnabled();
  const pressed = await install(page);
  await expect(page.getByText('Nothing had to be changed')).toBeVisible();
  console.log(`second run: ${((Date.now() - pressed) / 1000).toFixed(1)} s (wanted: under 20 s)`);
  await expect(page.getByText(/^All \d+ steps were up to date\./)).toBeVisible();
  expect(await startedUnits()).toEqual(before);
});

test('preflight on the installed cluster finds nothing that blocks: its ports, its VIP and its files are this plan’s own', async () => {
  const plan = planAddress(page);
  await page.goto(`${plan}/preflight`);
  const stop = page.getByRole('button', { name: 'Stop', exact: true });
  const names = facts.hosts.map(({ name }) => name);
  const before = await lab.holderOf(names, facts.vip);
  await page.getByRole('button', { name: 'Check 3 hosts' }).click();
  await expect(stop).toBeVisible();
  await expect(stop).toBeHidden({ timeout: 150_000 });
  const answer = await page.request.get(`${plan.replace('/plans/', '/api/plans/')}/preflight?format=json`);
  const { results }: Report = await answer.json();
  const of = (check: string) => results.filter((result) => result.check === check);
  for (const result of results)
    if (result.state === 'finding' && result.severity !== 'info')
      console.log(`${result.severity} ${result.check} ${result.host} ${JSON.stringify(result.values)}`);
    else if (result.state === 'not-run')
      console.log(`not run ${result.check} ${result.host} ${result.reason} ${JSON.stringify(result.values)}`);
  const blocking = results.filter((result) => result.state === 'finding' && result.severity === 'block');
  expect(blocking).toEqual([]);
  for (const check of ['port.local.free', 'port.pair', 'vip.free', 'vip.vrid', 'leftover.k8s', 'leftover.keepalived'])
    expect(of(check).map(({ state }) => state)).toEqual(['passed', 'passed', 'passed']);
  // They passed because somebody looked: what is there was seen, and known as this plan's.
  expect(of('port.local.free').every((one) => 'values' in one && Number(one.values.own) >= 8)).toBe(true);
  for (const result of of('leftover.k8s')) expect(result).toMatchObject({ values: { owner: 'plan' } });
  // Busy as the hosts are meanwhile, the address may have moved.
  const owners = [before, await lab.holderOf(names, facts.vip)];
  for (const result of of('vip.free')) {
    expect(result).toMatchObject({ values: { by: 'plan' } });
    expect(owners).toContain('values' in result && result.values.owner);
  }
});

test('the cluster survives the loss of the host that holds the VIP', async () => {
  const failover = await lab.failover();
  console.log(`outage: readyz ${failover.readyz.outageMs} ms, writes ${failover.write.outageMs} ms`);
  expect(failover.vipNow).not.toBeNull();
  expect(failover.readyz.outageMs).not.toBeNull();
  expect(failover.write.outageMs).not.toBeNull();
  expect(failover.backMs).not.toBeNull();
  expect(failover.etcdHealthyAfter).toBe(true);
});

/** @param seconds less than the open run takes */
const ends = (good: Locator, seconds: number) =>
  breaksAll ? breakOff(page, running, seconds, good) : endsWell(page, good, 40 * 60_000);

test('a control plane that is lost with its disk is replaced, once the new key is accepted', async () => {
  const name = 'node3';
  await reviewRemoval(page, planAddress(page), name);
  await whileWriting(page, kubeconfig, 'a host is replaced', async () => {
    await lab.run('down', name);
    await lab.run('up', name);
    facts = await lab.facts(3);
    await acceptAnew(page, facts, name);
    await review(page);
    await install(page);
    await ends(succeeded(), 40);
  });
  expect(await lab.nodes()).toEqual(facts.hosts.map((host) => `${host.name} Ready`));
  expect(await lab.votingMembers()).toBe(3);
});

test('a worker joins the finished cluster in a later run, and what was done before is left alone', async () => {
  await lab.run('up', 'node4');
  const [added] = (await lab.facts(4)).hosts.slice(-1);
  await addHost(page, 'node4', added?.address ?? '', ['worker']);
  const before = await lab.ssh('node1', 'stat -c %Y /etc/kubernetes/pki/ca.crt');
  await review(page);
  await install(page);
  await endsWell(page, page.getByText('Kubernetes runs on 4 nodes'));
  expect(await lab.nodes()).toEqual(['node1 Ready', 'node2 Ready', 'node3 Ready', 'node4 Ready']);
  expect(await lab.ssh('node1', 'stat -c %Y /etc/kubernetes/pki/ca.crt')).toBe(before);
});

test('a worker that was installed anew joins again at once, though Kubernetes still takes it for Ready', async () => {
  await lab.run('down', 'node4');
  await lab.run('up', 'node4');
  await acceptAnew(page, await lab.facts(4), 'node4');
  await review(page);
  await install(page);
  await endsWell(page, page.getByText('Kubernetes runs on 4 nodes'));
  expect(await lab.ssh('node4', 'systemctl is-active kubelet')).toBe('active\n');
});

test('the worker leaves; a budget holds it up, and says so, until its pods are healthy', async () => {
  const held = await heldPods('node4', 'node2');
  await reviewRemoval(page, planAddress(page), 'node4');
  await whileWriting(page, kubeconfig, 'a host leaves', async () => {
    await expect(page.getByText('default/by-hand', { exact: true })).toBeVisible();
    await page.getByRole('checkbox', { name: 'I accept the risks that are listed here' }).check();
    await startRemoval(page, 'lab', 'node4');
    await held.released(page);
    await ends(page.getByText('node4 has left the cluster'), 10);
  });
  expect(await lab.nodes()).toEqual(['node1 Ready', 'node2 Ready', 'node3 Ready']);
  await lab.run('down', 'node4');
  // Without node4 they have no other place, and would hold the upgrade up for good.
  await lab.kubectl('node1', 'delete poddisruptionbudgets,deployments,pods --all --wait=false');
});

/** Serial and end of what etcd and the API server of each control plane show. */
const served = () =>
  Promise.all(
    facts.hosts.map(({ name, address }) =>
      lab.ssh(
        name,
        `for port in 2379 6443; do openssl s_client -connect ${address}:$port < /dev/null 2> /dev/null | openssl x509 -noout -serial -checkend 2592000; done; true`,
      ),
    ),
  );

test('certificates that end tomorrow are renewed from the cluster’s page, though console and host die at a random point', async () => {
  for (const { name } of facts.hosts)
    await lab.ssh(
      name,
      `cd "$(mktemp -d)"; kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}' > short.yaml
       echo 'certificateValidityPeriod: 24h0m0s' >> short.yaml
       kubeadm certs renew apiserver --config short.yaml; kubeadm certs renew etcd-server --config short.yaml`,
    );
  await page.goto(`${planAddress(page)}/cluster`);
  await expect(page.getByText('Certificates expire tomorrow')).toBeVisible({ timeout: 15 * 60_000 });
  const before = await served();
  expect(before.join()).toContain('Certificate will expire');
  await page.getByRole('link', { name: 'Renew certificates', exact: true }).click();
  await whileWriting(page, kubeconfig, 'certificates', async () => {
    await page.getByRole('button', { name: 'Renew on 3 hosts' }).click();
    await page.waitForURL(/\/runs\/\d+/);
    await breakOff(page, running, 35, page.getByText('The certificates are renewed'));
  });
  for (const [index, shown] of (await served()).entries()) {
    expect(shown.match(/serial=.*/g)).toHaveLength(2);
    for (const serial of shown.match(/serial=.*/g) ?? []) expect(before[index]).not.toContain(serial);
    expect(shown).not.toContain('Certificate will expire');
  }
  expect(await lab.nodes()).toEqual(['node1 Ready', 'node2 Ready', 'node3 Ready']);
  expect(await lab.votingMembers()).toBe(3);
});

/** It writes from before the snapshot until after the restore. */
let writer: Writer;
let beforeSnapshot = 0;

test('a snapshot of etcd comes to the console, and can’t be read there or on a host', async () => {
  // From here on hosts mostly wait for each other.
  processors.release();
  const secret = 'whoever-reads-this-has-the-snapshot';
  await lab.kubectl('node1', `create secret generic before --from-literal=word=${secret}`);
  writer = await startWriting(kubeconfig);
  await expect.poll(writer.last).toBeGreaterThan(0);
  beforeSnapshot = writer.last();
  const row = await backUpEtcd(page, planAddress(page));
  await expect(row).toContainText(/\d+\.\d+\.\d+/);
  const folder = path.join(running.dataDir, 'snapshots', planAddress(page).split('/').at(-1) ?? '');
  for (const name of await readdir(folder))
    expect((await readFile(path.join(folder, name))).includes(secret)).toBe(false);
  const download = page.waitForEvent('download');
  await row.getByRole('link', { name: /^Download/ }).click();
  expect((await readFile(await (await download).path())).includes(secret)).toBe(true);
  for (const { name } of facts.hosts)
    expect(await lab.ssh(name, `grep -rlF ${secret} /var/lib/slipway /run/slipway /tmp /root || true`)).toBe('');
});

test('etcd is wrecked on every host; the whole cluster goes back to the snapshot, and a client loses only what it wrote in between', async () => {
  await lab.kubectl('node1', 'create configmap later --from-literal=a=b');
  await lab.kubectl('node1', 'delete secret before');
  for (const { name } of facts.hosts)
    await lab.ssh(
      name,
      'pkill -STOP -x etcd; shred -n 1 -s 1M /var/lib/etcd/member/{snap/db,wal/*.wal}; pkill -KILL -x etcd',
    );
  await expect.poll(() => lab.apiReady(facts)).toBe(false);
  const beforeWreck = writer.last();
  await startRestore(page, planAddress(page), 'lab');
  await ends(page.getByText('The cluster is as the snapshot had it'), 40);
  await expect.poll(writer.last).toBeGreaterThan(beforeWreck);
  const { silentMs, lost } = await writer.stop();
  console.log(`restore: ${silentMs} ms without writes; ${lost.length} that came after the snapshot are gone`);
  // As the page of the restore says.
  expect(lost).toContain(beforeWreck);
  expect(lost.filter((id) => id <= beforeSnapshot || id > beforeWreck)).toEqual([]);
  const there = await lab.kubectl('node1', 'get secrets,configmaps -n default -o name');
  expect(there).toContain('secret/before');
  expect(there).not.toContain('configmap/later');
  expect(await lab.votingMembers()).toBe(3);
  // New pods start, so scheduler, controllers, kubelets and the pod network work with the older state.
  for (const owner of ['deployment/coredns', 'daemonset/kube-proxy'])
    await lab.kubectl('node1', `-n kube-system rollout status ${owner} --timeout=120s`);
  for (const { name } of facts.hosts)
    expect(await lab.ssh(name, 'ls /var/lib/slipway/etcd /var/lib/etcd')).not.toMatch(/sealed|slipway-new|unfinished/);
  await expect.poll(lab.nodes).toEqual(['node1 Ready', 'node2 Ready', 'node3 Ready']);
});

test('snapshots are taken by schedule once it is on', async () => {
  await page.goto(`${planAddress(page)}/cluster`);
  await page.getByRole('radio', { name: 'Daily' }).first().click();
  await page.getByRole('button', { name: 'Save schedule' }).first().click();
  await expect(page.getByText('Saved', { exact: true })).toBeVisible();
  await reload(page);
  await expect(page.getByLabel('Backups to keep').first()).toHaveValue('7');
});

test('etcd is defragmented from the same page', async () => {
  await page.goto(`${planAddress(page)}/cluster`);
  await page.getByRole('link', { name: 'Defragment etcd…' }).click();
  await page.getByRole('button', { name: 'Defragment now' }).click();
  await endsWell(page, page.getByText('etcd is defragmented'));
});

test('Kubernetes gets its next minor version, once a bundle has it', async () => {
  const next = await nextBundle(facts);
  test.skip(next === null, 'there is no second version of Kubernetes: see CONTRIBUTING.md');
  test.setTimeout(50 * 60_000);
  const plan = planAddress(page);
  const upgradePage = async () => {
    await page.goto(`${plan}/cluster`);
    await page.getByRole('link', { name: 'Upgrade Kubernetes…' }).click();
  };
  // The lab's bundles are packed by zstd. For hosts without it the console would unpack and send a gigabyte.
  await installZstd(facts);
  await page.goto(plan);
  await checkHosts(page);
  await expect(page.getByRole('button', { name: /^Check (\d+ )?hosts?$/ })).toBeEnabled();
  await artifacts(page, facts);
  await upgradePage();
  await expect(page.getByText(/none of it is a next step/).first()).toBeVisible();
  await page.goto(plan);
  await artifacts(page, { ...facts, bundle: next ?? '' });
  await upgradePage();
  await expect(page.getByText(/there is no way back to v1\.36\.3/)).toBeVisible();
  await expect(page.getByText(/^etcd 3\.6\.8 gets a newer patch/)).toBeVisible();
  await expect(page.getByText(`registry.k8s.io/kube-apiserver:${nextVersion}`, { exact: true })).toBeVisible();
  const accept = page.getByRole('checkbox', { name: 'I accept the risks that are listed here' });
  if (await accept.isVisible()) await accept.check();
  await expect(page.getByRole('button', { name: 'Upgrade Kubernetes…' })).toBeEnabled();
  await whileWriting(page, kubeconfig, 'the next minor version', async () => {
    await startTyped(page, 'Upgrade Kubernetes…', 'lab', 'Upgrade lab');
    await ends(page.getByText(`The cluster runs Kubernetes ${nextVersion}`), 400);
  });
  expect(await lab.kubectl('node1', "get nodes --no-headers | awk '{print $2, $5}' | sort -u")).toBe(
    `Ready ${nextVersion}\n`,
  );
  for (const { name } of facts.hosts)
    expect(await lab.ssh(name, "sed -n 's/^ *image: //p' /etc/kubernetes/manifests/etcd.yaml")).toContain('etcd:3.7');
});

test('the plan says what the cluster is now, and an install leaves it alone', async () => {
  await page.goto(`${planAddress(page)}/cluster`);
  await expect(page.locator('[data-node="node3"]')).toBeVisible();
  await expect(page.getByText('The plan was changed after it was installed')).toHaveCount(0);
  await page.goto(planAddress(page));
  await review(page);
  await install(page);
  await endsWell(page, page.getByText('Nothing had to be changed').or(page.getByText(/^Kubernetes runs on/)));
  expect(await lab.nodes()).toEqual(['node1 Ready', 'node2 Ready', 'node3 Ready']);
});

test('the page threw no error of its own', () => {
  // Cut connections are what was asked for; what is left would be a defect.
  expect(errors.filter((error) => !/WebSocket|ERR_CONNECTION|Failed to fetch|net::/.test(error))).toEqual([]);
});
