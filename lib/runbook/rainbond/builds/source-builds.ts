import { buildImages } from '@/lib/plan/images/preloaded-images';
import type { Plan } from '@/lib/plan/schema';
import { certificatesPem } from '@/lib/text/pem';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import { artifactFolder, type BundleFile } from '../../artifacts';
import { type BundleImage, isForHost } from '../../bundle-images';
import { imageImport } from '../../image-import';
import type { Step, Upload } from '../../runbook';
import { step } from '../../step';
import { clusterStep } from '../cluster-step';
import type { SourceBuilds } from '../images/preload';
import { builtInRegistry } from '../images/registry';
import { type RainbondNode, type RainbondTarget, verificationAddressOf } from '../target';

/** The host folder that build pods see as `/grdata/cnb`. */
const mirrorFolder = '/opt/rainbond/grdata/cnb';

/** Contents of the file that switches Rainbond to offline builds (rainbond `builder/build/cnb/dependency_mirror.go`). */
const mirrors = { local: 'file://../../../../grdata/cnb', upstream: 'https://buildpack.rainbond.com/cnb' };

/** The application registry's address and repository prefix. */
function registryOf({ registry }: Plan) {
  if (registry.kind !== 'external') return { address: builtInRegistry, scheme: 'https', prefix: '', ca: '' };
  const { address, scheme, namespace, ca } = registry;
  return { address, scheme, prefix: namespace === '' ? '' : `${namespace}/`, ca: certificatesPem(ca).trim() };
}

const named = (images: BundleImage[], name: string) =>
  images.filter(({ tags }) => tags.some((tag) => tag.endsWith(`/${name}`)));

const uploadOf = ({ path, sha256, sizeBytes }: BundleFile): Upload => ({
  ...{ artifact: path, sha256, sizeBytes, decompress: false },
  path: `${artifactFolder}/${sha256}`,
});

const secondsFor = (uploads: Upload[]) => 2 + Math.ceil(uploads.reduce((sum, each) => sum + each.sizeBytes, 0) / 12e6);

/**
 * Sets up offline source builds: imports builder images on the build hosts, pushes base images to the registry, and
 * finally writes the file that enables them. A host keeps building online unless the bundle has all of its images.
 *
 * @param registryUp steps after which the application registry is available
 */
export function sourceBuildSteps(target: RainbondTarget, registryUp: string[]): Step[] {
  const builds = target.sourceBuilds;
  if (!builds) return [];
  const hosts = target.nodes.flatMap(({ name, build, images: runtime }) => {
    if (!build || !runtime) return [];
    const images = builds.images.filter((image) => isForHost(image, runtime.architecture));
    const complete = [...buildImages.builders, ...buildImages.bases].every((each) => named(images, each).length > 0);
    return complete ? [{ name, runtime, images }] : [];
  });
  if (hosts.length === 0) return [];
  const bases = baseImages(target, [...new Set(hosts.flatMap(({ images }) => images))], registryUp);
  return [
    bases,
    ...hosts.flatMap((host) => {
      const builders = builderImages(target.plan, host, registryUp);
      return [builders, offlineMode(host.name, builds, [bases.id, builders.id])];
    }),
  ];
}

type BuildHost = { name: string; runtime: NonNullable<RainbondNode['images']>; images: BundleImage[] };

/**
 * Imports builder images under the registry name that Rainbond uses. Pushing them isn't enough, because build pods have
 * no pull secret.
 */
function builderImages(plan: Plan, { name, runtime, images }: BuildHost, needs: string[]): Step {
  const action = 'rainbond-builder-images';
  const { address, prefix } = registryOf(plan);
  const renamed = buildImages.builders.flatMap((builder) =>
    named(images, builder)
      .slice(0, 1)
      .map((image) => ({ ...image, tags: [`${address}/${prefix}${builder}`] })),
  );
  const parts = imageImport(action, renamed, { zstd: runtime.zstd, ctr: runtime.ctr, pin: plan.kubernetes.pinImages });
  return step({ ...parts, action, host: name, phase: 'proof', needs, deadlineSeconds: { act: 1800 } });
}

function baseImages(target: RainbondTarget, all: BundleImage[], needs: string[]): Step {
  const images = buildImages.bases.flatMap((name) =>
    named(all, name).flatMap(({ layout }) => (layout ? [{ name, ...layout }] : [])),
  );
  const uploads = [
    ...new Map(images.flatMap(({ parts }) => parts).map((part) => [part.sha256, uploadOf(part)])).values(),
  ];
  const { address, scheme, prefix, ca } = registryOf(target.plan);
  const script = scriptFile('lib/runbook/rainbond/builds/push-images.sh', {
    images: images
      .map(({ name, architecture, parts }) => [name, architecture, ...parts.map(({ sha256 }) => sha256)].join(' '))
      .join('\n'),
    ...{ folder: artifactFolder, server: `${scheme}://${address}`, prefix, ca },
    entry: address === builtInRegistry ? verificationAddressOf(target) : '',
  });
  return clusterStep(target, {
    action: 'rainbond-base-images',
    phase: 'proof',
    needs,
    uploads,
    observe: `${script}\nare_pushed >/dev/null 2>&1 || exit 1`,
    act: `${script}\npush_images >&2`,
    verify: `${script}\nare_pushed\necho ${quote(`${address} has ${buildImages.bases.join(' and ')}`)}`,
    deadlineSeconds: { act: 1800 },
    estimateSeconds: secondsFor(uploads),
  });
}

function offlineMode(host: string, { runtimes }: SourceBuilds, needs: string[]): Step {
  const marker = `${mirrorFolder}/BP_DEPENDENCY_MIRROR`;
  const mirror = runtimes.length > 0 ? mirrors.local : mirrors.upstream;
  const uploads = [...new Map(runtimes.map((runtime) => [runtime.sha256, uploadOf(runtime)])).values()];
  const placeOf = ({ place }: { place: string }) => quote(`${mirrorFolder}/${place}`);
  const check = [
    `grep -qxF ${mirror} ${marker}`,
    ...runtimes.map((runtime) => `printf '%s  %s\\n' ${runtime.sha256} ${placeOf(runtime)} | sha256sum -c --quiet`),
  ].join(' &&\n');
  return step({
    action: 'rainbond-offline-builds',
    host,
    phase: 'proof',
    needs,
    uploads,
    observe: `{ ${check}; } >/dev/null 2>&1 || exit 1`,
    act: [
      `install -d -m 0755 ${mirrorFolder}`,
      ...runtimes.map((runtime) => `install -D -m 0644 ${uploadOf(runtime).path} ${placeOf(runtime)}`),
      // Buildpacks don't run as root.
      `echo ${mirror} > ${marker}`,
      `chmod -R a+rX ${mirrorFolder}`,
    ].join('\n'),
    verify: `{ ${check}; } || { echo '${mirrorFolder} is incomplete' >&2; exit 1; }\necho 'Builds download language runtimes from ${mirror}'`,
    deadlineSeconds: { act: 600 },
    estimateSeconds: secondsFor(uploads),
  });
}
