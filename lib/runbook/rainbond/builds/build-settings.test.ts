import { execFileSync } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { emptyFolder } from '@/lib/artifacts/testing';
import { type Plan, planSchema } from '@/lib/plan/schema';
import { render } from '../../render';
import { chartValues } from '../chart/values';
import { choices, planWith, targetOf } from '../testing';
import { rainbondBuildSettings } from './build-settings';
import { builderVariables } from './builder-variables';
import { buildKitConfig } from './buildkit-config';

const none = { kind: 'none' };
const proxy = { kind: 'proxy', url: 'http://proxy.example:3128/', user: 'corp\\me', credential: 'proxy' };
const base = planWith();
const planOf = (internetAccess?: object, mirrors = {}, more = {}): Plan =>
  planSchema.parse({
    ...base,
    entry: { ...base.entry, application: choices.application[2] },
    registry: { kind: 'built-in' },
    rainbond: { kind: '6.x', installVersion: 'v6.9.8-release', internetAccess },
    artifacts: { kind: 'online', sources: { mirrors } },
    ...more,
  });
const stepOf = (plan: Plan) => rainbondBuildSettings(targetOf(plan)) ?? expect.unreachable();
const variablesOf = (plan: Plan) => builderVariables(targetOf(plan))['rbd-chaos']?.env;
const hub = { 'docker.io': ['http://m.example:5000/', 'https://h.example/v2/hub', 'https://docker.io'] };

test('sets only the registry address on build pods when internetAccess is unset', () => {
  const plan = planOf(undefined, hub);
  expect(variablesOf(plan)).toBeUndefined();
  expect(stepOf(plan).files[0]?.content).toContain('10.0.0.102');
  expect(stepOf(plan).files[0]?.content).not.toContain('ConfigMap');
});

test('disables the app store and mirror discovery without Internet access', () => {
  const values = (access: object) => JSON.stringify(chartValues(targetOf(planOf(access))));
  expect(values(none)).toContain('DISABLE_DEFAULT_APP_MARKET');
  expect(values({ kind: 'direct' })).not.toContain('DISABLE_DEFAULT_APP_MARKET');
  expect(variablesOf(planOf(none))).toEqual([{ name: 'DYNAMIC_REGISTRY_MIRRORS', value: 'false' }]);
});

test('passes supported mirrors to rbd-chaos even without admission policies', () => {
  const plan = planOf(none, hub, { kubernetes: { version: 'v1.34.1' } });
  expect(stepOf(plan).files[0]?.content).toContain('["http://m.example:5000"]');
  expect(JSON.stringify(stepOf(plan))).not.toMatch(/mutatingadmission/i);
  expect(variablesOf(plan)).toContainEqual({
    name: 'REGISTRY_MIRRORS',
    value: 'http://m.example:5000,https://h.example/hub',
  });
});

test('writes one BuildKit TOML table for a server that is both a mirror and the application registry', () => {
  const registry = { kind: 'external', address: 'm.example:5000', scheme: 'http' };
  expect(buildKitConfig(planOf(none, { ...hub, 'm.example:5000': ['https://x.example'] }, { registry }))).toBe(
    `[registry."docker.io"]
  mirrors = ["m.example:5000","h.example/hub"]
[registry."m.example:5000"]
  http = true
[registry."h.example/hub"]
  http = false
`,
  );
});

test('keeps Rainbond’s BuildKit configuration unless its registry scheme is wrong', () => {
  const config = (scheme: string) =>
    buildKitConfig(planOf(none, {}, { registry: { kind: 'external', address: 'r.example', scheme } }));
  expect(config('https')).toBeNull();
  expect(config('http')).toBe('[registry."r.example"]\n  http = true\n');
});

test.each(['plain', 'p@ss:w/rd?#%41', ` "$(id)" 'x' \\ *`, '密码é'])(
  'stores the URL-encoded proxy password %s only in the Secret',
  async (password) => {
    const step = render(stepOf(planOf(proxy)), { secrets: { 'build-proxy-password': password }, outputs: {} });
    const folder = await emptyFolder();
    const local = (text: string) => text.replaceAll('/run/slipway/rainbond-build-settings', folder);
    for (const { path, content } of step.files) await writeFile(local(path), content);
    const kubectl = `kubectl() { echo "$*" >> ${folder}/calls; [[ $* != *'-f /dev/fd/'* ]] || cat "\${!#}"; }`;
    const { data } = JSON.parse(
      execFileSync('bash', ['-Eeuc', `${kubectl}\n${local(step.act)}`], { encoding: 'utf8' }),
    );
    expect(atob(data.url)).toBe(`http://corp%5Cme:${encodeURIComponent(password)}@proxy.example:3128`);
    const visible = step.observe + step.act + step.verify + (await readFile(`${folder}/calls`, 'utf8'));
    for (const form of [password, encodeURIComponent(password), data.url]) expect(visible).not.toContain(form);
  },
);

test('sets GITHUB_PROXY only for releases whose Git client ignores HTTPS_PROXY', () => {
  const variables = (internetAccess: object, installVersion: string) =>
    variablesOf(planOf(undefined, {}, { rainbond: { kind: '6.x', installVersion, internetAccess } }));
  const secretKeyRef = { name: 'slipway-build-proxy', key: 'url', optional: true };
  const github = { name: 'GITHUB_PROXY', valueFrom: { secretKeyRef } };
  expect(variables(proxy, 'v6.9.5-release')).toContainEqual(github);
  expect(variables(proxy, 'v6.9.6-release')).not.toContainEqual(github);
  expect(variables(none, 'v6.9.5-release')).not.toContainEqual(github);
});

test('rejects invalid proxy settings at compile time', () => {
  expect(() => stepOf(planOf({ ...proxy, url: 'http://me:word@proxy.example' }))).toThrow(/value-unusable/);
});
