import { storageClassOf } from '@/lib/plan/kubernetes/storage-class';
import { managesClaimSizes, type RainbondClaim, rainbondClaims } from '@/lib/plan/rainbond/rainbond-claims';
import type { Step } from '../../runbook';
import { file, stepId } from '../../step';
import { clusterStep } from '../cluster-step';
import { namespace } from '../names';
import type { RainbondTarget } from '../target';

export const claimManifest = (
  { name, gib, shared }: RainbondClaim,
  storage: { name: string; shared: boolean },
  label = '',
) => `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ${name}, namespace: ${namespace}${label && `, labels: {${label}: "true"}`}}
spec:
  accessModes: [${shared && storage.shared ? 'ReadWriteMany' : 'ReadWriteOnce'}]
  storageClassName: ${JSON.stringify(storage.name)}
  resources: {requests: {storage: ${gib}Gi}}
`;

/**
 * Creates claims before the operator, which reuses existing ones. The operator's claims would be larger than most disks
 * and ReadWriteOnce, which blocks replicas on other hosts. Null if volumes are local to one host.
 */
export function rainbondSharedClaims(target: RainbondTarget): Step | null {
  const { plan, rainbond, facts } = target;
  const storage = storageClassOf(plan);
  if (!('sharedVolumes' in rainbond && rainbond.sharedVolumes) || !storage) return null;
  const wanted = rainbondClaims(plan, facts).filter(
    ({ shared }) => managesClaimSizes(plan) || (shared && storage.shared),
  );
  if (wanted.length === 0) return null;
  const path = '/run/slipway/rainbond-claims/claims.yaml';
  const names = wanted.map(({ name }) => name).join(' ');
  const there = `there() {
  local name found
  found=$(kubectl -n ${namespace} get persistentvolumeclaims ${names} --ignore-not-found -o name) || return 1
  for name in ${names}; do
    grep -qxF "persistentvolumeclaim/$name" <<< "$found" || { echo "PersistentVolumeClaim ${namespace}/$name not found"; return 1; }
  done
}`;
  return clusterStep(target, {
    action: 'rainbond-claims',
    phase: 'rainbond',
    needs: [stepId('rainbond-namespace', { name: target.runner.host }), ...target.needs],
    files: [file(path, '0600', wanted.map((claim) => claimManifest(claim, storage)).join('---\n'))],
    observe: `${there}
there >/dev/null 2>&1 || exit 1`,
    act: `# what a claim asks for can't be changed: one of before stays
said=$(kubectl create -f ${path} 2>&1) || grep -v AlreadyExists <<< "$said" >&2 || true
kubectl -n ${namespace} get persistentvolumeclaims ${names}`,
    verify: `${there}
there || exit 1
echo 'PersistentVolumeClaims exist: ${names}'`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  });
}
