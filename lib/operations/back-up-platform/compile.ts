import { hasManagedMysql } from '@/lib/modules/database/in-cluster';
import { apiServerFolder } from '@/lib/plan/kubernetes/control-plane-settings';
import { storageClassOf } from '@/lib/plan/kubernetes/storage-class';
import { releaseName } from '@/lib/plan/releases/rainbond-releases';
import { hostsWithRole, internalAddressOf, type Plan, type PlanHost } from '@/lib/plan/schema';
import { planPart } from '@/lib/recovery/manifest';
import { dumpEndMarker } from '@/lib/runbook/kept-data';
import { etcdSnapshot } from '@/lib/runbook/kubernetes/etcd-snapshot';
import { type Runbook, runbookSchema, type Step } from '@/lib/runbook/runbook';
import { step } from '@/lib/runbook/step';
import { claimsAction, clusterCaOutput, partsOfTransfer, snapshotParts } from '@/lib/runbook/transfer';
import { type ScriptParameters, scriptFile } from '@/lib/text/script-file';
import { backupStep } from '../back-up-mysql/compile';
import type { ClusterVolumes } from '../volumes/inspect';
import { removeLeftovers, saveVolumeSteps } from '../volumes/save';
import { buildFolder, buildFolderPart, nameOf, objectsPart, throttleSteps } from '../volumes/steps';

export type PlatformBackupOptions = {
  plan: Plan;
  /** The control plane that runs the backup. */
  host: PlanHost;
  /** How many backups, and how many local snapshots of each kind, to retain. */
  keep: { backups: number; snapshots: number };
  /** Settings for the backup target; null if none is configured. */
  remote: ({ location: string } & Pick<ClusterVolumes, 'volumes' | 'leftOut'> & Partial<ClusterVolumes>) | null;
};

const script = (name: string, parameters: ScriptParameters = {}) =>
  scriptFile(`lib/operations/back-up-platform/${name}.sh`, parameters);
export const rbdDbFunctions = (): string => script('rbd-db', { end: dumpEndMarker });

/** Which MySQL Slipway dumps; null for an external one, or none. */
export const dumpedDatabase = (plan: Plan): 'own' | 'built-in' | null =>
  hasManagedMysql(plan)
    ? 'own'
    : plan.database.kind === 'built-in' && plan.rainbond.kind !== 'none'
      ? 'built-in'
      : null;

export const rainbondOfBackup = ({ rainbond }: Plan): string => (rainbond.kind === 'none' ? '' : releaseName(rainbond));

/**
 * Saves databases, objects, volumes and the registry in that order, so later parts contain what earlier parts refer to.
 */
export function compilePlatformBackup(order: PlatformBackupOptions): Runbook {
  const { plan, remote } = order;
  const fallbackHosts = otherControlPlanes(order);
  // Snapshots are optional only with a backup target, whose manifest can record missing parts. The keys snapshot is
  // always required, because it identifies the cluster.
  const local = snapshotSteps(order).map(
    (each): Step => ({ ...each, fallbackHosts, ...(remote && each.keeps?.of !== 'keys' && { optional: true }) }),
  );
  const steps = [...local, ...(remote ? remoteSteps(order, remote, local) : [])];
  return runbookSchema.parse({
    ...{ formatVersion: 1, kind: 'back-up-platform', plan: plan.name, secrets: [], steps, watch: null },
    hosts: plan.hosts
      .filter(({ name }) => fallbackHosts.includes(name) || steps.some(({ host }) => host === name))
      .map(({ name, address, roles }) => ({ name, address, roles })),
    phases: [...new Set(steps.map(({ phase }) => phase))].map((id) => ({ id })),
  });
}

const otherControlPlanes = ({ plan, host }: Pick<PlatformBackupOptions, 'plan' | 'host'>) =>
  hostsWithRole(plan, 'control-plane').flatMap(({ name }) => (name === host.name ? [] : [name]));

function snapshotSteps({ plan, host, keep: { snapshots: newest } }: PlatformBackupOptions): Step[] {
  const common = { host: host.name, phase: 'backup-snapshots', needs: [], observe: 'exit 1' };
  const keys = ['/etc/kubernetes/pki', apiServerFolder].map((path) => path.slice(1)).join(' ');
  const steps = [
    step({ ...common, action: 'back-up-etcd', ...etcdSnapshot(plan, host, newest) }),
    step({
      ...common,
      action: 'back-up-keys',
      act: 'openssl x509 -in /etc/kubernetes/pki/ca.crt -noout -subject -enddate',
      verify: 'ls /etc/kubernetes/pki/{ca.crt,sa.key,sa.pub}',
      outputs: [{ id: clusterCaOutput, read: 'base64 -w0 /etc/kubernetes/pki/ca.crt', secret: false }],
      keeps: {
        of: 'keys',
        read: `${script('with-sum')}\ncd / && with_sum tar -chf - $(ls -d ${keys} 2> /dev/null)`,
        deadlineSeconds: 120,
        newest,
      },
      estimateSeconds: 2,
    }),
  ];
  const database = dumpedDatabase(plan);
  const runner = { host: host.name, kubeconfig: 'admin.conf' as const, zstd: false };
  if (database === 'own') steps.push(backupStep({ plan, runner }, { ...common, action: 'back-up-mysql', newest }));
  if (database === 'built-in')
    steps.push(
      step({
        ...common,
        action: 'back-up-rbd-db',
        act: `${rbdDbFunctions()}\nawait_rbd_db 60`,
        verify: `${rbdDbFunctions()}\nrbd_databases`,
        keeps: {
          of: 'mysql',
          read: `${script('with-sum')}\n${rbdDbFunctions()}\nwith_sum dump_rbd_db`,
          deadlineSeconds: 6 * 3600,
          newest,
        },
        estimateSeconds: 15,
      }),
    );
  return steps;
}

function remoteSteps(
  { plan, host, keep }: PlatformBackupOptions,
  { location, volumes, leftOut, kept = [], together }: NonNullable<PlatformBackupOptions['remote']>,
  local: Step[],
): Step[] {
  const common = { host: host.name, fallbackHosts: otherControlPlanes({ plan, host }), observe: 'exit 1' };
  const optional = { ...common, optional: true as const };
  const snapshots = local.map(({ keeps }) => keeps?.of ?? 'etcd');
  const begin = step({
    ...common,
    action: 'back-up-plan',
    phase: 'backup-objects',
    needs: local.map(({ id }) => id),
    // An abandoned clone may occupy the space that this backup's clones need.
    act: `kubectl get nodes\n${removeLeftovers()}`,
    transfer: { kind: 'begin', location, plan, snapshots, keep: keep.backups },
    verify: 'kubectl get --raw /readyz',
    estimateSeconds: 10,
  });
  const objects = step({
    ...optional,
    action: 'back-up-objects',
    phase: 'backup-objects',
    needs: [begin.id],
    act: 'kubectl get namespaces',
    transfer: { kind: 'save', part: objectsPart, script: script('objects') },
    verify: 'kubectl get --raw /readyz',
    estimateSeconds: 10,
  });
  const claims = step({
    ...optional,
    action: claimsAction,
    phase: 'backup-objects',
    needs: [objects.id],
    act: 'kubectl get storageclasses',
    verify: script('known-claims', { known: [...volumes, ...leftOut].map(nameOf).join(' ') }),
    estimateSeconds: 2,
  });
  const data = { ...optional, phase: 'backup-volumes', needs: [claims.id], estimateSeconds: 30 };
  const { fallbackHosts: _, ...onOneHost } = data;
  const builders = plan.rainbond.kind === 'none' ? [] : hostsWithRole(plan, 'build');
  const saves = throttleSteps([
    ...builders.map(({ name }) =>
      step({
        ...onOneHost,
        host: name,
        action: 'back-up-build-folder',
        act: `mkdir -p ${buildFolder}`,
        transfer: {
          kind: 'save-folders',
          parts: [buildFolderPart(name)],
          script: `save_folder ${buildFolderPart(name)} ${buildFolder} live`,
        },
        verify: `ls -d ${buildFolder}`,
      }),
    ),
    ...saveVolumeSteps({ volumes, kept, together }, data),
  ]);
  const saved = [objects, claims, ...saves];
  const pods = 'pods --all-namespaces -l slipway.io/volume-pod';
  const commit = step({
    ...common,
    action: 'back-up-commit',
    phase: 'backup-commit',
    needs: saved.map(({ id }) => id),
    act: removeLeftovers(),
    transfer: {
      ...{ kind: 'commit', location, planName: plan.name, keep: keep.backups, volumes },
      parts: [
        planPart,
        ...snapshots.map((of) => snapshotParts[of]),
        ...saved.flatMap(({ transfer }) => partsOfTransfer(transfer)),
      ],
      storageClass: storageClassOf(plan)?.name ?? '',
      rainbond: rainbondOfBackup(plan),
      api: { addresses: apiAddresses(plan), port: 6443 },
    },
    verify: `kubectl get ${pods}`,
    estimateSeconds: 10,
  });
  return [begin, ...saved, commit];
}

function apiAddresses(plan: Plan): string[] {
  const { api } = plan.entry;
  const hosts = hostsWithRole(plan, 'control-plane').flatMap((host) => [host.address, internalAddressOf(host)]);
  return [...new Set(['address' in api ? api.address : '', ...hosts])].filter(Boolean);
}
