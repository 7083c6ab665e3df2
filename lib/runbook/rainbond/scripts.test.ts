import { execFile } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { scriptFile } from '@/lib/text/script-file';
import { probeImage } from '../probe-image';
import { rainbondConsole } from './console/console';
import { regionFunctions } from './console/region';
import { dnsQueryScript } from './platform/dns';
import { rainbondNodes } from './platform/nodes';
import { planWith, targetOf } from './testing';
import { hasKubectl } from './testing/kubectl';
import { component, componentStatus, ns, pod, rainbondApi } from './testing/rainbond-api';
import { httpRequestScript } from './verify/entry-proof';

const proofPods = scriptFile('lib/runbook/rainbond/verify/registry-proof-pods.sh');

const bash = (script: string): Promise<{ code: number; out: string }> =>
  new Promise((resolve) =>
    execFile('bash', ['-c', `set -Eeuo pipefail\n${script}`], (error, stdout, stderr) =>
      resolve({ code: error ? Number(error.code ?? -1) : 0, out: (stdout + stderr).trim() }),
    ),
  );

describe('dns_ask', () => {
  const server = createSocket('udp4');
  const asked: string[] = [];
  beforeAll(async () => {
    server.on('message', (question, from) => {
      const labels: string[] = [];
      let at = 12;
      for (let length = question[at] ?? 0; length > 0; length = question[at] ?? 0) {
        labels.push(question.subarray(at + 1, at + 1 + length).toString());
        at += 1 + length;
      }
      const name = labels.join('.');
      asked.push(name);
      const asks = question.subarray(12, at + 5);
      const record = (type: number, data: Buffer) =>
        Buffer.concat([Buffer.from([0xc0, 12, 0, type, 0, 1, 0, 0, 0, 60, 0, data.length]), data]);
      const answers =
        name === 'alias.example'
          ? [record(5, Buffer.from('\x04real\x07example\x00', 'latin1')), record(1, Buffer.from([10, 0, 200, 7]))]
          : name.endsWith('.apps.corp.example')
            ? [record(1, Buffer.from([10, 0, 0, 101]))]
            : [];
      const head = Buffer.from([
        0x51,
        0x69,
        0x81,
        answers.length > 0 ? 0x80 : 0x83,
        0,
        1,
        0,
        answers.length,
        0,
        0,
        0,
        0,
      ]);
      server.send(Buffer.concat([head, asks, ...answers]), from.port, from.address);
    });
    await new Promise<void>((resolve) => server.bind(0, '127.0.0.1', resolve));
  });
  afterAll(() => void server.close());
  const ask = (name: string) =>
    bash(
      `${dnsQueryScript.replace('/dev/udp/$1/53', `/dev/udp/$1/${server.address().port}`)}\ndns_ask 127.0.0.1 ${name}`,
    );

  test('queries the exact name and prints the address', async () => {
    expect(await ask('slipway-probe.apps.corp.example')).toEqual({ code: 0, out: '10.0.0.101' });
    // A ten-letter label has a length byte that equals a newline.
    expect(await ask('abcdefghij.apps.corp.example')).toEqual({ code: 0, out: '10.0.0.101' });
    expect(asked).toContain('abcdefghij.apps.corp.example');
  });
  test('skips a CNAME record and prints the address', async () => {
    expect(await ask('alias.example')).toEqual({ code: 0, out: '10.0.200.7' });
  });
  test('fails for an unknown name', async () => {
    expect((await ask('nothing.example')).code).toBe(1);
  });
  test('reports the address of an unresponsive DNS server', async () => {
    const silent = createSocket('udp4');
    await new Promise<void>((resolve) => silent.bind(0, '127.0.0.1', resolve));
    const script = `${dnsQueryScript.replace('/dev/udp/$1/53', `/dev/udp/$1/${silent.address().port}`)}\ndns_ask 127.0.0.1 x.example`;
    expect(await bash(script)).toEqual({ code: 1, out: 'DNS server 127.0.0.1 is not responding' });
    silent.close();
  });
});

test('http_ask sends the Host header and prints the response', async () => {
  const server = createServer((request, response) => response.end(`for ${request.headers.host}${request.url}`));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const { out } = await bash(`${httpRequestScript}\nhttp_ask 127.0.0.1 ${port} app.example /x`);
  expect(out).toMatch(/^HTTP\/1\.1 200 OK/);
  expect(out).toContain('for app.example/x');
  server.close();
});

describe.skipIf(!hasKubectl)('scripts that query the Kubernetes API', () => {
  const { run, relist, components } = rainbondApi();

  const consoleObserve = () => {
    const { rainbond } = targetOf(planWith());
    const target = targetOf(planWith({ rainbond: { ...rainbond, consoleReplicas: 2 } }));
    return run(rainbondConsole(target, [])?.verify.replace(/^export PATH.*\n/, '') ?? '');
  };

  test('accepts Rainbond console replicas on two hosts', async () => {
    components(component('rbd-app-ui', 2, componentStatus(2)));
    relist(`/api/v1${ns}/pods`, [pod('rbd-app-ui-a', 'node-1'), pod('rbd-app-ui-b', 'node-2')]);
    expect(await consoleObserve()).toMatchObject({ code: 0 });
  });

  test('doesn’t count the migration Job’s pod as a console replica', async () => {
    components(component('rbd-app-ui', 2, componentStatus(2)));
    relist(`/api/v1${ns}/pods`, [pod('rbd-app-ui-a', 'node-1'), pod('rbd-app-ui-migrations-x', 'node-2')]);
    expect(await consoleObserve()).toMatchObject({ code: 1, out: '1 of 2 console replicas are ready\n' });
  });

  test('rejects replicas that share a host, are terminating or were scaled down', async () => {
    components(component('rbd-app-ui', 2, componentStatus(2)));
    relist(`/api/v1${ns}/pods`, [pod('rbd-app-ui-a', 'node-1'), pod('rbd-app-ui-b', 'node-1')]);
    expect(await consoleObserve()).toMatchObject({ code: 1, out: 'all console replicas are on node-1\n' });
    const leaving = { deletionTimestamp: '2026-01-01T00:00:00Z' };
    relist(`/api/v1${ns}/pods`, [pod('rbd-app-ui-a', 'node-1'), pod('rbd-app-ui-b', 'node-2', 'True', leaving)]);
    expect(await consoleObserve()).toMatchObject({ code: 1, out: '1 of 2 console replicas are ready\n' });
    components(component('rbd-app-ui', 1, componentStatus(1)));
    expect(await consoleObserve()).toMatchObject({
      code: 1,
      out: 'RbdComponent rbd-app-ui specifies 1 replicas, expected 2\n',
    });
  });

  test('requires addresses and PEM certificates in the region-config ConfigMap', async () => {
    const certificate = Buffer.from('-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n').toString(
      'base64',
    );
    const data = {
      apiAddress: 'https://10.0.0.101:8443',
      websocketAddress: 'ws://10.0.0.101:6060',
      defaultDomainSuffix: 'apps.corp.example',
      defaultTCPHost: '10.0.0.101',
    };
    const binaryData = { 'client.pem': certificate, 'client.key.pem': certificate, 'ca.pem': certificate };
    const map = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'region-config', namespace: 'rbd-system' } };
    const at = `/api/v1${ns}/configmaps`;
    relist(at, [{ ...map, data, binaryData }]);
    expect(await run(`${regionFunctions}\nregion_complete`)).toEqual({ code: 0, out: '' });
    expect(await run(`${regionFunctions}\nload_region_config\nregion_file ca.pem`)).toMatchObject({
      out: expect.stringMatching(/^-----BEGIN/),
    });
    relist(at, [{ ...map, data, binaryData: { 'client.pem': certificate, 'ca.pem': certificate } }]);
    const lacking = await run(`${regionFunctions}\nregion_complete`);
    expect(lacking).toEqual({ code: 1, out: 'region-config has no client.key.pem\n' });
    relist(at, []);
    expect((await run(`${regionFunctions}\nregion_complete`)).out).toContain('not found');
  });

  test('picks a probe image that every node has, preferring flannel, or else the fallback', async () => {
    const node = (name: string, ...images: string[]) => ({
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name },
      status: { images: images.map((image) => ({ names: [`${image.split(':')[0]}@sha256:0f`, image], sizeBytes: 1 })) },
    });
    const chosen = async (...nodes: object[]) => {
      relist('/api/v1/nodes', nodes);
      const { code, out } = await run(`${probeImage}\nprobe_image r/registry:2.6.2`);
      expect(code, out).toBe(0);
      return out.trim();
    };
    const flannel = 'ghcr.io/flannel-io/flannel:v0.28.10';
    const busybox = 'docker.io/library/busybox:1.36';
    const plugin = 'ghcr.io/flannel-io/flannel-cni-plugin:v1.7.1';
    expect(await chosen(node('a', busybox, flannel), node('b', flannel, plugin, busybox))).toBe(flannel);
    expect(await chosen(node('a', busybox, flannel), node('b', plugin, busybox))).toBe(busybox);
    expect(await chosen(node('a', busybox), node('b', plugin, flannel))).toBe('r/registry:2.6.2');
    expect(await chosen(node('a', 'r/not-busybox:1', plugin))).toBe('r/registry:2.6.2');
  });

  test('every Ready node pulls the registry test image and runs its architecture’s program', async () => {
    const node = (name: string, architecture: string, Ready: string) => ({
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name },
      status: { nodeInfo: { architecture }, conditions: [{ type: 'Ready', status: Ready }] },
    });
    relist('/api/v1/nodes', [
      node('node-1', 'amd64', 'True'),
      node('node-2', 'arm64', 'True'),
      node('node-3', 'amd64', 'False'),
    ]);
    const { out } = await run(`${proofPods}\npods`);
    const pods = parseAllDocuments(out)
      .map((document) => document.toJS())
      .filter(Boolean);
    expect(pods.map(({ spec }) => [spec.nodeName, spec.containers[0].command[0]])).toEqual([
      ['node-1', '/exit-amd64'],
      ['node-2', '/exit-arm64'],
    ]);
    const pulling = (nodeName: string, phase: string, containerStatuses: object[] = []) => ({
      ...pod(`pull-${nodeName}`, nodeName),
      metadata: { name: `pull-${nodeName}`, namespace: 'slipway-proof', labels: { app: 'slipway-registry-proof' } },
      status: { phase, containerStatuses },
    });
    const at = '/api/v1/namespaces/slipway-proof/pods';
    const waiting = { state: { waiting: { reason: 'ErrImagePull', message: 'x509: unknown authority' } } };
    relist(at, [pulling('node-1', 'Succeeded'), pulling('node-2', 'Pending', [waiting])]);
    expect(await run(`${proofPods}\npulled`)).toEqual({
      code: 1,
      out: 'the test image from goodrain.me has not run on node-2: Pending ErrImagePull x509: unknown authority\n',
    });
    relist(at, [pulling('node-1', 'Succeeded'), pulling('node-2', 'Succeeded')]);
    expect(await run(`${proofPods}\npulled`)).toEqual({ code: 0, out: '' });
  });

  test('annotates and labels nodes by role', async () => {
    const target = targetOf(planWith());
    const node = (name: string, annotations: object, labels: object) => ({
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name, annotations: { note: 'two words\nand a line', ...annotations }, labels },
    });
    const gateway = [{ 'rainbond.io/gateway-node': 'true' }, { 'slipway.io/gateway': 'true' }] as const;
    const both = [
      { ...gateway[0], 'rainbond.io/chaos-node': 'true' },
      { ...gateway[1], 'slipway.io/build': 'true' },
    ] as const;
    const verify = rainbondNodes(target).verify.replace(/^export PATH.*\n/, '');
    relist('/api/v1/nodes', [node('node-1', ...both), node('node-2', ...both), node('node-3', ...gateway)]);
    expect(await run(verify)).toMatchObject({ code: 0 });
    relist('/api/v1/nodes', [node('node-1', ...both), node('node-2', ...gateway), node('node-3', ...gateway)]);
    expect(await run(verify)).toMatchObject({
      code: 1,
      out: 'node-2 is missing the annotation rainbond.io/chaos-node=true\n',
    });
  });
});
