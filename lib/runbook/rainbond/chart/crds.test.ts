import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { quote } from '@/lib/text/quote';
import { hasKubectl } from '../testing/kubectl';
import { applyCrds } from './crds';
import { helmFolder } from './helm-program';

const crd = (name: string) =>
  `apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: ${name}}\nspec:\n  names: {kind: A}\n`;
const separate = /^separate_documents\(\) \{$.*?^\}$/ms.exec(applyCrds('chart'))?.[0];
const namesOf = (text: string) =>
  parseAllDocuments(execFileSync('bash', ['-c', `${separate}\nseparate_documents`], { input: text, encoding: 'utf8' }))
    .filter((document) => document.contents !== null)
    .map((document) => document.getIn(['metadata', 'name']));

test.each([
  ['a line between them', `${crd('a')}---\n${crd('b')}`],
  ['a line before each', `---\n${crd('a')}\n---\n${crd('b')}`],
  ['nothing between them', `${crd('a')}${crd('b')}`],
  ['an empty line between them', `${crd('a')}\n\n${crd('b')}`],
  [
    'kind before apiVersion in the second',
    `${crd('a')}kind: CustomResourceDefinition\napiVersion: apiextensions.k8s.io/v1\nmetadata: {name: b}\n`,
  ],
])('splits a chart’s CRDs with %s', (_, text) => {
  expect(namesOf(text)).toEqual(['a', 'b']);
});

test.runIf(hasKubectl)('creates missing third-party CRDs and leaves existing ones unchanged', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'slipway-crds-'));
  const chart = ['a.rainbond.io', 'b.monitoring.coreos.com', 'c.apisix.apache.org', 'd.apisix.apache.org'];
  const script = applyCrds('chart').replaceAll(helmFolder, folder);
  // `get` prints existing third-party CRDs, `apply` prints the names it receives, and `label --local` uses the real
  // kubectl.
  const stubs = `helm() { printf '%s' ${quote(chart.map(crd).join('---\n'))}; }
helm=helm
kubectl() {
  case "$1 $*" in
    'label '*) command kubectl "$@" ;;
    'get '*) echo b.monitoring.coreos.com ;;
    'apply '*' -') echo "applied $(grep -ohE '"(name|slipway.io/[a-z-]*)": *"[a-z.]+"' | tr -d ' "' | tr '\\n' ' ')" ;;
    'apply '*) echo "applied $(grep -rohE 'name: [a-z.]+' "\${@: -1}")" ;;
  esac
}`;
  try {
    const said = execFileSync('bash', ['-c', `set -Eeuo pipefail\n${stubs}\n${script}`], { encoding: 'utf8' });
    expect(said.trim().split(/ *\n/)).toEqual([
      'Applying custom resource definitions',
      'b.monitoring.coreos.com already exists and is left unchanged',
      'applied name: a.rainbond.io',
      'applied slipway.io/made-for-rainbond:true name:c.apisix.apache.org slipway.io/made-for-rainbond:true name:d.apisix.apache.org',
    ]);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
