import type { V1Pod } from '@kubernetes/client-node';
import { controllerKind, isDeletedByOutOfServiceTaint } from '@/lib/kubernetes/out-of-service';
import { isEvictable } from '@/lib/kubernetes/tolerations';
import type { ReviewMessage, Section } from '../prepared';

type Review = {
  host: string;
  /** The pods on the powered-off node. */
  pods: V1Pod[];
  /** `namespace/name` of claims whose volume only this node can use. */
  localClaims: string[];
  /** `namespace/name` of claims whose pods Longhorn deletes after their eviction. */
  freedClaims: string[];
  /** Other hosts that could not run the probe. */
  unchecked: string[];
};

const fates = ['stateful', 'freed', 'other', 'local', 'alone', 'tolerating'] as const;

/** Returns the outcome for a pod, or null if it is finished or belongs to the node. */
function fateOf(pod: V1Pod, localClaims: string[], freedClaims: string[]): (typeof fates)[number] | null {
  const kind = controllerKind(pod);
  if (['DaemonSet', 'Node'].includes(kind) || ['Succeeded', 'Failed'].includes(pod.status?.phase ?? '')) return null;
  if (!isDeletedByOutOfServiceTaint(pod)) return 'tolerating';
  if (kind === '') return 'alone';
  const claims = (pod.spec?.volumes ?? []).flatMap(
    ({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? [],
  );
  const usesAny = (among: string[]) => claims.some((claim) => among.includes(`${pod.metadata?.namespace}/${claim}`));
  if (usesAny(localClaims)) return 'local';
  if (kind !== 'StatefulSet') return 'other';
  return usesAny(freedClaims) && isEvictable(pod) ? 'freed' : 'stateful';
}

/** The risk, what happens to each pod, and the steps. */
export function hostOffSections({ host, pods, localClaims, freedClaims, unchecked }: Review): Section[] {
  const line = (text: string): ReviewMessage => ({ text, values: { host } });
  const listing = (text: string, names: string[]): ReviewMessage[] =>
    names.length > 0 ? [{ text, values: { host, names } }] : [];
  const byFate = Map.groupBy(pods, (pod) => fateOf(pod, localClaims, freedClaims));
  const listed = fates.flatMap((fate) =>
    listing(
      `pods.${fate}`,
      (byFate.get(fate) ?? []).map(({ metadata }) => `${metadata?.namespace}/${metadata?.name}`).sort(),
    ),
  );
  return [
    {
      title: line('section.risks'),
      lines: [line('risk.partition'), line('risk.check'), ...listing('risk.unchecked', unchecked)],
    },
    {
      title: line('section.pods'),
      lines: [...(byFate.has('stateful') ? [] : [line('pods.none')]), ...listed, line('pods.system')],
    },
    { title: line('section.happens'), lines: ['what.check', 'what.taint', 'what.undo'].map(line), inOrder: true },
  ];
}
