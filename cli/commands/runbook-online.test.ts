import { readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { emptyFolder } from '@/lib/artifacts/testing';
import { planToYaml } from '@/lib/plan/document/plan-yaml';
import { componentReleases } from '@/lib/plan/releases/component-releases';
import { sampleFactsOf, samplePlan } from '@/lib/plan/samples';
import { mockFullUpstream } from '../artifacts/testing';
import { testContext } from '../testing';
import runbook from './runbook';

test('resolves artifacts online when there is no bundle, without downloading large files', async () => {
  const upstream = await mockFullUpstream();
  const folder = await emptyFolder();
  const plan = samplePlan((each) => {
    each.kubernetes.version = 'v1.36.3';
    each.artifacts = { kind: 'online', mirror: '' };
  });
  const facts = sampleFactsOf(plan, (host) => {
    host.os = { id: 'rocky', idLike: ['rhel'], versionId: '9.4', prettyName: 'Rocky Linux 9.4' };
  });
  await writeFile(path.join(folder, 'plan.yaml'), planToYaml(plan));
  await writeFile(path.join(folder, 'facts.json'), JSON.stringify(facts));
  await writeFile(path.join(folder, 'mirrors.yaml'), stringify(upstream.mirrors));
  const told: string[] = [];
  const context = { ...(await testContext(folder)), tell: (text: string) => void told.push(text) };
  const code = await runbook.run(context, ['plan.yaml'], { facts: 'facts.json', out: 'out', mirrors: 'mirrors.yaml' });
  expect([code, told]).toEqual([0, [expect.stringContaining('Querying the sources')]]);
  const out = path.join(folder, 'out');
  const files = (await readdir(out, { recursive: true })).filter((name) => name.endsWith('.sh'));
  const scripts = await Promise.all(files.map((name) => readFile(path.join(out, name), 'utf8')));
  expect(scripts.join('\n')).toContain(`containerd-static-${componentReleases.containerd}-linux-amd64.tar.gz`);
  expect(upstream.asked().filter((line) => line.startsWith('GET /blobs'))).toEqual([]);
}, 600_000);
