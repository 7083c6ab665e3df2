/** The image tags that kubeadm pins for the patch releases `from` to `to`. */
export type KubeadmImages = { from: number; to: number; etcd: string; coredns: string; pause: string };

/** The kubeadm install dependencies of one Kubernetes minor version. */
export type KubernetesRelease = {
  /** Last day of upstream's support, ISO 8601. */
  supportedUntil: string;
  /** The etcd minor version that kubeadm installs. */
  etcd: string;
  images: readonly KubeadmImages[];
  /** The minimum recommended patch of each containerd release series, newest first. */
  containerd: readonly string[];
  /** The oldest kernel that kubeadm accepts. */
  oldestKernel: string;
};

/**
 * By minor, as of 22 December 2026. Sources:
 * - `supportedUntil`: "End Of Life Date" on kubernetes.io/releases
 * - `etcd`, `images`: kubeadm's `constants.go`, or what `kubeadm config images list` prints, in the releases that a range begins and ends with
 * - `containerd`: "Kubernetes Support" in containerd's RELEASES.md, without 1.x
 * - `oldestKernel`: `KernelSpec` of the system-validators that kubeadm is built with; from 1.34 on it only warns
 */
export const kubernetesReleases: Readonly<Record<number, KubernetesRelease>> = {
  31: {
    supportedUntil: '2025-11-11',
    etcd: '3.5',
    images: [{ from: 14, to: 14, etcd: '3.5.24-0', coredns: 'v1.11.3', pause: '3.10' }],
    containerd: ['2.1.0', '2.0.0'],
    oldestKernel: '3.10',
  },
  32: {
    supportedUntil: '2026-02-28',
    etcd: '3.5',
    images: [{ from: 11, to: 13, etcd: '3.5.24-0', coredns: 'v1.11.3', pause: '3.10' }],
    containerd: ['2.1.0', '2.0.1'],
    oldestKernel: '4.19',
  },
  33: {
    supportedUntil: '2026-06-28',
    etcd: '3.5',
    images: [{ from: 6, to: 13, etcd: '3.5.24-0', coredns: 'v1.12.0', pause: '3.10' }],
    containerd: ['2.1.0', '2.0.4'],
    oldestKernel: '4.19',
  },
  34: {
    supportedUntil: '2026-10-27',
    etcd: '3.6',
    images: [
      { from: 0, to: 0, etcd: '3.6.4-0', coredns: 'v1.12.1', pause: '3.10.1' },
      { from: 2, to: 12, etcd: '3.6.5-0', coredns: 'v1.12.1', pause: '3.10.1' },
    ],
    containerd: ['2.1.3', '2.0.6'],
    oldestKernel: '3.10',
  },
  35: {
    supportedUntil: '2027-02-28',
    etcd: '3.6',
    images: [{ from: 4, to: 12, etcd: '3.6.6-0', coredns: 'v1.13.1', pause: '3.10.1' }],
    containerd: ['2.2.0', '2.1.5'],
    oldestKernel: '3.10',
  },
  36: {
    supportedUntil: '2027-06-28',
    etcd: '3.6',
    images: [{ from: 1, to: 8, etcd: '3.6.8-0', coredns: 'v1.14.2', pause: '3.10.2' }],
    containerd: ['2.3.0', '2.2.0'],
    oldestKernel: '3.10',
  },
  37: {
    supportedUntil: '2027-10-28',
    etcd: '3.7',
    images: [{ from: 3, to: 3, etcd: '3.7.0-0', coredns: 'v1.14.6', pause: '3.10.2' }],
    containerd: ['2.4.0', '2.3.0'],
    oldestKernel: '3.10',
  },
};

/** The installable Kubernetes minors, from the first with kubeadm.k8s.io/v1beta4 to the newest in the table. */
export const installable = { oldest: 31, newest: Math.max(...Object.keys(kubernetesReleases).map(Number)) } as const;

/**
 * The first minor version whose kubeadm can join an etcd member in phases without a feature gate. Older versions are
 * limited to one control plane.
 */
export const minHaKubernetesMinor = 33;
