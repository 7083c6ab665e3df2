import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { serverOf } from '@/lib/artifacts/fetch/testing';
import { emptyFolder } from '@/lib/artifacts/testing';
import { rainbondImageRepository as upstream } from '@/lib/modules/rainbond/common';
import { buildImages } from '@/lib/plan/images/preloaded-images';
import { type Plan, rainbondSchema, registrySchema } from '@/lib/plan/schema';
import { artifactFolder } from '../../artifacts';
import { imagesByOwner } from '../../bundle-images';
import { layoutBundle } from '../../testing/layout';
import { componentFields } from '../chart/component-fields';
import { sourceBuildsOf } from '../images/preload';
import { planWith, targetOf } from '../testing';
import { sourceBuildSteps } from './source-builds';

const sha256Of = (bytes: string | Buffer) => createHash('sha256').update(bytes).digest('hex');
const runtime = { content: 'a JDK', place: 'jdk/21+35/jdk.tar.gz' };
const runtimeLine = `${sha256Of(runtime.content)} https://files.example/jdk/21%2B35/jdk.tar.gz`;
const all = [...buildImages.builders, ...buildImages.bases];
const planOf = (rainbond: object, registry: object = { kind: 'built-in' }): Plan =>
  planWith({ rainbond: rainbondSchema.parse({ kind: '6.x', ...rainbond }), registry: registrySchema.parse(registry) });

/** Two build hosts of different architectures and a worker. */
function stepsOf(plan: Plan, names = all) {
  const bundle = layoutBundle(
    ...['amd64', 'arm64'].flatMap((architecture) =>
      names.map((name): [string, string, string] => [`${upstream}/${name}`, architecture, `${name} layer`]),
    ),
  );
  bundle.files.push({ path: `cnb/${runtime.place}`, sha256: sha256Of(runtime.content), sizeBytes: 5 });
  const nodes = targetOf(plan).nodes.map((node, at) => ({
    ...{ ...node, build: at < 2 },
    images: { architecture: at === 0 ? 'amd64' : 'arm64', zstd: true, ctr: 'ctr -n k8s.io', after: [] },
  }));
  const steps = sourceBuildSteps(targetOf(plan, { nodes, sourceBuilds: sourceBuildsOf(plan, bundle) }), ['registry']);
  return { bundle, steps, of: (action: string) => steps.filter((step) => step.action === `rainbond-${action}`) };
}

/** Runs a step's script with its host paths below `root`. */
const run = (script: string, root: string) =>
  new Promise<{ code: number; out: string }>((done) => {
    const local = script.replaceAll(artifactFolder, `${root}/artifacts`).replaceAll('/opt/rainbond', `${root}/opt`);
    const kubectl = `kubectl() { case $* in *username*) printf robot ;; *) cat ${root}/password ;; esac; }`;
    execFile('bash', ['-c', `${kubectl}\n${local}`], { env: { ...process.env, no_proxy: '*' } }, (error, out, err) =>
      done({ code: error ? Number(error.code) : 0, out: out + err }),
    );
  });

test('overrides worker and builder image names only when preloading is enabled', () => {
  const fields = (preload?: string) =>
    JSON.stringify(componentFields(targetOf(planOf({ imageRepository: 'r.example/rbd', preload }))));
  expect(fields('images')).toContain('"PROBE_MESH_IMAGE_NAME","value":"r.example/rbd/rbd-init-probe:v6.9.3-release"');
  expect(fields('images')).not.toContain('buildkit');
  expect(fields('dockerfile')).toContain('--buildkit-image=r.example/rbd/buildkit:v0.12.0');
  expect(fields()).not.toMatch(/PROBE_MESH|buildkit/);
});

test('imports builder images only on build hosts, under the registry’s name, before enabling offline builds', () => {
  const external = { kind: 'external', address: 'r.example:5000', namespace: 'team' };
  const { bundle, of } = stepsOf(planOf({ preload: 'source' }, external));
  expect(imagesByOwner(bundle)).toEqual({ rainbond: [], kubernetes: [] });
  expect(of('builder-images').map(({ host }) => host)).toEqual(['node-1', 'node-2']);
  expect(of('builder-images')[0]?.verify).toContain('r.example:5000/team/ubuntu-noble-builder:0.0.98');
  expect(of('offline-builds')[1]?.needs).toEqual(['rainbond-base-images/node-1', 'rainbond-builder-images/node-2']);
});

test('does not enable offline builds without source preloading or with a missing image', () => {
  expect(stepsOf(planOf({ preload: 'dockerfile' })).steps).toEqual([]);
  expect(stepsOf(planOf({ preload: 'source' }), all.slice(1)).steps).toEqual([]);
});

test('installs runtimes in the mirror folder and detects a modified file', async () => {
  const [step] = stepsOf(planOf({ preload: 'source', buildRuntimes: [runtimeLine] })).of('offline-builds');
  if (!step) throw new Error('no step');
  const root = await emptyFolder();
  await mkdir(`${root}/artifacts`);
  await writeFile(`${root}/artifacts/${sha256Of(runtime.content)}`, runtime.content);
  const codes = async (...scripts: string[]) => {
    const found = [];
    for (const script of scripts) found.push((await run(script, root)).code);
    return found;
  };
  expect(await codes(step.observe, step.act, step.verify, step.observe)).toEqual([1, 0, 0, 0]);
  const folder = `${root}/opt/grdata/cnb`;
  expect(await readFile(`${folder}/BP_DEPENDENCY_MIRROR`, 'utf8')).toBe('file://../../../../grdata/cnb\n');
  await writeFile(path.join(folder, runtime.place), 'another');
  expect(await codes(step.observe, step.verify)).toEqual([1, 1]);
});

/**
 * Starts a fake registry that requires a token per repository and, like distribution 2.6, supports only Docker media
 * types.
 */
async function registry() {
  const stored = new Map<string, Buffer>();
  const url = await serverOf(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url ?? '', 'http://registry');
    const body = await buffer(request);
    const { authorization, host } = request.headers;
    const end = (status: number, headers = {}, text: string | Buffer = '') =>
      void response.writeHead(status, headers).end(text);
    if (pathname === '/token')
      return authorization === `Basic ${btoa('robot:pass"word')}`
        ? end(200, {}, JSON.stringify({ token: searchParams.get('scope') }))
        : end(401);
    const [, name, kind, reference] = /^\/v2\/(.+)\/(blobs|manifests)\/(uploads\/.*|[^/]+)$/.exec(pathname) ?? [];
    if (authorization !== `Bearer repository:${name}:pull,push`)
      return end(401, { 'www-authenticate': `Bearer realm="http://${host}/token",service="test"` });
    if (request.method === 'POST') return end(202, { location: `${pathname}1?_state=a` });
    const key = `${name} ${searchParams.get('digest') ?? reference}`;
    if (request.method !== 'PUT') return end(stored.has(key) ? 200 : 404, {}, stored.get(key));
    const parts = kind === 'manifests' ? [...String(body).matchAll(/sha256:\w{64}/g)] : [];
    const wrongType = kind === 'manifests' && JSON.parse(String(body)).mediaType !== request.headers['content-type'];
    const wrongSum = key.includes('sha256:') && !key.endsWith(sha256Of(body));
    if (wrongType || wrongSum || body.includes('vnd.oci') || parts.some(([part]) => !stored.has(`${name} ${part}`)))
      return end(400);
    stored.set(key, body);
    return end(201);
  });
  return { address: new URL(url).host, stored };
}

test('pushes base images for each architecture and reports a wrong password', async () => {
  const { address, stored } = await registry();
  const plan = planOf({ preload: 'source' }, { kind: 'external', address, scheme: 'http', namespace: 'team' });
  const { bundle, of } = stepsOf(plan);
  const [step] = of('base-images');
  if (!step) throw new Error('no step');
  const root = await emptyFolder();
  await mkdir(`${root}/artifacts`);
  for (const { path: manifest, parts = [], tags } of bundle.images) {
    const blobs = [`configuration of ${manifest}`, `${tags[0]?.split('/').at(-1)} layer`];
    const [config, layer] = blobs.map((blob) => ({ digest: `sha256:${sha256Of(blob)}`, size: blob.length }));
    const text = JSON.stringify({
      schemaVersion: 2,
      config: { mediaType: 'application/vnd.oci.image.config.v1+json', ...config },
      layers: [{ mediaType: 'application/vnd.oci.image.layer.v1.tar+gzip', ...layer }],
    });
    for (const [at, content] of [text, ...blobs].entries())
      await writeFile(`${root}/artifacts/${path.basename(parts[at] ?? '')}`, content);
  }
  await writeFile(`${root}/password`, 'wrong');
  expect(await run(step.act, root)).toMatchObject({ code: 1, out: expect.stringContaining('username and password') });
  await writeFile(`${root}/password`, 'pass"word');
  expect((await run(step.verify, root)).out).toContain('has no team/ubuntu-noble-run:0.0.73 for amd64');
  expect(await run(step.act, root)).toEqual({ code: 0, out: '' });
  expect([(await run(step.verify, root)).code, (await run(step.observe, root)).code]).toEqual([0, 0]);
  expect(JSON.parse(String(stored.get('team/run-jammy-full 0.1.141'))).manifests).toMatchObject([
    { platform: { architecture: 'amd64' } },
    { platform: { architecture: 'arm64' } },
  ]);
});
