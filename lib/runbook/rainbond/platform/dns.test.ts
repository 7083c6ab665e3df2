import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { artifactsSchema, type Plan } from '@/lib/plan/schema';
import { scriptFile } from '@/lib/text/script-file';
import { planWith, targetOf } from '../testing';
import { namesToResolve, rainbondDns } from './dns';

const online: Plan = { ...planWith(), artifacts: artifactsSchema.parse({ kind: 'online' }) };

test('ensures that the image registry’s name resolves when Slipway uploads the images', () => {
  const host = 'registry.cn-hangzhou.aliyuncs.com';
  const brought = {
    path: 'images/rbd-api.tar',
    sizeBytes: 1,
    sha256: '0'.repeat(64),
    tags: [`${host}/goodrain/rbd-api:v6`],
  };
  expect(namesToResolve(targetOf(planWith())).image).toBe(host);
  expect(namesToResolve(targetOf(online, { bundledImages: [brought] })).image).toBe(host);
  // Nodes that pull images must already resolve the name.
  expect(namesToResolve(targetOf(online, { bundledImages: [] })).image).toBe('');
});

test('retries DNS queries for online plans before pinning an address', () => {
  const questions = (plan: Plan) => /question <= (\d+)/.exec(rainbondDns(targetOf(plan))?.act ?? '')?.[1];
  expect(questions(planWith())).toBe('1');
  expect(questions(online)).toBe('3');
});

/** Runs the script in a cluster that resolves no name, on a host that resolves only lb.example. Prints the new Corefile. */
function addRecords(inside_address: string) {
  const folder = mkdtempSync(`${tmpdir()}/slipway-dns-`);
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const names = { image_host: 'hub.example', domain: 'apps.example', probe_name: 'a.apps.example', inside_address };
  const script = `set -Eeuo pipefail
cluster_dns() { :; }; corefile() { :; }; unknown() { :; }; names_resolve() { :; }; outdated() { false; }
getent() { [ "$2" = lb.example ] && echo '10.0.0.9 STREAM lb.example'; }
kubectl() { [[ $* != *'rollout status'* ]] || cat "$work/Corefile"; }
${scriptFile('lib/runbook/rainbond/platform/dns.act.sh', names).replace('/run/slipway', folder)}`;
  return spawnSync('bash', ['-c', script], { encoding: 'utf8' });
}

test.each(['10.0.0.9', 'lb.example'])('the records for the entry %s contain its IP address', (entry) => {
  const { stdout, status } = addRecords(entry);
  expect(status).toBe(0);
  expect(stdout).toContain('60 IN A 10.0.0.9"');
  expect(stdout).toContain('10.0.0.9 hub.example');
  // The next run compares this line with the plan.
  expect(stdout).toContain(`# slipway: *.apps.example -> ${entry}\n`);
});

test('leaves CoreDNS unchanged if the load balancer’s name doesn’t resolve', () => {
  expect(addRecords('other.example')).toMatchObject({
    status: 1,
    stdout: '',
    stderr: expect.stringContaining('other.example has no IPv4 address'),
  });
});
