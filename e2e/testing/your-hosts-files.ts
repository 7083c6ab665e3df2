import { execFileSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { stringify } from 'yaml';
import { readBundle } from '../../lib/artifacts/read-bundle';
import { planToYaml } from '../../lib/plan/document/plan-yaml';
import { bundleVersions } from '../../lib/plan/releases/bundle-versions';
import { planOf } from '../recovery/platform';
import type { LabFacts } from './lab';

const labRisks = [
  'time.sync',
  'time.skew',
  'disk.fsync',
  'disk.size',
  'disk.used',
  'disk.avail',
  'net.latency',
  'net.loss',
  'mod.nft_queue',
];

/** Writes plan.yaml, secrets.yaml and postgres.tar for `your-hosts`. @param images the output of `lab reference-app` */
export async function writeYourHostsFiles(folder: string, facts: LabFacts, images: string): Promise<void> {
  const write = (name: string, text: string) => writeFile(path.join(folder, name), text, { mode: 0o600 });
  const plan = planOf(facts);
  const { index } = await readBundle(facts.bundle);
  plan.kubernetes.version = (index && bundleVersions(index).kubernetes) ?? '';
  const record = { reason: 'Lab hosts share one machine', by: 'lab', at: new Date().toISOString() };
  for (const { name, ssh } of plan.hosts) {
    ssh.credential = 'ops';
    for (const id of labRisks) plan.accepted.push({ id, hosts: [name], path: '', found: {}, risk: true, ...record });
  }
  await write('plan.yaml', planToYaml(plan));
  await write('secrets.yaml', stringify({ ops: { privateKeyFile: path.resolve(facts.ssh.privateKeyFile) } }));

  await write(
    'manifest.json',
    JSON.stringify([{ Config: 'config.json', RepoTags: ['lab/postgres:1'], Layers: ['layer.tar.gz'] }]),
  );
  const blobs = ['-C', path.resolve(images, 'postgres'), 'config.json', 'layer.tar.gz'];
  execFileSync('tar', ['-cf', 'postgres.tar', 'manifest.json', ...blobs], { cwd: folder });
}
