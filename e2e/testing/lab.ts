import { type ExecFileException, type ExecFileOptions, execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import type { Page } from '@playwright/test';
import type { RunningConsole } from './console';

/** Puts the end of the command's output in the error's first line, the only line that the test summary shows. */
const exec = (file: string, args: string[], options: ExecFileOptions = {}) =>
  promisify(execFile)(file, args, { maxBuffer: 2 ** 24, ...options, encoding: 'utf8' }).catch(
    (error: ExecFileException) => {
      const said = `${error.stdout}${error.stderr}`.replace(/\s+/g, ' ');
      throw new Error(`${file} ended with ${error.code}: ${said.slice(-450)}\n${error.message}`);
    },
  );

/** Output of `lab plan`. */
export type LabFacts = {
  hosts: { name: string; address: string; port: number; hostKeys: { type: string; fingerprint: string }[] }[];
  vip: string;
  /** Set when a test changes the applications' virtual IP. */
  applicationVip?: string;
  ssh: { user: string; password: string; privateKeyFile: string };
  users: { name: string; sudo: string; password: string }[];
  bundle: string;
  overrides: { kubeadm: string; containerd: string };
};

/** Returns a host's lab name (nodeN), regardless of its name in the plan. */
export const labName = ({ address }: { address: string }) => `node${Number(address.split('.')[3]) - 10}`;

/** Errors that occur before the API has received a request, so another host can repeat it. */
const noApiAccess =
  /ssh: connect to|kubectl: command not found|admin\.conf: no such file|Unable to connect|was refused/;

/** Controls the lab hosts directly, without Slipway. */
export const lab = {
  async run(...args: string[]): Promise<string> {
    const { stdout } = await exec('lab/lab', args);
    return stdout;
  },
  /** Recreates the hosts, discarding any earlier state. */
  async fresh(count: number): Promise<LabFacts> {
    await lab.run('down');
    await lab.run('up', String(count));
    return lab.facts(count);
  },
  /** Tears down after a spec. SLIPWAY_E2E_KEEP leaves Slipway and the hosts running for debugging. */
  async end(running?: RunningConsole, page?: Page, upstream?: { close(): Promise<void> }): Promise<void> {
    if (process.env.SLIPWAY_E2E_KEEP) return;
    await running?.stop(page);
    await upstream?.close();
    await lab.run('down');
  },
  /** When `kill` cut the host's power, in ms since the epoch. */
  async killedAt(node: string): Promise<number> {
    return Number(await readFile(`${process.env.LAB_DIR ?? '.lab'}/hosts/${node}/killed-at`, 'utf8'));
  },
  async facts(count: number): Promise<LabFacts> {
    return JSON.parse(await lab.run('plan', String(count)));
  },
  async privateKey(facts: LabFacts): Promise<string> {
    return readFile(facts.ssh.privateKeyFile, 'utf8');
  },
  async ssh(node: string, command: string): Promise<string> {
    return lab.run('ssh', node, command);
  },
  /** Runs kubectl on the host with admin.conf. */
  async kubectl(node: string, args: string): Promise<string> {
    return lab.ssh(node, `kubectl --kubeconfig /etc/kubernetes/admin.conf ${args}`);
  },
  /** Runs kubectl on the first host that is up and reaches the API, for tests in which any host may fail. */
  async kubectlOnAnyHost(args: string): Promise<string> {
    let failure: unknown = new Error('No lab host is up');
    for (const node of (await lab.run('status')).match(/^\S+(?= +\S+ +up )/gm) ?? []) {
      try {
        return await lab.kubectl(node, args);
      } catch (error) {
        if (!noApiAccess.test(String(error))) throw error;
        failure = error;
      }
    }
    throw failure;
  },
  async apply(node: string, manifests: string): Promise<string> {
    return lab.kubectl(node, `apply -f - <<'YAML'\n${manifests}\nYAML`);
  },
  /** Lists nodes and their status, such as `node1 Ready`, by running kubectl on `node`. */
  async nodes(node = 'node1'): Promise<string[]> {
    return (await lab.kubectl(node, "get nodes --no-headers | awk '{print $1, $2}'")).trim().split('\n');
  },
  /** Returns the host that currently has the address. */
  async holderOf(names: string[], address: string): Promise<string | undefined> {
    const has = await Promise.all(names.map((name) => lab.ssh(name, 'ip -4 -o address')));
    return names[has.findIndex((said) => said.includes(` ${address}/`))];
  },
  /** Returns whether /readyz succeeds at the VIP. */
  async apiReady({ vip }: LabFacts): Promise<boolean> {
    const ask = exec('curl', ['-skf', '-m', '2', '-o', '/dev/null', `https://${vip}:6443/readyz`]);
    return ask.then(
      () => true,
      () => false,
    );
  },
  /** Counts the voting etcd members, as reported by node1. */
  async votingMembers(): Promise<number> {
    const pki = '/etc/kubernetes/pki/etcd';
    const answer = await lab.kubectl(
      'node1',
      `-n kube-system exec etcd-node1 -- etcdctl --cacert ${pki}/ca.crt --cert ${pki}/peer.crt --key ${pki}/peer.key --endpoints https://127.0.0.1:2379 member list -w json`,
    );
    const { members } = JSON.parse(answer) as { members: { isLearner?: boolean }[] };
    return members.filter((member) => !member.isLearner).length;
  },
  /** Enables or disables an injected fault in the Rainbond stub (lab/rainbond/README.md). */
  async rainbond(fault: string, state: 'on' | 'off', component?: string): Promise<void> {
    await exec('lab/rainbond/switch', [fault, state, ...(component ? [component] : [])]);
  },
  /** Powers the VIP's host off and on under load. Returns the JSON result of `lab/cluster-failover`. */
  async failover(): Promise<Failover> {
    const { stdout } = await exec('lab/cluster-failover', []);
    process.stdout.write(stdout);
    return JSON.parse(stdout.trim().split('\n').at(-1) ?? '');
  },
};

type Outage = { requests: number; failed: number; outageMs: number | null };
export type Failover = {
  killed: string;
  vipNow: string | null;
  readyz: Outage;
  write: Outage;
  survivor: Outage;
  backMs: number | null;
  etcdHealthyAfter: boolean;
};
