import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect } from 'vitest';
import { sampleFactsOf, samplePlan } from '@/lib/plan/samples';
import type { Plan } from '@/lib/plan/schema';
import { scriptFile } from '@/lib/text/script-file';
import { firewall, podFirewall } from '../firewall';

export function inputs(change: (plan: Plan) => void = () => {}) {
  const plan = samplePlan((each) => {
    each.adminNetworks = ['host-subnets', 'fd00::50'];
    Object.assign(each.entry.application, { address: '10.0.0.101' });
    change(each);
  }, 'rainbond-three-hosts');
  const facts = sampleFactsOf(plan);
  return plan.hosts.map((host) => ({ plan, facts, host }));
}

/** Runs commands in the simulated network from testing/network.sh, with the steps' files installed on its hosts. */
export function onNetwork(commands: string, change?: (plan: Plan) => void): string {
  const folder = mkdtempSync(join(tmpdir(), 'firewall-'));
  for (const [index, input] of inputs(change).entries()) {
    const own = join(folder, 'abc'.charAt(index));
    mkdirSync(own);
    const place = { phase: 'prepare', needs: [] };
    for (const { path, content } of [firewall, podFirewall].flatMap((make) => make(input, place).files))
      writeFileSync(join(own, basename(path)), content);
  }
  const script = scriptFile('lib/runbook/firewall/testing/network.sh', { folder });
  const options = { input: commands, encoding: 'utf8', timeout: 170_000, killSignal: 'SIGKILL' } as const;
  const { status, stdout, stderr } = spawnSync(
    'unshare',
    ['-mnp', '--kill-child', '--mount-proc', 'bash', '-c', script],
    options,
  );
  expect(status, stderr).toBe(0);
  return stdout;
}

export const hasNamespaces =
  spawnSync('unshare', ['-mn', 'iptables', '-t', 'mangle', '-S']).status === 0 && existsSync('/proc/sys/net/bridge');
