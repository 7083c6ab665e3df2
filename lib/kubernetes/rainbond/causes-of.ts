import { dependsOnDatabase, startupDependenciesOf } from './depends-on';
import { detectClaimSymptoms } from './detectors/claims';
import { detectConditionSymptoms } from './detectors/conditions';
import { detectJobSymptoms } from './detectors/hooks';
import { detectImagePullSymptoms } from './detectors/images';
import { detectOperatorSymptoms } from './detectors/operator';
import { detectPodLifecycleSymptoms } from './detectors/pod-life';
import { detectSchedulingSymptoms } from './detectors/scheduling';
import { DiagnosisContext, type Symptom } from './diagnosis-context';
import { operatorName, type RainbondObjects } from './objects';
import { causeKinds, type RainbondCause } from './state';

/**
 * Diagnoses why Rainbond isn't starting at `now` (milliseconds, cluster clock). Possibly transient symptoms count only
 * after their detector's grace period. Components that fail as a consequence are listed in the root cause's
 * `values.affected`. The result and its order are deterministic.
 */
export function causesOf(objects: RainbondObjects, now: number): RainbondCause[] {
  const look = new DiagnosisContext(objects, now);
  const signs = merged([
    ...detectOperatorSymptoms(look),
    ...detectJobSymptoms(look),
    ...detectConditionSymptoms(look),
    ...detectClaimSymptoms(look),
    ...detectSchedulingSymptoms(look),
    ...detectImagePullSymptoms(look),
    ...detectPodLifecycleSymptoms(look),
  ]);
  const roots = signs.filter((sign) => !signs.some((other) => other !== sign && follows(sign, other)));
  const causes = roots.flatMap((root) => {
    // A pod reports an unbound claim immediately. Ignore that until the claim itself is diagnosed.
    if (root.kind === 'scheduling' && root.variant === 'claim' && waitsQuietly(look, root)) return [];
    return cause(root, affectedBy(root, signs));
  });
  return causes.toSorted(byWeight);
}

/** Whether the symptom `sign` is a consequence of the symptom `other`. */
function follows(sign: Symptom, other: Symptom): boolean {
  // A failed Job's pod gives the more specific cause. Rainbond console migrations fail when their database does.
  if (sign.kind === 'hook')
    return other.kind === 'database'
      ? isUserOf(sign, other)
      : other.component === sign.component && other.kind !== 'hook' && other.kind !== 'probe';
  if (other.kind === 'claim-pending') {
    if (sign.kind === 'storage' && sign.subject.startsWith('condition ')) return true;
    if (sign.kind === 'scheduling' && ['claim', 'missing-claim', 'volume-node'].includes(sign.variant))
      return (sign.claims ?? []).some((claim) => other.claims?.includes(claim));
  }
  // A claim depends on its provisioner component, whose pod gives the root cause.
  if (sign.kind === 'claim-pending' || (sign.kind === 'storage' && sign.subject === 'condition Storage'))
    return (
      /provisioner|^nfs-/.test(other.component) &&
      other.component !== sign.component &&
      other.kind !== 'claim-pending' &&
      !(sign.kind === 'claim-pending' && sign.variant === 'failed')
    );
  if (sign.kind === 'image-pull' && sign.variant === 'registry')
    return other.component === 'rbd-hub' && other.variant !== 'registry';
  if (sign.kind === 'operator' && sign.component === operatorName && sign.variant !== 'refused')
    return other.component === operatorName && (other.kind !== 'operator' || other.variant === 'refused');
  if (sign.kind === 'database' && !sign.subject.startsWith('condition '))
    return other.kind === 'database' && other.subject.startsWith('condition ');
  if (sign.kind !== 'probe' && sign.kind !== 'crash') return false;
  if (other.kind === 'slow-pull') return startupDependenciesOf(sign.component).has(other.component);
  if (other.kind === 'database') return isUserOf(sign, other);
  if (other.component === '' || other.component === sign.component) return false;
  return startupDependenciesOf(sign.component).has(other.component);
}

const isUserOf = (sign: Symptom, { values }: Symptom) =>
  (['region', 'console'] as const).some(
    (which) => String(values.which).includes(which) && dependsOnDatabase(sign.component, which),
  );

function affectedBy(root: Symptom, signs: Symptom[]): string[] {
  const own = signs.filter((sign) => sign !== root && follows(sign, root)).flatMap(({ component }) => component);
  const merged = String(root.values.affected ?? '').split(', ');
  return [...new Set([...own, ...merged])].filter((name) => name !== '' && name !== root.component).sort();
}

function waitsQuietly(look: DiagnosisContext, { claims = [] }: Symptom): boolean {
  return look.objects.claims.some(
    (claim) => claims.includes(claim.metadata?.name ?? '') && claim.status?.phase !== 'Bound',
  );
}

/** Merges symptoms of the same problem into the earliest, combining their components, pods, nodes and claims. */
function merged(signs: Symptom[]): Symptom[] {
  const groups = Map.groupBy(signs, ({ kind, variant, same }) => `${kind} ${variant} ${same}`);
  return [...groups.values()].map((group) => {
    const sorted = group.toSorted((a, b) => a.since - b.since || compare(a.subject, b.subject));
    const first = sorted[0] as Symptom;
    const all = (of: (sign: Symptom) => string | number | undefined) =>
      [...new Set(group.map(of).filter((value) => value !== undefined && value !== ''))].sort().join(', ');
    const values: Symptom['values'] = {
      ...first.values,
      count: group.length,
      affected: all(({ component }) => component),
    };
    if (first.values.node !== undefined) values.node = all((sign) => sign.values.node);
    if (first.values.claims !== undefined) values.claims = all((sign) => sign.values.claims);
    if (first.kind === 'database')
      for (const name of ['which', 'database']) values[name] = all((sign) => sign.values[name]);
    return { ...first, values, claims: group.flatMap(({ claims = [] }) => claims) };
  });
}

const compare = (a: string, b: string) => (a < b ? -1 : a > b ? 1 : 0);

function cause(
  { kind, variant, subject, component, since, values, evidence }: Symptom,
  affected: string[],
): RainbondCause {
  return {
    kind,
    subject,
    component,
    since,
    values: { ...values, variant, affected: affected.join(', '), affectedCount: affected.length },
    evidence,
  };
}

/** Most severe kind first, then oldest first: an earlier symptom is closer to the root cause. */
function byWeight(a: RainbondCause, b: RainbondCause): number {
  return causeKinds.indexOf(a.kind) - causeKinds.indexOf(b.kind) || a.since - b.since || compare(a.subject, b.subject);
}
