import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { freePort } from '@/lib/hosts/testing/free-port';
import { type ScriptParameters, scriptFile } from '@/lib/text/script-file';
import { measurementSchema } from './measurement';
import { predictionLines } from './urls';

async function serve(answer: RequestListener) {
  const port = await freePort();
  const server = createServer(answer).listen(port, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close().closeAllConnections());
  return { server, port };
}

/** Mocks kubectl: lists the keys that the API server stored, and reports the test application as ready. */
const kubectl = `#!/bin/bash
echo "$*" >> calls
case $* in *'get configmap writes'*) cat kept ;; *'get deployment'*) printf '2 2' ;; *'-f -'*) cat > /dev/null ;; esac`;

const awkwardPath = "/a'b/*?q=[1-2]&x=$(false);y";

test('the recorder probes local servers during a fault and cleans up afterwards', { timeout: 120_000 }, async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'slipway-drill-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const at = (name: string) => path.join(folder, name);
  let cut = false;
  const host = await serve(() => {});
  const api = await serve(async (request, response) => {
    const { data } = JSON.parse(Buffer.concat(await request.toArray()).toString());
    if (!cut) writeFileSync(at('kept'), `${Object.keys(data)}\n`, { flag: 'a' });
    response.end('{}');
  });
  const entry = await serve(({ url, headers }, response) => {
    // A gateway may answer 200 for another application.
    if (url === '/') response.end(headers.host === 'slipway-proof.drill.invalid' && !cut ? 'mine' : 'other');
    else if (url === '/moved') response.writeHead(cut ? 302 : 204).end();
    else if (headers.host?.startsWith('shop.invalid:')) response.writeHead(url === awkwardPath ? 200 : 404).end();
    else response.end('{"is_user_register":{}}');
  });
  writeFileSync(at('kubectl'), kubectl, { mode: 0o755 });
  for (const name of ['kubeconfig', 'application.yaml']) writeFileSync(at(name), '');
  const urls = [awkwardPath, '/moved'].map((each) => `http://shop.invalid:${entry.port}${each}`);
  writeFileSync(at('urls'), `${predictionLines(urls.map((url) => ({ url, components: [], predicted: 0 })))}\n`);
  const own = (name: string, parameters: ScriptParameters) => scriptFile(`lib/operations/drill/${name}.sh`, parameters);
  const script = [
    'whole() { :; }; probe_image() { echo shell; }',
    own('probes/sampling', { namespace: 'drill', bystander: 'b', pod_seconds: 60 }),
    own('probes/host', { host_address: '127.0.0.1', host_port: host.port }),
    own('probes/api', { api_url: `http://127.0.0.1:${api.port}` }),
    own('probes/console', { console_url: `http://127.0.0.1:${entry.port}` }),
    own('probes/application', {
      entry: `127.0.0.1:${entry.port}`,
      application_manifests: 'application.yaml',
      application_answer: 'mine',
    }),
    own('probes/urls', { url_entry: '127.0.0.1', url_list: urls.join(' ') }),
    own('evaluate', { host: 'a', observer: 'b', planned: 8, predictions: 'api=0 console=0 application=0' }),
    own('record', {
      probes: 'api console application url1 url2',
      seconds: 8,
      fault_wait: 60,
      recovery_wait: 60,
      network_namespace: 'n',
    }),
  ].join('\n');
  const env = { ...process.env, PATH: `${folder}:${process.env.PATH}`, KUBECONFIG: at('kubeconfig') };
  const recorder = spawn('bash', ['-Eeuo', 'pipefail', '-c', script], {
    cwd: folder,
    env,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  onTestFinished(() => void recorder.kill());
  const exited = once(recorder, 'exit');
  await expect.poll(() => existsSync(at('ready')), { timeout: 60_000 }).toBe(true);
  expect(existsSync(at('client-key.pem'))).toBe(true);

  cut = true;
  host.server.close();
  await sleep(8_000);
  await expect.poll(() => readFileSync(at('host.samples'), 'utf8'), { timeout: 60_000 }).toMatch(/(.* failed\n){5}/);
  host.server.listen(host.port, '127.0.0.1');
  cut = false;

  expect((await exited)[0]).toBe(0);
  const { probes, urls: measured } = measurementSchema.parse(JSON.parse(readFileSync(at('result.json'), 'utf8')));
  expect(probes.map(({ result }) => result)).toEqual(['lost-writes', 'recovered', 'no-failover']);
  expect(measured).toMatchObject([
    { url: urls[0], result: 'recovered' },
    { url: urls[1], result: 'no-failover' },
  ]);
  expect(existsSync(at('client-key.pem'))).toBe(false);
  expect(readFileSync(at('calls'), 'utf8')).toMatch(/delete namespace drill .*\n$/);
});
