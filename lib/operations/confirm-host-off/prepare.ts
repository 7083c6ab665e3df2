import type { V1Node, V1PersistentVolume, V1Pod } from '@kubernetes/client-node';
import type { z } from 'zod';
import { askCluster } from '@/lib/cluster/open-reader';
import { nodeReady } from '@/lib/kubernetes/cluster-state';
import { outOfService } from '@/lib/kubernetes/out-of-service';
import { longhornDriver } from '@/lib/kubernetes/workloads/volume-replicas';
import { traitsOf } from '@/lib/modules/of-plan';
import { isReachedBySsh } from '@/lib/plan/hosts/ssh-hosts';
import { isDedicatedEtcdHost } from '@/lib/plan/kubernetes/etcd-layout';
import { loadKubeadmCluster } from '../installed-by-kubeadm';
import type { PreparedOperation } from '../prepared';
import { problemOf } from '../problem-of';
import { volumesPinnedToHost } from '../remove-host/inspect';
import { compileHostOff } from './compile';
import type { confirmHostOff } from './operation';
import { probeFromHost, probeFromSlipway } from './probe';
import { hostOffSections } from './sections';

const deadlineMs = 15_000;

const readCluster = (planId: string, host: string) =>
  askCluster(planId, (api) =>
    Promise.all([
      api.list<V1Node>('/api/v1/nodes', { deadlineMs }),
      api.list<V1Pod>('/api/v1/pods', { deadlineMs, query: { fieldSelector: `spec.nodeName=${host}` } }),
      api.list<V1PersistentVolume>('/api/v1/persistentvolumes', { deadlineMs }),
    ]),
  );

/** Refuses unless Slipway, the other hosts and Kubernetes have all lost contact with the host. */
export async function prepareHostOff(
  planId: string,
  form: z.output<typeof confirmHostOff.form>,
): Promise<PreparedOperation> {
  const installed = await loadKubeadmCluster(planId);
  if (installed.refusal) return { ...installed.refusal, form };
  const { plan, revision } = installed;
  const candidates = plan.hosts.filter((host) => !isDedicatedEtcdHost(host));
  const choices = { host: candidates.map(({ name, address }) => ({ value: name, text: `${name} (${address})` })) };
  const known = { plan, revision, form, choices };
  const refuse = (code: string, values: Record<string, string> = {}): PreparedOperation => ({
    ...known,
    runbook: null,
    refused: {
      code: code.startsWith('answers') ? 'host-answers' : 'host-off-refused',
      values: { host: form.host || '?' },
    },
    why: { code, values: { host: form.host, ...values } },
  });
  const host = candidates.find(({ name }) => name === form.host);
  if (!host) return refuse(form.host === '' ? 'choose' : 'no-such-node');

  const others = plan.hosts.filter((each) => each !== host && isReachedBySsh(plan, each));
  const [own, probes, cluster] = await Promise.all([
    // Nodes of an existing cluster may have no SSH login.
    isReachedBySsh(plan, host) ? probeFromSlipway(host) : null,
    Promise.all(others.map((each) => probeFromHost(each, plan, host))),
    readCluster(planId, host.name).catch(problemOf),
  ]);
  const {
    answers = [],
    silent = [],
    unchecked = [],
  } = Object.groupBy(others, (_, index) => probes[index] ?? 'unchecked');
  if (own === 'answers') return refuse('answers-slipway');
  if (answers.length > 0) return refuse('answers-hosts', { names: answers.map(({ name }) => name).join(', ') });
  if (own === 'unchecked') return refuse('unchecked');
  if (cluster === null) return refuse('no-cluster');
  if (typeof cluster === 'string') return refuse('unasked', { problem: cluster });

  const [nodes, pods, volumes] = cluster;
  const node = nodes.find(({ metadata }) => metadata?.name === host.name);
  if (!node) return refuse('no-such-node');
  if (nodeReady(node) !== 'unknown') return refuse('reporting');
  const taint = node.spec?.taints?.find(
    ({ key, effect }) => key === outOfService.key && effect === outOfService.effect,
  );
  if (taint && taint.value !== outOfService.value) return refuse('foreign-taint');
  const ready = nodes.filter((each) => nodeReady(each) === 'ready').map(({ metadata }) => metadata?.name);
  const runner = silent.find(({ name, roles }) => roles.includes('control-plane') && ready.includes(name));
  if (!runner) return refuse('no-runner');
  return {
    ...known,
    runbook: compileHostOff(plan, host, silent, runner),
    sections: async () =>
      hostOffSections({
        host: host.name,
        pods,
        localClaims: volumesPinnedToHost(host.name, nodes, volumes).map(({ claim }) => claim),
        freedClaims: volumes
          .filter(
            ({ spec }) => spec?.csi?.driver === longhornDriver && traitsOf('storage', plan.storage.kind).freesPods,
          )
          .map(({ spec }) => `${spec?.claimRef?.namespace}/${spec?.claimRef?.name}`),
        unchecked: unchecked.map(({ name }) => name),
      }),
  };
}
