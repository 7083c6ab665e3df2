import { expect, test } from 'vitest';
import type { HostFacts } from '@/lib/plan/facts';
import { requiredInstallPackages } from '@/lib/plan/hosts/host-packages';
import { sampleFactsOf, samplePlan, withRainbond } from '@/lib/plan/samples';
import type { Plan } from '@/lib/plan/schema';
import { listArtifactsForPlatforms } from './bundle/list-for-platforms';
import { listArtifacts, withManifestImages } from './list-artifacts';

const listOf = (change: (plan: Plan) => void = () => {}, look: (facts: HostFacts, host: string) => void = () => {}) => {
  const plan = samplePlan(change, 'six-hosts');
  return listArtifacts(plan, sampleFactsOf(plan, look));
};

test('lists the URL and checksum source of every file', () => {
  const { files } = listOf((plan) => {
    withRainbond(plan);
    plan.kubernetes.version = 'v1.36.8';
    plan.kubernetes.components = {
      containerd: '2.3.8',
      runc: '1.5.3',
      cniPlugins: '1.9.1',
      flannel: '0.28.11',
      helm: '3.22.2',
    };
  });
  const github = 'https://github.com';
  const containerd = `${github}/containerd/containerd/releases/download/v2.3.8/containerd-static-2.3.8-linux-amd64.tar.gz`;
  const runc = `${github}/opencontainers/runc/releases/download/v1.5.3`;
  const cni = `${github}/containernetworking/plugins/releases/download/v1.9.1/cni-plugins-linux-amd64-v1.9.1.tgz`;
  const kubeadm = 'https://dl.k8s.io/release/v1.36.8/bin/linux/amd64/kubeadm';
  const helm = 'https://get.helm.sh/helm-v3.22.2-linux-amd64.tar.gz';
  const flannel = `${github}/flannel-io/flannel/releases/download/v0.28.11/kube-flannel.yml`;
  const chart = 'https://chart.rainbond.com';
  expect(files.filter(({ path }) => !/kube(ctl|let)$/.test(path))).toEqual([
    { path: 'kubernetes/v1.36.8/amd64/kubeadm', url: kubeadm, sum: { url: `${kubeadm}.sha256` } },
    { path: 'containerd-static-2.3.8-linux-amd64.tar.gz', url: containerd, sum: { url: `${containerd}.sha256sum` } },
    { path: 'runc.amd64', url: `${runc}/runc.amd64`, sum: { url: `${runc}/runc.sha256sum` } },
    { path: 'cni-plugins-linux-amd64-v1.9.1.tgz', url: cni, sum: { url: `${cni}.sha256` } },
    { path: 'manifests/kube-flannel.yml', url: flannel, sum: 'none' },
    { path: 'helm-v3.22.2-linux-amd64.tar.gz', url: helm, sum: { url: `${helm}.sha256sum` } },
    {
      path: 'charts/rainbond-6.9.3.tgz',
      url: `${chart}/rainbond-6.9.3.tgz`,
      sum: { index: `${chart}/index.yaml` },
    },
  ]);
});

test('component versions in the plan override the defaults', () => {
  const components = { containerd: '2.3.99', runc: '1.5.99', cniPlugins: '1.9.99', flannel: '0.28.99', helm: '3.99.0' };
  const { files, images } = listOf((plan) => {
    withRainbond(plan);
    plan.kubernetes.components = components;
  });
  const github = 'https://github.com';
  const released = files.filter(({ path }) => !/^(kubernetes|charts)\//.test(path));
  expect(released.map(({ path, url }) => `${path} ${url}`)).toEqual([
    `containerd-static-2.3.99-linux-amd64.tar.gz ${github}/containerd/containerd/releases/download/v2.3.99/containerd-static-2.3.99-linux-amd64.tar.gz`,
    `runc.amd64 ${github}/opencontainers/runc/releases/download/v1.5.99/runc.amd64`,
    `cni-plugins-linux-amd64-v1.9.99.tgz ${github}/containernetworking/plugins/releases/download/v1.9.99/cni-plugins-linux-amd64-v1.9.99.tgz`,
    `manifests/kube-flannel.yml ${github}/flannel-io/flannel/releases/download/v0.28.99/kube-flannel.yml`,
    'helm-v3.99.0-linux-amd64.tar.gz https://get.helm.sh/helm-v3.99.0-linux-amd64.tar.gz',
  ]);
  expect(images.map(({ name }) => name)).toContain('ghcr.io/flannel-io/flannel:v0.28.99');

  const manifest = 'kind: DaemonSet\nspec: {a: {image: ghcr.io/flannel-io/flannel:v0.28.99}}\n';
  const real = withManifestImages({ files, images, packages: [] }, () => manifest).images.map(({ name }) => name);
  expect(real.filter((name) => name.includes('flannel'))).toEqual(['ghcr.io/flannel-io/flannel:v0.28.99']);
});

test('lists control plane images for control plane architectures only, and other images for all hosts', () => {
  const { files, images } = listOf(undefined, (facts, host) => {
    if (host === 'node-6') facts.architecture = 'arm64';
  });
  const of = (name: string) => images.find((image) => image.name.includes(name))?.architectures;
  expect(of('kube-apiserver')).toEqual(['amd64']);
  expect(of('/etcd:')).toEqual(['amd64']);
  expect(of('kube-proxy')).toEqual(['amd64', 'arm64']);
  expect(of('flannel')).toEqual(['amd64', 'arm64']);
  expect(files.filter(({ path }) => path.startsWith('runc.')).map(({ path }) => path)).toEqual([
    'runc.amd64',
    'runc.arm64',
  ]);
});

test('packages are listed once for each distribution and architecture', () => {
  const { packages } = listOf(undefined, (facts, host) => {
    if (host === 'node-4') facts.os = { id: 'rocky', idLike: ['rhel'], versionId: '9.4', prettyName: 'Rocky' };
  });
  expect(packages.map(({ distribution, architecture }) => [distribution, architecture])).toEqual([
    ['debian-13', 'amd64'],
    ['rocky-9.4', 'amd64'],
  ]);
  expect(packages[1]?.names).toContain('conntrack-tools');
});

test('omits a distribution’s packages if all its hosts use their own repositories', () => {
  const own = (...hosts: string[]) =>
    listOf(
      (plan) => {
        plan.artifacts = { kind: 'online', mirror: '' };
      },
      (facts, host) => {
        if (hosts.includes(host)) facts.ownPackages = requiredInstallPackages(samplePlan(), facts.os, false) ?? [];
      },
    ).packages.map(({ distribution }) => distribution);
  expect(own('node-1', 'node-2', 'node-3', 'node-4', 'node-5')).toEqual(['debian-13']);
  expect(own('node-1', 'node-2', 'node-3', 'node-4', 'node-5', 'node-6')).toEqual([]);
});

test('lists Rainbond images by the plan’s repository and release, unless they are in the on-site registry', () => {
  const names = (imageRepository: string) =>
    listOf((plan) =>
      withRainbond(plan, '6.x', ({ rainbond }) =>
        Object.assign(rainbond, { imageRepository, installVersion: 'v6.9.8-release' }),
      ),
    ).images.map(({ name }) => name);
  expect(names('mirror.example/rainbond')).toContain('mirror.example/rainbond/rbd-api:v6.9.8-release');
  expect(names('registry.corp.example/rainbond').filter((name) => name.startsWith('registry.corp.example'))).toEqual(
    [],
  );
});

test('a Rainbond 5.17 bundle for an existing cluster omits images that external services replace', () => {
  const images = (change: (plan: Plan) => void) => {
    const plan = samplePlan((made) =>
      withRainbond(made, '5.17', (each) => {
        Object.assign(each.rainbond, { imageRepository: 'mirror.example/rainbond' });
        each.artifacts = { kind: 'online', mirror: '' };
        change(each);
      }),
    );
    const { images } = listArtifactsForPlatforms(plan, {}, [{ distribution: 'debian-12', architecture: 'arm64' }]);
    expect(images.every(({ architectures }) => architectures.join() === 'arm64')).toBe(true);
    return images.map(({ name }) => name.replace('mirror.example/rainbond/', ''));
  };
  const outside = images((plan) => {
    plan.etcd = { kind: 'kubernetes' };
  });
  expect(outside).toEqual(
    expect.arrayContaining([
      'rainbond-operator:v5.17.3-release',
      'rbd-gateway:v5.17.3-release',
      'metrics-server:v0.4.1',
    ]),
  );
  const inside = images((plan) => {
    plan.database = { kind: 'built-in' };
    plan.registry = { kind: 'built-in' };
    plan.etcd = { kind: 'built-in' };
    plan.storage = { kind: 'built-in' };
  });
  expect(inside.filter((name) => !outside.includes(name))).toEqual([
    'registry:2.6.2',
    'rbd-db:8.0.19',
    'mysqld-exporter:latest',
    'etcd:v3.3.18',
    'nfs-provisioner:latest',
  ]);
});

test('ignores hosts without facts', () => {
  expect(listArtifacts(samplePlan(), {})).toMatchObject({ images: [], packages: [] });
  expect(listArtifacts(samplePlan(), {}).files.map(({ path }) => path)).toEqual(['manifests/kube-flannel.yml']);
});

test('uses the images referenced in the flannel manifest', () => {
  const manifest = 'kind: DaemonSet\nspec: {a: {image: ghcr.io/flannel-io/flannel:v0.28.11}, b: {image: other:2}}\n';
  const names = withManifestImages(listOf(), () => manifest).images.map(({ name }) => name);
  expect(names.filter((name) => name.includes('flannel'))).toEqual(['ghcr.io/flannel-io/flannel:v0.28.11']);
  expect(names).toContain('docker.io/library/other:2');
  expect(names).toContain('registry.k8s.io/pause:3.10.2');
});

test('a bundle for the next minor version includes the intermediate etcd image', () => {
  const etcdFor = (...later: string[]) => {
    const { images } = listArtifactsForPlatforms(
      samplePlan(),
      {},
      [{ distribution: 'debian-12', architecture: 'amd64' }],
      later,
    );
    return images.flatMap(({ name }) => /\/etcd:(.*)$/.exec(name)?.[1] ?? []);
  };
  expect(etcdFor('v1.36.8')).toEqual(['3.6.8-0']);
  expect(etcdFor('v1.37.3')).toEqual(['3.6.8-0', '3.7.0-0', '3.6.13-0']);
});
