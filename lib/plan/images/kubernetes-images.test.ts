import { expect, test } from 'vitest';
import { kubernetesReleases } from '../releases/kubernetes-releases';
import { samplePlan } from '../samples';
import {
  kubeadmImageNames,
  kubeadmImagesOf,
  kubernetesImageNames,
  likelyKubeadmImagesOf,
  manifestImages,
} from './kubernetes-images';

const names = (version: string, kubeadm = '') =>
  kubeadmImageNames(
    samplePlan(({ kubernetes }) => Object.assign(kubernetes, { version, overrides: { kubeadm, containerd: '' } })),
  );

// The expected tags come from `kubeadm config images list`.
test.each([
  ['v1.33.13', 'etcd:3.5.24-0', 'coredns/coredns:v1.12.0', 'pause:3.10'],
  ['v1.34.0', 'etcd:3.6.4-0', 'coredns/coredns:v1.12.1', 'pause:3.10.1'],
  ['v1.34.12', 'etcd:3.6.5-0', 'coredns/coredns:v1.12.1', 'pause:3.10.1'],
  ['v1.35.12', 'etcd:3.6.6-0', 'coredns/coredns:v1.13.1', 'pause:3.10.1'],
  ['v1.36.3', 'etcd:3.6.8-0', 'coredns/coredns:v1.14.2', 'pause:3.10.2'],
  ['v1.37.3', 'etcd:3.7.0-0', 'coredns/coredns:v1.14.6', 'pause:3.10.2'],
])('lists the image tags of kubeadm %s', (version, ...images) => {
  expect(names(version)).toEqual(images.map((image) => `registry.k8s.io/${image}`));
});

test('returns no images for an unknown patch release', () => {
  expect(kubeadmImagesOf('v1.36.99')).toBeNull();
  expect(kubeadmImagesOf('v1.36.3+k3s1')).toBeNull();
  expect(names('v1.36.99')).toEqual([]);
});

test('estimates an unknown patch’s tags from the nearest known patch', () => {
  expect(likelyKubeadmImagesOf('v1.36.99')).toBe(kubernetesReleases[36]?.images.at(-1));
  expect(likelyKubeadmImagesOf('v1.34.1')).toMatchObject({ etcd: '3.6.5-0' });
  expect(likelyKubeadmImagesOf('v1.34.0')).toMatchObject({ etcd: '3.6.4-0' });
  expect(likelyKubeadmImagesOf('v1.99.0')).toBeNull();
  expect(likelyKubeadmImagesOf('v1.36.3+k3s1')).toBeNull();
});

test('Kubernetes images use the plan’s version and the overridden repository', () => {
  expect(kubernetesImageNames(samplePlan())).toContain('registry.k8s.io/kube-proxy:v1.36.3');
  const cluster = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nimageRepository: r.example/k8s\n';
  const own = samplePlan(({ kubernetes }) => void Object.assign(kubernetes.overrides, { kubeadm: cluster }));
  expect(kubernetesImageNames(own)[0]).toBe('r.example/k8s/kube-apiserver:v1.36.3');
});

test('applies image repository and tag overrides', () => {
  const cluster = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n';
  expect(names('v1.36.3', `${cluster}imageRepository: registry.corp.example/k8s\n`)).toEqual([
    'registry.corp.example/k8s/etcd:3.6.8-0',
    'registry.corp.example/k8s/coredns:v1.14.2',
    'registry.corp.example/k8s/pause:3.10.2',
  ]);
  expect(
    names('v1.36.3', `${cluster}etcd: {local: {imageTag: 3.6.17-0}}\ndns: {imageTag: v1.14.6}\n`).slice(0, 2),
  ).toEqual(['registry.k8s.io/etcd:3.6.17-0', 'registry.k8s.io/coredns/coredns:v1.14.6']);
});

test('uses coredns/coredns for the upstream repository, even if set by an override', () => {
  const cluster = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n';
  const mirrored = `${cluster}imageRepository: registry.corp.example/k8s\ndns: {imageRepository: registry.k8s.io}\n`;
  expect(names('v1.36.3', mirrored)[1]).toBe('registry.k8s.io/coredns/coredns:v1.14.2');
});

test('lists a manifest’s unique images, including init containers', () => {
  const manifest = `kind: ConfigMap
data: {image: docker.io/no/image:1}
---
kind: DaemonSet
spec:
  template:
    spec:
      initContainers:
      - {name: install-cni-plugin, image: "flannel-io/flannel-cni-plugin:v1.9.1-flannel1"}
      - name: install-cni
        image: ghcr.io/flannel-io/flannel:v0.28.11
      containers:
      - name: kube-flannel
        image: ghcr.io/flannel-io/flannel:v0.28.11
`;
  expect(manifestImages(manifest)).toEqual([
    'docker.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel1',
    'ghcr.io/flannel-io/flannel:v0.28.11',
  ]);
  expect(manifestImages('a: [')).toEqual([]);
});
