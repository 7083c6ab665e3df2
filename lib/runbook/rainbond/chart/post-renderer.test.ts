import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { manifestEdits } from './post-renderer';

/** Sample manifests as rendered by chart 6.9.3. */
const manifests = `apiVersion: v1
kind: ConfigMap
data:
  config.yaml: |-
    deployment:
      admin:
        allow_admin:
          - 127.0.0.0/24
          - 0.0.0.0/0
        admin_listen:
          ip: 0.0.0.0
          port: 9180
---
kind: RainbondCluster
spec:
    suffixHTTPHost: ""
---
kind: RbdComponent
metadata:
  labels:
    name: rbd-hub      
  name: rbd-hub
spec:
  replicas: 3
---
kind: RbdComponent
metadata:
  name: rbd-api
spec:
  replicas: 3
`;
const edited = (domainSuffix: string, oneRegistry = false) =>
  execFileSync('sed', ['-E', manifestEdits({ domainSuffix, oneRegistry })], { input: manifests, encoding: 'utf8' });

test('sets the plan’s domain and restricts the APISIX admin API to localhost', () => {
  expect(edited('apps.corp.example')).toBe(
    manifests
      .replace('suffixHTTPHost: ""', 'suffixHTTPHost: "apps.corp.example"')
      .replace('          - 0.0.0.0/0\n', ''),
  );
});

test('leaves an empty domain for the operator to generate', () => {
  expect(edited('')).toBe(manifests.replace('          - 0.0.0.0/0\n', ''));
});

test('runs one registry replica on ReadWriteOnce storage', () => {
  const [hub = '', api = ''] = edited('', true).split('kind: RbdComponent').slice(1);
  expect(hub).toContain('replicas: 1\n');
  expect(api).toContain('replicas: 3\n');
});

const rendered = (edits: Partial<Parameters<typeof manifestEdits>[0]>, input: string) =>
  parseAllDocuments(
    execFileSync('sed', ['-E', manifestEdits({ domainSuffix: '', oneRegistry: false, ...edits })], {
      input,
      encoding: 'utf8',
    }),
  ).map((document) => document.toJS());

test('adds fields with special characters verbatim to the selected component only', () => {
  const own = { env: [{ name: 'A', value: 'a/b & "c" \\1\nd' }], args: ['--image=corp.example/x:1'] };
  const [, , hub, api] = rendered({ oneRegistry: true, fields: { 'rbd-hub': own } }, manifests);
  expect(hub.spec).toEqual({ replicas: 1, ...own });
  expect(api.spec).toEqual({ replicas: 3 });
});

test('runs one API replica beside several registry replicas', () => {
  const [, , hub, api] = rendered({ oneApi: true, fields: { 'rbd-api': { volumes: [{ name: 'a' }] } } }, manifests);
  expect([hub.spec, api.spec]).toEqual([{ replicas: 3 }, { replicas: 1, volumes: [{ name: 'a' }] }]);
});

test('adds to the builder’s volumes and keeps those of the chart', () => {
  const chart = 'name: rbd-chaos\nspec:\n  volumeMounts:\n  - name: own\n  volumes:\n  - name: own\n  replicas: 2\n';
  const added = [{ name: 'a' }, { name: 'b' }];
  const [{ spec }] = rendered({ fields: { 'rbd-chaos': { env: added, volumes: added, volumeMounts: added } } }, chart);
  const all = [...added, { name: 'own' }];
  expect(spec).toEqual({ replicas: 2, env: added, volumes: all, volumeMounts: all });
});

test('scales the operator with anti-affinity without changing component replica counts', () => {
  const operator = 'kind: Deployment\nspec:\n  replicas: 1\n  template:\n    spec:\n      serviceAccountName: a\n';
  const [deployment, mq] = rendered({ operators: 2 }, `${operator}---\nkind: RbdComponent\nspec:\n  replicas: 1\n`);
  expect(deployment.spec.replicas).toBe(2);
  expect(Object.keys(deployment.spec.template.spec.affinity)).toEqual(['podAntiAffinity']);
  expect(mq.spec).toEqual({ replicas: 1 });
});

test('merges the timeouts and key ring into the gateway ConfigMap only', () => {
  const configMap = (name: string) =>
    `metadata:\n  name: ${name}\ndata:\n  config.yaml: |-\n    apisix:\n      proxy_mode: "http&stream"\n`;
  const [gateway, other] = rendered(
    { apisix: true },
    ['apisix-gw-config.yaml', 'other'].map(configMap).join('---\n'),
  ).map(({ data }) => parse(data['config.yaml']));
  expect(gateway.nginx_config.http_configuration_snippet).toContain('proxy_connect_timeout 2s;');
  expect(gateway.apisix).toEqual({
    proxy_mode: 'http&stream',
    data_encryption: { keyring: ['edd1c9f0985e76a2', 'qeddd145sfvddff3'] },
  });
  expect(other).toEqual({ apisix: { proxy_mode: 'http&stream' } });
});

test('writes gateway settings as block-style YAML so that APISIX parses numbers correctly', () => {
  const [{ text }] = rendered({ apisix: true }, 'name: apisix-gw-config.yaml\ntext: |\n    apisix:\n');
  expect(text).toMatch(/^ +keepalive_requests: 1$/m);
  expect(text).not.toMatch(/[{[]/);
});
