type Change = { name?: string; spec?: object; status?: object };

export const engineImage = (release: string) => `mirror:5000/longhorn-engine:v${release}`;

/** A healthy, attached volume of the claim shop/db. */
export const sampleVolume = (release: string, { name = 'data', spec, status }: Change = {}) => ({
  apiVersion: 'longhorn.io/v1beta2',
  kind: 'Volume',
  metadata: { name, namespace: 'longhorn-system' },
  spec: { image: engineImage(release), dataEngine: 'v1', ...spec },
  status: {
    state: 'attached',
    robustness: 'healthy',
    currentImage: engineImage(release),
    kubernetesStatus: { namespace: 'shop', pvcName: 'db' },
    ...status,
  },
});

/** Volumes that both the review and the scripts must refuse. */
export const unfitVolumes: [problem: string, Change][] = [
  ['faulted', { status: { state: 'detached', robustness: 'faulted' } }],
  ['degraded', { status: { robustness: 'degraded' } }],
  ['attached', { spec: { dataEngine: 'v2' } }],
  ['attached', { spec: { dataLocality: 'strict-local' } }],
  ['attached', { spec: { frontend: 'iscsi' } }],
  ['busy', { status: { state: 'attaching' } }],
  ['busy', { status: { expansionRequired: true } }],
  ['busy', { spec: { migrationNodeID: 'n1' } }],
];
