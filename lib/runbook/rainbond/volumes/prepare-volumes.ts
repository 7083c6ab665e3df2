import { scriptFile } from '@/lib/text/script-file';

export const prepareContainer = 'slipway-prepare-volumes';

const type = 'Object.spec.initContainers';
const writesTo = (volume: string) =>
  `c.?volumeMounts.orValue([]).exists(m, m.name == ${volume} && !m.?readOnly.orValue(false))`;
const isClaim =
  'has(v.ephemeral) || (has(v.persistentVolumeClaim) && !v.persistentVolumeClaim.?readOnly.orValue(false))';
/** Selects writable claims. Raw block devices are excluded because they aren't mounted. */
const writableClaims = `object.spec.?volumes.orValue([]).filter(v, (${isClaim}) && (object.spec.containers.exists(c, ${writesTo('v.name')}) || object.spec.?initContainers.orValue([]).exists(c, ${writesTo('v.name')}))).map(v, v.name)`;
const podUser = 'object.spec.?securityContext.?runAsUser.orValue(0)';
const userOfVolume = `object.spec.containers.filter(c, ${writesTo('name')})[?0].?securityContext.?runAsUser.orValue(${podUser})`;
/** Pod Security would reject the pod for a root container. Without root, the pod's fsGroup still allows removing lost+found. */
const restricted = `namespaceObject.metadata.?labels[?'pod-security.kubernetes.io/enforce'].orValue('') == 'restricted'`;

/** A CEL expression for the JSON patch that adds the container. */
function patches(image: string): string {
  const add = (path: string, value: string) =>
    `JSONPatch{op: 'add', path: '/spec/initContainers${path}', value: ${value}}`;
  const command = ['sh', '-c', scriptFile('lib/runbook/rainbond/volumes/prepare-volumes.sh'), 'sh'];
  const container = `${type}{name: '${prepareContainer}', image: ${JSON.stringify(image)}, imagePullPolicy: 'IfNotPresent'}`;
  const user = `${type}.securityContext{runAsUser: variables.restricted ? 65534 : 0, runAsNonRoot: variables.restricted, allowPrivilegeEscalation: false, readOnlyRootFilesystem: true}`;
  const fields = [
    // Insert the container first, because the application's init containers may write to the volume.
    add('/0', container),
    add('/0/command', JSON.stringify(command)),
    add('/0/args', `variables.volumes.map(name, '/volumes/' + name + ':' + string(${userOfVolume}))`),
    add(
      '/0/volumeMounts',
      `variables.volumes.map(name, {'name': string(name), 'mountPath': '/volumes/' + string(name)})`,
    ),
    add('/0/securityContext', user),
    add(
      '/0/securityContext/capabilities',
      `variables.restricted ? {'drop': ['ALL']} : {'drop': ['ALL'], 'add': ['CHOWN']}`,
    ),
    add('/0/securityContext/seccompProfile', `{'type': 'RuntimeDefault'}`),
    // Copy the first container's resources to satisfy quotas without changing the pod's total requests or QoS class.
    `JSONPatch{op: 'copy', from: '/spec/containers/0/resources', path: '/spec/initContainers/0/resources'}`,
  ];
  return `(has(object.spec.initContainers) ? [] : [${add('', '[]')}]) + [\n${fields.join(',\n')}\n]`;
}

/**
 * Rainbond's own volumes start as empty folders with mode 0777. A new Longhorn or Ceph volume belongs to root with mode 0755, and ext4 adds
 * lost+found, so databases and non-root images fail on it. This MutatingAdmissionPolicy adds an init container that removes the difference.
 * `fsGroup` is no alternative: it rewrites the modes of existing data.
 *
 * @param notExempt label requirement that namespaces and pods must meet
 */
export function prepareVolumesPolicy(image: string, notExempt: object) {
  return {
    matchConstraints: {
      resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
      namespaceSelector: { matchExpressions: [notExempt] },
      // Exclude backup and restore pods, which need the volume unmodified.
      objectSelector: { matchExpressions: [notExempt, { key: 'slipway.io/volume-pod', operator: 'DoesNotExist' }] },
    },
    matchConditions: [
      { name: 'writes-to-a-claim', expression: `size(${writableClaims}) > 0` },
      {
        name: 'not-added-yet',
        expression: `!object.spec.?initContainers.orValue([]).exists(c, c.name == '${prepareContainer}')`,
      },
    ],
    variables: [
      { name: 'volumes', expression: writableClaims },
      { name: 'restricted', expression: restricted },
    ],
    // Most pods can start without the init container.
    failurePolicy: 'Ignore',
    reinvocationPolicy: 'Never',
    mutations: [{ patchType: 'JSONPatch', jsonPatch: { expression: patches(image) } }],
  };
}
