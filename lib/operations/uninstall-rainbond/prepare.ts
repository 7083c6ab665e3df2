import type { z } from 'zod';
import { loadInstalledState } from '@/lib/cluster/installed';
import { onExistingCluster } from '@/lib/modules/of-plan';
import { nfsVolumesOf } from '@/lib/modules/storage/nfs-volumes';
import { helmHostOf } from '@/lib/plan/hosts/helm-host';
import { hostsBySsh, isReachedBySsh } from '@/lib/plan/hosts/ssh-hosts';
import { isKubeadmCluster } from '@/lib/plan/kubernetes/kubeadm-cluster';
import type { Plan } from '@/lib/plan/schema';
import { compileUninstall } from '@/lib/runbook/rainbond/uninstall/uninstall';
import { getPlan } from '@/lib/store/plans';
import { clusterRunner } from '../cluster-runner';
import type { PreparedOperation, ReviewMessage, Section } from '../prepared';
import { type Inventory, type InventoryResult, readInventory } from './inventory';
import type { uninstallRainbond } from './operation';

type Form = z.output<typeof uninstallRainbond.form>;

/** Prepares a Rainbond uninstall from the installed plan, not the latest revision. */
export async function prepareUninstall(planId: string, form: Form): Promise<PreparedOperation> {
  const installed = await loadInstalledState(planId);
  const { plan, revision } = installed ?? (await newest(planId));
  const runner = helmHostOf(plan);
  if (!installed || plan.rainbond.kind === 'none' || !runner)
    return { plan, revision, form, runbook: null, refused: { code: 'no-rainbond' } };
  const runbook = compileUninstall({
    plan,
    runner: clusterRunner(plan, runner),
    hostNames:
      form.names === 'yes' ? plan.hosts.filter((host) => isReachedBySsh(plan, host)).map(({ name }) => name) : [],
    hostFiles: form.hosts === 'yes' ? hostsBySsh(plan).map(({ name }) => name) : [],
  });
  return {
    plan,
    revision,
    form,
    runbook,
    sections: async () => uninstallSections(plan, form, await readInventory(planId)),
  };
}

async function newest(planId: string) {
  const { document: plan, revision } = await getPlan(planId);
  return { plan, revision };
}

/** Review sections: what is deleted and what is retained. */
export function uninstallSections(plan: Plan, form: Form, reading: InventoryResult): Section[] {
  const { ok } = reading;
  const unknown = ok ? {} : { unknown: { title: 'unasked', text: 'unaskedText', problem: reading.problem } };
  return [
    { title: { text: 'deleted' }, lines: ok ? deleted(reading.inventory) : [], ...unknown },
    { title: { text: 'stays' }, lines: stays(plan, form, ok ? reading.inventory.keptCrds : []) },
  ];
}

function deleted(inventory: Inventory): ReviewMessage[] {
  const { release, namespace, pods, claims, crds, webhooks, clusterRoles, storageClasses, marks, dns } = inventory;
  const named = (text: string, names: string[]): ReviewMessage => ({ text: `what.${text}`, values: { names } });
  return [
    release ? { text: 'what.release', values: { revision: release } } : { text: 'what.noRelease' },
    namespace ? { text: 'what.namespace', values: { pods } } : { text: 'what.noNamespace' },
    {
      text: 'what.claims',
      values: { count: claims.length },
      below: claims.map(({ name, bytes, storageClass, kept }) => ({
        text: kept ? 'what.claimKept' : 'what.claim',
        values: {
          name,
          sized: bytes === null ? 'no' : 'yes',
          size: (bytes ?? 0) / 2 ** 30,
          class: storageClass || 'none',
        },
      })),
    },
    named('crds', crds),
    named('webhooks', webhooks),
    named('clusterRoles', clusterRoles),
    ...(storageClasses.length > 0 ? [named('storageClasses', storageClasses)] : []),
    named('marks', marks),
    named('dns', dns),
  ];
}

function stays(plan: Plan, { hosts, names }: Form, keptCrds: string[]): ReviewMessage[] {
  const { database, registry } = plan;
  const nfs = nfsVolumesOf(plan);
  const line = (text: string, values: ReviewMessage['values'] = {}): ReviewMessage => ({
    text: `staysText.${text}`,
    values,
  });
  const when = (holds: boolean, said: () => ReviewMessage) => (holds ? [said()] : []);
  return [
    line('kubernetes'),
    ...when(isKubeadmCluster(plan), () => line('snapshot')),
    line('applications'),
    ...(database.kind === 'external'
      ? [line('database', { address: database.host, names: [database.consoleDatabase, database.regionDatabase] })]
      : []),
    ...(registry.kind === 'external' ? [line('registry', { address: registry.address })] : []),
    line('images'),
    line('classes'),
    ...(nfs ? [line('nfs', { name: nfs.storageClass, server: `${nfs.server}:${nfs.path}` })] : []),
    ...when(keptCrds.length > 0, () => line('crds', { names: keptCrds })),
    ...when(names === 'no', () => line('hostNames')),
    ...when(names === 'yes' && onExistingCluster(plan), () => line('otherHostNames')),
    ...when(hosts === 'no', () => line('hostFiles')),
  ];
}
