import type { V1PersistentVolumeClaim, V1StorageClass } from '@kubernetes/client-node';
import { createdAt, type DiagnosisContext, firstSeen, nameOf, type Symptom } from '../diagnosis-context';

/**
 * Grace period for a missing StorageClass, in milliseconds: two reconcile passes. The operator creates a claim and its
 * class in the same pass, in any order, and reconciles every 3 to 5 s.
 */
export const classMissingMs = 10_000;
/**
 * Grace period for provisioning, in milliseconds. A running provisioner handles a claim within seconds, but a missing
 * provisioner produces no error.
 */
export const noProvisionerMs = 20_000;

const defaultClass = 'storageclass.kubernetes.io/is-default-class';
const noProvisioner = 'kubernetes.io/no-provisioner';

export function detectClaimSymptoms(look: DiagnosisContext): Symptom[] {
  return look.objects.claims.flatMap((claim) => {
    if (claim.status?.phase === 'Bound' || claim.metadata?.deletionTimestamp) return [];
    return claimSign(look, claim) ?? [];
  });
}

function claimSign(look: DiagnosisContext, claim: V1PersistentVolumeClaim): Symptom | null {
  const name = nameOf(claim);
  const wanted = claim.spec?.storageClassName;
  const classes = look.objects.classes;
  const class_ = classes && classOf(classes, wanted);
  const pending = look.now - createdAt(claim);
  const sign = (variant: string, since: number, evidence: string, more: Record<string, string> = {}): Symptom => ({
    kind: 'claim-pending',
    variant,
    subject: `claim ${claim.metadata?.namespace}/${name}`,
    component: userOf(look, claim),
    since,
    values: {
      claims: name,
      class: nameOf(class_ ?? {}) || (wanted ?? ''),
      provisioner: class_?.provisioner ?? '',
      ...more,
    },
    evidence: look.clean(evidence),
    same: `${wanted ?? ''} ${more.said ?? ''}`,
    claims: [name],
  });
  if (claim.status?.phase === 'Lost')
    return sign('lost', createdAt(claim), `claim ${name}: phase Lost, volumeName ${claim.spec?.volumeName ?? ''}`);
  const failed = look.eventsOf('PersistentVolumeClaim', name, 'ProvisioningFailed', 'FailedBinding').at(-1);
  if (classes && !class_) {
    if (pending < classMissingMs) return null;
    const listed = classes.map(nameOf).sort().join(', ');
    const there = { classes: listed };
    if (wanted)
      return sign('class-missing', createdAt(claim), failed?.message ?? `StorageClass "${wanted}" not found`, there);
    // An empty name requests a statically provisioned volume; no name requests the default class.
    return wanted === ''
      ? sign('no-volume', createdAt(claim), failed?.message ?? `claim ${name}: storageClassName ""`)
      : sign('no-class', createdAt(claim), failed?.message ?? 'StorageClass, is-default-class=true: 0', there);
  }
  if (failed?.reason === 'ProvisioningFailed') {
    const said = look.clean(failed.message ?? '');
    return sign('failed', firstSeen(failed), said, { said });
  }
  if (failed?.reason === 'FailedBinding' && class_?.provisioner === noProvisioner)
    return pending < noProvisionerMs ? null : sign('no-volume', createdAt(claim), failed.message ?? '');
  const asked = look.eventsOf('PersistentVolumeClaim', name, 'ExternalProvisioning', 'Provisioning').at(-1);
  if (asked?.reason !== 'ExternalProvisioning' || look.now - firstSeen(asked) < noProvisionerMs) return null;
  return sign('no-provisioner', firstSeen(asked), asked.message ?? '');
}

function classOf(classes: V1StorageClass[], wanted: string | undefined): V1StorageClass | undefined {
  if (wanted !== undefined) return classes.find((class_) => nameOf(class_) === wanted);
  return classes.find((class_) => class_.metadata?.annotations?.[defaultClass] === 'true');
}

/** The component whose pod uses the claim, or the claim's `name` label if no pod exists yet. */
function userOf(look: DiagnosisContext, claim: V1PersistentVolumeClaim): string {
  const user = look.objects.pods.find((pod) =>
    pod.spec?.volumes?.some((volume) => volume.persistentVolumeClaim?.claimName === nameOf(claim)),
  );
  return user ? look.componentOf(user) : (claim.metadata?.labels?.name ?? '');
}
