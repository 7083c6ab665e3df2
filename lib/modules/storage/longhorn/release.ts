/**
 * Longhorn is upgraded one minor version at a time, so add a release at the end, and never remove one.
 *
 * - `sha256`: of `deploy/longhorn.yaml` at the release tag. The release asset is a copy of that file (longhorn/release
 *   `scripts/collect-artifacts.sh`).
 * - `sidecars`: from `deploy/longhorn-images.txt`.
 * - `oldestKubernetes`, `kubernetes`: the required minor version from upstream's "Important Notes", and the newest tested
 *   one from "Best Practices".
 */
const releases = {
  '1.11.3': {
    sha256: '67ae1baa5f7121dc0aa55f0be9463c96dd65fefc5b1e5f5474de77b5ff2d9435',
    oldestKubernetes: 34,
    kubernetes: 36,
    sidecars: [
      'csi-attacher:v4.12.0',
      'csi-provisioner:v6.3.0',
      'csi-resizer:v2.2.0',
      'csi-snapshotter:v8.6.0',
      'csi-node-driver-registrar:v2.17.0',
      'livenessprobe:v2.19.0',
    ],
  },
  '1.12.1': {
    sha256: '41648963af867ac1d0c85755fb53cf61cacd57c9bb22e1942e3fb0439eeb04fd',
    oldestKubernetes: 25,
    kubernetes: 36,
    sidecars: [
      'csi-attacher:v4.12.0',
      'csi-provisioner:v5.3.0',
      'csi-resizer:v2.2.1',
      'csi-snapshotter:v8.6.0',
      'csi-node-driver-registrar:v2.17.0',
      'livenessprobe:v2.19.0',
    ],
  },
};
export type LonghornRelease = keyof typeof releases;

/** Oldest first. */
export const longhornReleases = Object.keys(releases) as LonghornRelease[];
/** The Longhorn release for plans that don't specify one. Installed clusters depend on it, so never change it. */
const impliedRelease: LonghornRelease = '1.12.1';
/** The Longhorn release for new plans. */
export const longhornRelease = longhornReleases.at(-1) ?? impliedRelease;

/** Images of Longhorn's pods, excluding the CLI and the log collector. */
const own = [
  ...['longhorn-manager', 'longhorn-engine', 'longhorn-instance-manager', 'longhorn-share-manager'],
  ...['backing-image-manager', 'longhorn-ui'],
];

export function releaseOf({ release = impliedRelease }: { release?: LonghornRelease | undefined }) {
  const { sha256, sidecars, ...limits } = releases[release];
  return {
    release,
    ...limits,
    /** Upstream's manifest for kubectl, and its path in a bundle. */
    manifest: {
      path: `longhorn/longhorn-${release}.yaml`,
      url: `https://github.com/longhorn/longhorn/releases/download/v${release}/longhorn.yaml`,
      sha256,
    },
    images: [...own.map((name) => `${name}:v${release}`), ...sidecars].map((name) => `docker.io/longhornio/${name}`),
  };
}
