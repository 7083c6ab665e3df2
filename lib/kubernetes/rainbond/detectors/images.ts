import type { V1ContainerStatus, V1Pod } from '@kubernetes/client-node';
import { eventLastTimestamp, podName } from '../../cluster-state';
import {
  createdAt,
  type DiagnosisContext,
  firstSeen,
  isDead,
  jobOf,
  nameOf,
  type Symptom,
  statusesOf,
} from '../diagnosis-context';

/**
 * The threshold for a slow pull in milliseconds. Rainbond images are up to 250 MB, or 20 s at 100 Mbit/s. The kubelet
 * pulls serially, so the time includes queueing.
 */
export const slowPullMs = 20_000;

/** Container waiting reasons that indicate an image pull failure. */
const failedReasons = new Set([
  'ErrImagePull',
  'ImagePullBackOff',
  'InvalidImageName',
  'ErrImageNeverPull',
  'RegistryUnavailable',
  'ImageInspectError',
  'SignatureValidationFailed',
]);

/** containerd and registry error patterns. The first match wins: some registries include "not found" in a 401. */
const faults: [variant: string, pattern: RegExp][] = [
  ['http', /server gave HTTP response to HTTPS client/i],
  ['x509', /x509:|tls: failed to verify certificate/i],
  ['no-space', /no space left on device/i],
  ['rate-limit', /toomanyrequests|429 Too Many Requests/i],
  [
    'auth',
    /\b40[13]\b|unauthorized|authentication required|authorization failed|access denied|access to .* is denied|forbidden/i,
  ],
  ['unknown-host', /no such host|server misbehaving|lookup \S+.*: (?:i\/o timeout|connection refused)/i],
  ['refused', /connection refused|connection reset/i],
  [
    'timeout',
    /i\/o timeout|deadline exceeded|handshake timeout|Client\.Timeout|timed out|no route to host|network is unreachable/i,
  ],
  ['not-found', /not found|NotFound|manifest unknown|name unknown|does not exist|no match for platform/i],
];

/** Registry-wide failures, reported once for all of a registry's images. */
const ofRegistry = new Set(['http', 'x509', 'auth', 'rate-limit', 'unknown-host', 'refused', 'timeout']);

/** An image's registry: the first path segment if it has a dot or port or is `localhost`, otherwise Docker Hub. */
export function registryOf(image: string): string {
  const first = image.split('/')[0] ?? '';
  return image.includes('/') && (/[.:]/.test(first) || first === 'localhost') ? first : 'docker.io';
}

function pullFault(message: string): string {
  return faults.find(([, pattern]) => pattern.test(message))?.[0] ?? 'other';
}

export function detectImagePullSymptoms(look: DiagnosisContext): Symptom[] {
  return look.objects.pods.flatMap((pod) =>
    // Failed pods no longer pull images, but a Job's pod explains why the Job failed.
    pod.metadata?.deletionTimestamp || (isDead(pod) && jobOf(pod) === undefined)
      ? []
      : statusesOf(pod).flatMap((status) => failedPull(look, pod, status) ?? slowPull(look, pod, status) ?? []),
  );
}

function failedPull(look: DiagnosisContext, pod: V1Pod, status: V1ContainerStatus): Symptom | null {
  const { reason = '', message = '' } = status.state?.waiting ?? {};
  if (!failedReasons.has(reason)) return null;
  const image = imageOf(pod, status);
  const failures = look
    .eventsOf('Pod', nameOf(pod), 'Failed')
    .filter((event) => event.message?.startsWith('Failed to pull image') && event.message.includes(`"${image}"`));
  // Before 1.31, the status reports only the back-off, and the reason is in the event.
  const said = pullFault(message) === 'other' ? (failures.at(-1)?.message ?? message) : message;
  const variant =
    reason === 'InvalidImageName' ? 'bad-name' : reason === 'ErrImageNeverPull' ? 'never' : pullFault(said);
  const registry = registryOf(image);
  return {
    kind: 'image-pull',
    variant,
    subject: podName(pod),
    component: look.componentOf(pod),
    since: failures.length > 0 ? Math.min(...failures.map(firstSeen)) : createdAt(pod),
    values: { image, registry, node: pod.spec?.nodeName ?? '', reason },
    evidence: look.clean(said || `${reason} ${image}`),
    same: ofRegistry.has(variant) ? registry : image,
  };
}

function slowPull(look: DiagnosisContext, pod: V1Pod, status: V1ContainerStatus): Symptom | null {
  if (!status.state?.waiting) return null;
  const image = imageOf(pod, status);
  const last = look
    .eventsOf('Pod', nameOf(pod), 'Pulling', 'Pulled', 'Failed', 'BackOff')
    .filter((event) => event.message?.includes(`"${image}"`))
    .at(-1);
  if (last?.reason !== 'Pulling') return null;
  const since = eventLastTimestamp(last);
  if (look.now - since < slowPullMs) return null;
  return {
    kind: 'slow-pull',
    variant: 'pulling',
    subject: podName(pod),
    component: look.componentOf(pod),
    since,
    values: { image, registry: registryOf(image), node: pod.spec?.nodeName ?? '' },
    evidence: look.clean(last.message ?? ''),
    same: image,
  };
}

/** The image name from the pod spec; the runtime may rewrite the one in the status. */
function imageOf(pod: V1Pod, status: V1ContainerStatus): string {
  const containers = [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])];
  return containers.find(({ name }) => name === status.name)?.image ?? status.image;
}
