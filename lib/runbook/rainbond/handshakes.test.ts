import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { rainbondSchema } from '@/lib/plan/schema';
import { rainbondRegionApi } from './console/region';
import { rainbondEtcdSecret } from './platform/etcd-secret';
import { planWith, targetOf } from './testing';
import { apiForKubectl, runWithKubectl } from './testing/kubectl';

const has = (command: string, ...args: string[]) => {
  try {
    execFileSync(command, args, { stdio: 'ignore' });
    return true;
  } catch {
    return false;
  }
};

describe.skipIf(!has('kubectl', 'version', '--client') || !has('openssl', 'version'))(
  'verification by TLS handshake',
  () => {
    const folder = mkdtempSync(join(tmpdir(), 'slipway-handshake-'));
    const at = (name: string) => join(folder, name);
    const openssl = (...args: string[]) => execFileSync('openssl', args, { cwd: folder, stdio: 'ignore' });
    const authority = (name: string, ...more: string[]) =>
      openssl(
        'req',
        '-x509',
        '-newkey',
        'ec',
        '-pkeyopt',
        'ec_paramgen_curve:P-256',
        '-nodes',
        '-days',
        '2',
        '-subj',
        `/CN=${name}`,
        '-keyout',
        `${name}.key`,
        '-out',
        `${name}.crt`,
        ...more,
      );
    const issue = (name: string, ca: string, subject = name, options = ['-CAcreateserial']) => {
      openssl(
        'req',
        '-newkey',
        'ec',
        '-pkeyopt',
        'ec_paramgen_curve:P-256',
        '-nodes',
        '-subj',
        `/CN=${subject}`,
        '-keyout',
        `${name}.key`,
        '-out',
        `${name}.csr`,
      );
      openssl(
        'x509',
        '-req',
        '-days',
        '2',
        '-in',
        `${name}.csr`,
        '-CA',
        `${ca}.crt`,
        '-CAkey',
        `${ca}.key`,
        ...options,
        '-out',
        `${name}.crt`,
      );
    };
    const base64 = (name: string) => readFileSync(at(name)).toString('base64');
    let api: Awaited<ReturnType<typeof apiForKubectl>>;
    let server: Server;
    let regionServer: Server;
    let status = 200;
    const port = (of = server) => (of.address() as AddressInfo).port;

    beforeAll(async () => {
      authority('ca');
      authority('other-ca');
      writeFileSync(at('names'), 'subjectAltName=IP:127.0.0.1');
      issue('server', 'ca', 'server', ['-CAcreateserial', '-extfile', 'names']);
      // Like the operator's certificates, the server certificate has its CA's subject and serial and no authority key
      // ID.
      authority('region-ca', '-set_serial', '2019');
      issue('region-server', 'region-ca', 'region-ca', ['-set_serial', '2019']);
      issue('region-client', 'region-ca');
      issue('client', 'ca');
      issue('stranger', 'other-ca');
      const serve = async (name: string, ca: string) => {
        const tls = {
          key: readFileSync(at(`${name}.key`)),
          cert: readFileSync(at(`${name}.crt`)),
          ca: readFileSync(at(`${ca}.crt`)),
        };
        const made = createServer({ ...tls, requestCert: true, rejectUnauthorized: true }, (request, response) => {
          response.writeHead(status, { connection: 'close' });
          response.end(request.url === '/health' ? '{"health":"true"}' : 'no');
        });
        await new Promise<void>((resolve) => made.listen(0, '127.0.0.1', resolve));
        return made;
      };
      server = await serve('server', 'ca');
      regionServer = await serve('region-server', 'region-ca');
      api = await apiForKubectl();
    });
    afterAll(async () => {
      server.close();
      regionServer.close();
      api.close();
      rmSync(folder, { recursive: true });
    });
    beforeEach(() => {
      api.unlistAll();
      status = 200;
    });

    const metadata = (name: string) => ({ name, namespace: 'rbd-system' });
    // Removes the first line, which sets a host's PATH and KUBECONFIG.
    const script = (text: string) => text.replace(/^export PATH.*\n/, '').replaceAll('/run/', `${folder}/`);

    describe('rbd-etcd-secret', () => {
      const step = (host = '127.0.0.1') => {
        const rainbond = rainbondSchema.parse({ kind: '5.17' });
        const target = targetOf(planWith({ rainbond }), { kubernetesEtcd: [`${host}:${port()}`] });
        return rainbondEtcdSecret(target) ?? expect.fail('no step');
      };
      const secretOf = (client: string, ca = 'ca') =>
        api.relist('/api/v1/namespaces/rbd-system/secrets', [
          {
            apiVersion: 'v1',
            kind: 'Secret',
            metadata: metadata('rbd-etcd-secret'),
            data: {
              'ca-file': base64(`${ca}.crt`),
              'cert-file': base64(`${client}.crt`),
              'key-file': base64(`${client}.key`),
            },
          },
        ]);

      test('passes when etcd accepts the Secret’s certificate', async () => {
        secretOf('client');
        expect(await runWithKubectl(api, script(step().verify))).toMatchObject({ code: 0 });
        expect(await runWithKubectl(api, script(step().observe))).toMatchObject({ code: 0 });
      });
      test('fails when the client or server certificate is from another CA', async () => {
        secretOf('stranger');
        expect(await runWithKubectl(api, script(step().verify))).toMatchObject({
          code: 1,
          out: expect.stringContaining('does not accept'),
        });
        secretOf('client', 'other-ca');
        expect((await runWithKubectl(api, script(step().verify))).code).toBe(1);
        expect((await runWithKubectl(api, script(step().observe))).code).toBe(1);
      });
      test('fails when the server certificate doesn’t list the endpoint', async () => {
        secretOf('client');
        expect(await runWithKubectl(api, script(step('localhost').verify))).toMatchObject({
          code: 1,
          out: expect.stringContaining('is not valid for localhost'),
        });
      });
      test('reports which key is missing', async () => {
        api.relist('/api/v1/namespaces/rbd-system/secrets', [
          {
            apiVersion: 'v1',
            kind: 'Secret',
            metadata: metadata('rbd-etcd-secret'),
            data: { 'ca-file': base64('ca.crt') },
          },
        ]);
        expect((await runWithKubectl(api, script(step().verify))).out).toContain('has no cert-file');
      });
      test('uses the first certificate files that every member accepts', async () => {
        // The files at kubeadm's path are wrong, and those at RKE2's path are valid.
        const act = script(step().act)
          .replace(/\/etc\/kubernetes\/pki\/etcd.*$/m, `${at('ca.crt')} ${at('stranger.crt')} ${at('stranger.key')}`)
          .replace(/^\/var\/lib\/rancher\/rke2.*$/m, `${at('ca.crt')} ${at('client.crt')} ${at('client.key')}`);
        const tried = await runWithKubectl(api, act.slice(0, act.indexOf('kubectl -n rbd-system create')));
        expect(tried).toMatchObject({ code: 0, out: expect.stringContaining(`accept ${at('client.crt')}`) });
        const none = script(step().act).replace(
          /\/etc\/kubernetes\/pki\/etcd.*$/m,
          `${at('ca.crt')} ${at('stranger.crt')} ${at('stranger.key')}`,
        );
        const refused = await runWithKubectl(api, none.slice(0, none.indexOf('kubectl -n rbd-system create')));
        expect(refused).toMatchObject({ code: 1, out: expect.stringContaining('does not accept') });
      });
    });

    describe('region API check', () => {
      const ask = (of = regionServer) => {
        const { verify } = rainbondRegionApi(targetOf(planWith(), { entryAddress: '127.0.0.1' }));
        // These failures are permanent, so skip the retries.
        const once = script(verify).replace('wait_for 90 ', 'wait_for 0 ');
        return runWithKubectl(api, once.replaceAll('127.0.0.1:8443', `127.0.0.1:${port(of)}`));
      };
      const region = (client: string, shown = 'region-server') => {
        api.relist('/api/v1/namespaces/rbd-system/configmaps', [
          {
            apiVersion: 'v1',
            kind: 'ConfigMap',
            metadata: metadata('region-config'),
            binaryData: {
              'ca.pem': base64('region-ca.crt'),
              'client.pem': base64(`${client}.crt`),
              'client.key.pem': base64(`${client}.key`),
            },
          },
        ]);
        api.relist('/api/v1/namespaces/rbd-system/secrets', [
          {
            apiVersion: 'v1',
            kind: 'Secret',
            metadata: metadata('rbd-api-server-cert'),
            data: { 'server.pem': base64(`${shown}.crt`) },
          },
        ]);
      };

      test('passes with the client certificate from region-config', async () => {
        region('region-client');
        status = 404;
        expect(await ask()).toMatchObject({ code: 0, out: expect.stringContaining('HTTP/1.1 404') });
      });
      test('fails with a client certificate from another CA', async () => {
        region('stranger');
        expect(await ask()).toMatchObject({
          code: 1,
          out: expect.stringMatching(/does not respond to a request with the region client .*: .*error/i),
        });
      });
      test('fails when the server certificate is not the operator’s', async () => {
        region('client', 'region-server');
        expect(await ask(server)).toMatchObject({
          code: 1,
          out: expect.stringContaining('presents a different certificate'),
        });
      });
      test('reports the HTTP status of a server error', async () => {
        region('region-client');
        status = 503;
        expect(await ask()).toMatchObject({ code: 1, out: expect.stringContaining('503') });
      });
      test('fails before the operator has created the server certificate', async () => {
        region('region-client');
        api.relist('/api/v1/namespaces/rbd-system/secrets', []);
        expect(await ask()).toMatchObject({ code: 1, out: expect.stringContaining('has no certificate server.pem') });
      });
    });
    test('leaves no temporary key folders', () => {
      const left = execFileSync('find', [folder, '-mindepth', '1', '-type', 'd'], { encoding: 'utf8' });
      expect(left).toBe('');
    });
  },
);
