import { etcdKey } from '@/lib/modules/distribution/kubeadm/etcd-hosts';
import { distributionOf, rainbondOf } from '@/lib/modules/of-plan';
import { etcdHostsOf, hasUnmanagedEtcd } from '@/lib/plan/kubernetes/etcd-layout';
import { hostsWithRole, internalAddressOf, type Plan, type PlanHost } from '@/lib/plan/schema';
import { adminKubeconfig } from '@/lib/runbook/kubernetes/kubeconfig';
import { namespace } from '@/lib/runbook/rainbond/names';
import { etcdSecretName } from '@/lib/runbook/rainbond/platform/etcd';
import { type Runbook, runbookSchema, type Step } from '@/lib/runbook/runbook';
import { file, step, stepId, waitFor } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import { compileBackup } from '../back-up-etcd/compile';
import { renewEtcdHostCertificates } from './of-etcd-hosts';

const action = 'renew-certificates';

/**
 * Renews one control plane at a time, so the others keep serving while it restarts.
 * @param ill hosts whose Nodes aren't Ready, possibly because a certificate has expired. Control planes among them are
 * recovered before the renewal, and workers after it.
 */
export function compileRenewal(plan: Plan, ill: PlanHost[] = []): Runbook {
  const { pki } = distributionOf(plan).paths;
  const controlPlanes = hostsWithRole(plan, 'control-plane');
  const workers = ill.filter((host) => !controlPlanes.includes(host));
  const addresses = controlPlanes.map(internalAddressOf);
  const ofEtcd = renewEtcdHostCertificates(plan, action, []);
  const revived = controlPlanes
    .filter((host) => ill.includes(host))
    .map((host) => ({ ...revive(host, pki), needs: ofEtcd.map(({ id }) => id) }));
  const [first] = controlPlanes;
  const foreign = hasUnmanagedEtcd(plan);
  const backup = (first ? compileBackup(plan, { host: first, newest: null }).steps : []).map((each) => ({
    ...each,
    phase: action,
    needs: [...ofEtcd, ...revived].map(({ id }) => id),
    // External etcd may refuse a snapshot, which must not cause certificates to expire.
    ...(foreign && first && { precedes: [stepId(action, first)] }),
  }));
  const steps = controlPlanes.map((host, index): Step => {
    const own = internalAddressOf(host);
    const before = controlPlanes[index - 1];
    return step({
      action,
      host: host.name,
      phase: action,
      needs: before ? [stepId(action, before)] : (foreign ? revived : backup).map(({ id }) => id),
      observe: 'exit 1',
      act: scriptFile('lib/operations/renew-certificates/renew.sh', {
        own,
        others: addresses.filter((address) => address !== own).join(' '),
      }),
      verify: `${scriptFile('lib/runbook/kubernetes/api-ready.sh')}
${scriptFile('lib/operations/renew-certificates/in-use.sh')}
${waitFor}
wait_for 60 'the API server' api_ready ${own}:6443
wait_for 40 'the new certificates' in_use ${own}
echo "The API server's certificate is valid until $(openssl x509 -noout -enddate -in ${pki}/apiserver.crt | cut -d= -f2)"`,
      outputs: index === 0 ? [adminKubeconfig(plan)] : [],
      deadlineSeconds: { act: 1500 },
      estimateSeconds: 25,
    });
  });
  return runbookSchema.parse({
    formatVersion: 1,
    kind: action,
    plan: plan.name,
    hosts: [...etcdHostsOf(plan), ...controlPlanes, ...workers].map(({ name, address, roles }) => ({
      name,
      address,
      roles,
    })),
    phases: [{ id: action }],
    secrets: [
      ...(workers.length > 0 ? [{ id: 'bootstrap-token', scope: 'run', kind: 'bootstrap-token' }] : []),
      ...(ofEtcd.length > 0 ? [etcdKey] : []),
    ],
    steps: [
      ...ofEtcd,
      ...revived,
      ...backup,
      ...steps,
      ...signInAgain(workers, steps),
      ...rainbondEtcdCertificateSteps(plan, steps),
    ],
    watch: { kubeconfigOutput: adminKubeconfig(plan).id, namespaces: ['kube-system'] },
  });
}

function revive(host: PlanHost, pki: string): Step {
  const own = internalAddressOf(host);
  const look = scriptFile('lib/operations/renew-certificates/all-valid.sh', { pki });
  return step({
    action: 'renew-expired',
    host: host.name,
    phase: action,
    needs: [],
    observe: `${look}
all_valid > /dev/null || exit 1`,
    act: scriptFile('lib/operations/renew-certificates/revive.sh', { node: host.name, pki }),
    verify: `${look}
${scriptFile('lib/runbook/kubernetes/api-ready.sh')}
${scriptFile('lib/runbook/kubernetes/etcd.sh')}
${waitFor}
all_valid >&2 || exit 1
[ ! -f ${pki}/etcd/server.crt ] || wait_for 300 etcd etcd_votes ${own}
wait_for 300 'the API server' api_ready ${own}:6443
echo 'This control plane is healthy again'`,
    deadlineSeconds: { act: 300, verify: 630 },
    estimateSeconds: 60,
  });
}

/** Bootstraps new credentials for worker kubelets that can no longer authenticate to the API. */
function signInAgain(workers: PlanHost[], renewed: Step[]): Step[] {
  const [first] = renewed;
  if (!first || workers.length === 0) return [];
  const token = (name: string) => file(`/run/slipway/${name}/token`, '0600', '@{secret:bootstrap-token}');
  const made = step({
    action: 'renew-token',
    host: first.host,
    phase: action,
    needs: renewed.slice(-1).map(({ id }) => id),
    files: [token('renew-token')],
    observe: 'exit 1',
    act: `token=$(cat ${token('renew-token').path})
kubeadm token delete "\${token%.*}" > /dev/null 2>&1 || true
kubeadm token create "$token" --ttl 1h > /dev/null`,
    verify: `token=$(base64 -d <<< '@{secret:bootstrap-token|base64}')
kubectl -n kube-system get secret "bootstrap-token-\${token%.*}" -o name`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  });
  const look = scriptFile('lib/operations/renew-certificates/kubelet-valid.sh');
  return [
    made,
    ...workers.map((host) =>
      step({
        action: 'renew-kubelet',
        host: host.name,
        phase: action,
        needs: [made.id],
        renews: [made.id],
        files: [token('renew-kubelet')],
        observe: `${look}
kubelet_valid > /dev/null || exit 1`,
        act: scriptFile('lib/operations/renew-certificates/kubelet.sh', { token: token('renew-kubelet').path }),
        verify: `${look}
kubelet_valid >&2 || exit 1
systemctl is-active --quiet kubelet || { echo 'kubelet is not active' >&2; exit 1; }
echo 'The kubelet client certificate is valid'`,
        deadlineSeconds: { act: 300 },
        estimateSeconds: 10,
      }),
    ),
  ];
}

/**
 * Updates Rainbond 5.17's copy of the client certificate if it uses Kubernetes' etcd.
 * @param renewed the renewal steps, in order.
 */
export function rainbondEtcdCertificateSteps(plan: Plan, renewed: Step[]): Step[] {
  const { etcd } = plan;
  const { pki } = distributionOf(plan).paths;
  const [first] = renewed;
  if (!first || !rainbondOf(plan).etcd || etcd.kind !== 'kubernetes') return [];
  return [
    step({
      action: 'renew-rainbond-etcd',
      host: first.host,
      phase: action,
      needs: renewed.slice(-1).map(({ id }) => id),
      observe: 'exit 1',
      act: scriptFile('lib/operations/renew-certificates/rainbond-etcd.sh', { namespace, pki, secret: etcdSecretName }),
      verify: `stored=$(kubectl -n ${namespace} get secret ${etcdSecretName} -o 'jsonpath={.data.cert-file}') || exit 1
[ "$stored" = "$(base64 -w 0 ${pki}/apiserver-etcd-client.crt)" ] || { echo 'Rainbond still has the old certificate' >&2; exit 1; }
echo 'Rainbond has the new etcd client certificate'`,
      deadlineSeconds: { act: 1800 },
      estimateSeconds: 60,
    }),
  ];
}
