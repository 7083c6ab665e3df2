import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { readBundle } from '@/lib/artifacts/read-bundle';
import { labBundle, labDo, labFolder, labWanted } from '@/lib/hosts/testing/lab-target';
import { type LayoutImage, layoutFile, layoutIndex } from '@/lib/plan/images/oci-layout';
import { compile } from '@/lib/runbook/compile';
import { exportStep } from '@/lib/runbook/export-shell';
import { goldenInput } from '@/lib/runbook/testing';

/** A host of its own: what is installed here would be in the way of tests that need a bare one. */
const host = 'node8';
const shared = path.join(labFolder, 'shared/layout-bundle');
const lab = path.join(import.meta.dirname, '../lab/lab');

const environment = { ...process.env, LAB_DIR: labFolder };
const onHost = (input: string): string =>
  execFileSync(lab, ['ssh', host, 'bash', '-s'], { input, encoding: 'utf8', env: environment, stdio: 'pipe' });

const sha256Of = (bytes: Buffer) => createHash('sha256').update(bytes).digest('hex');

/** Puts a docker archive's images into the layout below `images`, as a registry has them: layers in gzip. */
function convert(archive: string, images: string): LayoutImage[] {
  const unpacked = `${archive}.unpacked`;
  mkdirSync(unpacked);
  execFileSync('tar', ['--zstd', '-xf', archive, '-C', unpacked]);
  const blob = (mediaType: string, bytes: Buffer) => {
    const sha256 = sha256Of(bytes);
    writeFileSync(path.join(images, 'blobs/sha256', sha256), bytes);
    return { mediaType, digest: `sha256:${sha256}`, size: bytes.length };
  };
  const read = (name: string) => readFileSync(path.join(unpacked, name));
  const type = 'application/vnd.oci.image';
  type Entry = { Config: string; Layers: string[]; RepoTags: string[] };
  const entries = JSON.parse(read('manifest.json').toString()) as Entry[];
  const converted = entries.map(({ Config, Layers, RepoTags }): LayoutImage => {
    const config = blob(`${type}.config.v1+json`, read(Config));
    const layers = Layers.map((layer) => blob(`${type}.layer.v1.tar+gzip`, gzipSync(read(layer), { level: 1 })));
    const mediaType = `${type}.manifest.v1+json`;
    const manifest = blob(mediaType, Buffer.from(JSON.stringify({ schemaVersion: 2, mediaType, config, layers })));
    const sha256 = manifest.digest.slice('sha256:'.length);
    return { tags: RepoTags, architecture: 'amd64', mediaType, sha256, sizeBytes: manifest.size };
  });
  rmSync(unpacked, { recursive: true });
  rmSync(archive);
  return converted;
}

/** The lab's bundle, with the scheduler's archive and the one for every node made into a layout. */
function makeBundle(): void {
  const from = labBundle();
  rmSync(shared, { recursive: true, force: true });
  cpSync(from, shared, { recursive: true, filter: (name) => !/rainbond|helm/.test(path.relative(from, name)) });
  const images = path.join(shared, 'images');
  mkdirSync(path.join(images, 'blobs/sha256'), { recursive: true });
  const converted = readdirSync(images)
    .filter((name) => /^(kube-scheduler|node)-.*\.tar\.zst$/.test(name))
    .flatMap((name) => convert(path.join(images, name), images));
  writeFileSync(path.join(images, layoutFile.name), layoutFile.content);
  writeFileSync(path.join(images, 'index.json'), layoutIndex(converted));
  const sums = 'find . -type f ! -name sha256sums.txt -printf "%P\\0" | xargs -0 sha256sum > sha256sums.txt';
  execFileSync('bash', ['-c', sums], { cwd: shared });
}

describe.runIf(labWanted)('a bundle with an OCI image layout beside archives', { timeout: 120_000 }, () => {
  beforeAll(() => {
    labDo('up', host);
    makeBundle();
  }, 120_000);
  afterAll(() => {
    labDo('down', host);
    rmSync(shared, { recursive: true, force: true });
  });

  test('a real containerd gets its images, and a container starts from one', async () => {
    const { index, problems } = await readBundle(shared);
    if (!index) throw new Error(JSON.stringify(problems));
    expect(problems).toEqual([]);
    const { plan, facts } = goldenInput('image-layout');
    const { steps } = compile({ ...plan, hosts: plan.hosts.slice(0, 1) }, facts, index);
    // all that these steps need of the packages' one
    onHost('dpkg -i /srv/shared/layout-bundle/packages/debian-12/zstd_*.deb');
    for (const action of ['container-runtime', 'images-control-plane', 'images-node']) {
      const step = steps.find((each) => each.action === action);
      if (!step) throw new Error(`no step ${action}`);
      onHost(`export SLIPWAY_BUNDLE=/srv/shared/layout-bundle\n${exportStep(step)}`);
      if (action.startsWith('images')) onHost(`set -Eeuo pipefail\n${step.observe}`);
    }
    const images = onHost('ctr -n k8s.io images ls').split('\n');
    for (const tag of index.images.flatMap(({ tags }) => tags))
      expect(
        images.find((line) => line.startsWith(`${tag} `)),
        tag,
      ).toContain('linux/amd64');
    expect(onHost('ctr -n k8s.io run --rm docker.io/lab/busybox:1.35 probe echo started')).toBe('started\n');
    // neither the layout for the import nor a second copy of the layers stays
    expect(onHost('ls -d /var/lib/slipway/artifacts/images-* 2>/dev/null || echo gone')).toBe('gone\n');
  });
});
