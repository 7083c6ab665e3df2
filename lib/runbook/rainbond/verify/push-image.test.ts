import { execFile, execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { scriptFile } from '@/lib/text/script-file';

const folder = mkdtempSync(path.join(tmpdir(), 'slipway-registry-'));
const digestOf = (data: Buffer) => `sha256:${createHash('sha256').update(data).digest('hex')}`;
const blobs = new Map<string, Buffer>();
let manifest = '';
let withTokens = false;
const token = 't'.repeat(3000);
let server: ReturnType<typeof createServer>;

beforeAll(async () => {
  const [key, cert] = ['key', 'cert'].map((name) => path.join(folder, name)) as [string, string];
  const names = ['-subj', '/CN=goodrain.me', '-addext', 'subjectAltName=IP:127.0.0.1', '-days', '1'];
  execFileSync('openssl', ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-keyout', key, '-out', cert, ...names], {
    stdio: 'ignore',
  });
  // A minimal registry API for pushes (distribution spec, "Pushing blobs", POST then PUT).
  server = createServer({ key: readFileSync(key), cert: readFileSync(cert) }, (request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '/', 'https://goodrain.me');
    const parts: Buffer[] = [];
    request.on('data', (part: Buffer) => parts.push(part));
    request.on('end', () => {
      const body = Buffer.concat(parts);
      const isLogin = pathname === '/token' && searchParams.get('scope') === 'repository:team/image:pull,push';
      const wanted = withTokens && !isLogin ? `Bearer ${token}` : `Basic ${btoa('admin:pass"word')}`;
      const challenge = withTokens
        ? `Bearer realm="https://${request.headers.host}/token",service="a registry"`
        : 'Basic';
      if (request.headers.authorization !== wanted)
        return response.writeHead(401, { 'www-authenticate': challenge }).end();
      if (isLogin) {
        response.write(`{"access_token":"${token.slice(0, 2000)}`);
        return response.end(`${token.slice(2000)}"}\n`);
      }
      if (request.method === 'POST')
        return response.writeHead(202, { location: `https://goodrain.me${pathname}1?_state=a%3D` }).end();
      const digest = searchParams.get('digest');
      if (digest && (digest !== digestOf(body) || searchParams.get('_state') !== 'a='))
        return response.writeHead(400).end();
      if (digest) blobs.set(digest, body);
      else manifest = body.toString();
      return response.writeHead(201).end();
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
});
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

/** @param ca the external registry's CA; omit it to use the built-in registry */
function push(login: string, ca?: string): Promise<{ code: number; out: string }> {
  const at = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  withTokens = ca !== undefined;
  manifest = '';
  const functions = scriptFile(
    'lib/runbook/rainbond/verify/push-image.sh',
    ca === undefined
      ? { registry_url: 'https://goodrain.me', registry_at: at, registry_ca: 'none' }
      : { registry_url: `https://${at}`, registry_at: '', registry_ca: ca },
  );
  const script = `set -Eeuo pipefail
${functions}
cd ${folder}
registry_login=${btoa(login)}
mkdir -p root
touch root/program
make_image arm64 '{}'
push_image team/image 1`;
  return new Promise((resolve) =>
    execFile('bash', ['-c', script], (error, stdout, stderr) =>
      resolve({ code: error ? Number(error.code) : 0, out: stdout + stderr }),
    ),
  );
}

test('pushes an image whose blobs match its manifest', async () => {
  expect(await push('admin:pass"word')).toEqual({ code: 0, out: '' });
  const { config, layers } = JSON.parse(manifest);
  const layer = blobs.get(layers[0].digest) ?? Buffer.alloc(0);
  expect(layer.length).toBe(layers[0].size);
  const { rootfs } = JSON.parse(String(blobs.get(config.digest)));
  expect(rootfs.diff_ids).toEqual([digestOf(gunzipSync(layer))]);
  const files = execFileSync('tar', ['-tvz'], { input: layer, encoding: 'utf8' });
  expect(files).toMatch(/^-rwxr-xr-x 0\/0 .* program\n$/);
});

test('reports the status and request when the registry refuses a push', async () => {
  const { code, out } = await push('admin:other');
  expect(code).toBe(1);
  expect(out).toMatch(/the registry 127\.0\.0\.1:\d+ returned 'HTTP\/1\.1 401 .*' for the upload request/);
});

test('exchanges credentials for an external registry’s token, including chunked responses', async () => {
  expect(await push('admin:pass"word', path.join(folder, 'cert'))).toEqual({ code: 0, out: '' });
  expect(JSON.parse(manifest).layers).toHaveLength(1);
  expect((await push('admin:other', path.join(folder, 'cert'))).out).toMatch(/401 .* for the login request/);
});

test('does not push to a registry with an untrusted certificate', async () => {
  expect(await push('admin:pass"word', '')).toMatchObject({
    code: 1,
    out: expect.stringContaining("returned 'no response'"),
  });
  expect(manifest).toBe('');
});
