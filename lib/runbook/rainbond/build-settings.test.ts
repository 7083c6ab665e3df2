import { execFileSync } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { emptyFolder } from '@/lib/artifacts/testing';
import { type Plan, planSchema } from '@/lib/plan/schema';
import { render } from '../render';
import { rainbondBuildSettings } from './build-settings';
import { builderVariables } from './builder-variables';
import { buildKitConfig } from './buildkit-config';
import { choices, planWith, targetOf } from './testing';
import { chartValues } from './values';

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

test('a plan without the field gets only the registry address for build pods', () => {
  const plan = planOf(undefined, hub);
  expect(variablesOf(plan)).toBeUndefined();
  expect(stepOf(plan).files[0]?.content).toContain('10.0.0.102');
  expect(stepOf(plan).files[0]?.content).not.toContain('ConfigMap');
});

test('without Internet access, the app store and the search for public mirrors are off', () => {
  const values = (access: object) => JSON.stringify(chartValues(targetOf(planOf(access))));
  expect(values(none)).toContain('DISABLE_DEFAULT_APP_MARKET');
  expect(values({ kind: 'direct' })).not.toContain('DISABLE_DEFAULT_APP_MARKET');
  expect(variablesOf(planOf(none))).toEqual([{ name: 'DYNAMIC_REGISTRY_MIRRORS', value: 'false' }]);
});

test('rbd-chaos gets the mirrors that it can use, also on a cluster without admission policies', () => {
  const plan = planOf(none, hub, { kubernetes: { version: 'v1.34.1' } });
  expect(stepOf(plan).files[0]?.content).toContain('["http://m.example:5000"]');
  expect(JSON.stringify(stepOf(plan))).not.toMatch(/mutatingadmission/i);
  expect(variablesOf(plan)).toContainEqual({
    name: 'REGISTRY_MIRRORS',
    value: 'http://m.example:5000,https://h.example/hub',
  });
});

test('BuildKit gets one table for a server that is both a mirror and the registry for applications', () => {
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

test('Rainbond’s own BuildKit configuration stays unless it has the wrong scheme', () => {
  const config = (scheme: string) =>
    buildKitConfig(planOf(none, {}, { registry: { kind: 'external', address: 'r.example', scheme } }));
  expect(config('https')).toBeNull();
  expect(config('http')).toBe('[registry."r.example"]\n  http = true\n');
});

test.each(['plain', 'p@ss:w/rd?#%41', ` "$(id)" 'x' \\ *`, '密码é'])(
  'the proxy password %s reaches only the Secret, URL-encoded',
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

test('only a release whose Git client ignores HTTPS_PROXY gets GITHUB_PROXY', () => {
  const variables = (internetAccess: object, installVersion: string) =>
    variablesOf(planOf(undefined, {}, { rainbond: { kind: '6.x', installVersion, internetAccess } }));
  const secretKeyRef = { name: 'slipway-build-proxy', key: 'url', optional: true };
  const github = { name: 'GITHUB_PROXY', valueFrom: { secretKeyRef } };
  expect(variables(proxy, 'v6.9.5-release')).toContainEqual(github);
  expect(variables(proxy, 'v6.9.6-release')).not.toContainEqual(github);
  expect(variables(none, 'v6.9.5-release')).not.toContainEqual(github);
});

test('an invalid proxy is not compiled', () => {
  expect(() => stepOf(planOf({ ...proxy, url: 'http://me:word@proxy.example' }))).toThrow(/value-unusable/);
});
