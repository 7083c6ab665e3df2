import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { registrySchema } from '@/lib/plan/schema';
import { planWith, targetOf } from '../testing';
import { prefilledCluster } from './prefilled-cluster';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'slipway-prefilled-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const target = targetOf(planWith({ registry: { kind: 'built-in' } }));
const password = 'ab12'.repeat(12);
const externalLogin = JSON.stringify({ auths: { 'r.example': { username: 'robot$a', password: `it's "%s"\\` } } });

/** Returns the script's cluster writes, one line per call, including standard input. */
function written({ there = '', chart = 'kind: RainbondCluster', of = target } = {}): string[] {
  const program = (name: string, text: string) =>
    writeFileSync(join(folder, name), `#!/bin/bash\n${text}`, { mode: 0o755 });
  program('helm', `printf '%s\\n' '---' 'kind: Role' --- '${chart}' --- 'kind: RbdComponent'`);
  program(
    'kubectl',
    `case " $* " in
  *' get rainbondclusters'*) echo -n '${there}' ;;
  *' get secret slipway-registry '*) echo ${btoa(externalLogin)} ;;
  *' get secret '*) printf %s ${password} | base64 -w 0 ;;
  *' patch --local '*) echo "\${@: -1}"; cat ;;
  *' get namespace '*) printf %s 0b9c ;;
  *) { echo "$*"; [[ $* != *stdin* && $* != *'-f -'* ]] || cat; } | tr -d '\\n' >> ${folder}/calls; echo >> ${folder}/calls ;;
esac`,
  );
  writeFileSync(join(folder, 'calls'), '');
  execFileSync('bash', ['-c', `set -Eeuo pipefail; helm=${folder}/helm\n${prefilledCluster(of, 'chart.tgz', 'cat')}`], {
    env: { ...process.env, PATH: `${folder}:${process.env.PATH}` },
  });
  return readFileSync(join(folder, 'calls'), 'utf8').trim().split('\n').filter(Boolean);
}

test('prefills the registry credentials, application domain and cluster ID', () => {
  const [created = '', login = '', filled = '', status = '', ...others] = written();
  expect(others).toEqual([]);
  // Helm must be able to adopt the object even if no further call succeeds.
  expect(created).toMatch(/create -f -.*managed-by":"Helm".*release-name":"rainbond".*kind: RainbondCluster$/);
  const read = (call: string) => JSON.parse(call.slice(call.indexOf('{')));
  const auth = Buffer.from(`admin:${password}`).toString('base64');
  expect(read(login)).toEqual({ auths: { 'goodrain.me': { auth, password, username: 'admin' } } });
  expect(read(filled)).toMatchObject({
    metadata: {
      // The first half of the SHA-256 of kube-system's UID.
      annotations: { enterprise_id: expect.stringMatching(/^[0-9a-f]{32}$/) },
    },
    spec: { imageHub: { domain: 'goodrain.me', username: 'admin', password } },
  });
  expect(read(filled).spec.suffixHTTPHost).toBe(target.domainSuffix || `${target.entryAddress}.nip.io`);
  expect(status).toContain('--subresource=status');
});

test('preserves an existing RainbondCluster and credentials from the raw values', () => {
  expect(written({ there: 'rainbondcluster' })).toEqual([]);
  expect(written({ chart: 'kind: RainbondCluster\nimageHub: {domain: r.example}' })).toEqual([]);
  const outside = registrySchema.parse({ kind: 'external', address: 'r.example' });
  expect(prefilledCluster(targetOf(planWith({ registry: outside })), '', '')).toBe('');
});

test('prefills the pull Secret of an external registry, and leaves imageHub to the chart', () => {
  const registry = registrySchema.parse({ kind: 'external', address: 'r.example', user: 'robot$a', credential: 'hub' });
  const chart = 'kind: RainbondCluster\nimageHub: {domain: r.example}';
  const [created, login, filled = '', status] = written({ chart, of: targetOf(planWith({ registry })) });
  expect(created).toContain('r.example');
  expect(login).toContain(`/dev/stdin${externalLogin}`);
  expect(Object.keys(JSON.parse(filled.slice(filled.indexOf('{'))).spec)).toEqual(['suffixHTTPHost']);
  expect(status).toContain('rbd-hub-credentials');
});
