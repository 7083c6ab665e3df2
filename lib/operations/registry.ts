import { addHosts } from './add-hosts/operation';
import { backUpEtcd } from './back-up-etcd/operation';
import { backUpMysql } from './back-up-mysql/operation';
import { backUpPlatform } from './back-up-platform/operation';
import { confirmHostOff } from './confirm-host-off/operation';
import { defragmentEtcd } from './defragment-etcd/operation';
import { drill } from './drill/operation';
import { endMaintenance } from './end-maintenance/operation';
import { enterMaintenance } from './enter-maintenance/operation';
import { expandVolume } from './expand-volume/operation';
import { finishVolumeRestore } from './finish-volume-restore/operation';
import { fix } from './fix/operation';
import { install } from './install/operation';
import { migrateConsole } from './migrate-console/operation';
import type { Operation } from './operation';
import { patchComponents } from './patch-components/operation';
import { recoverMysql } from './recover-mysql/operation';
import { removeHost } from './remove-host/operation';
import { removeLeftoverReplicas } from './remove-leftover-replicas/operation';
import { renewCertificates } from './renew-certificates/operation';
import { reset } from './reset/operation';
import { restartHosts } from './restart-hosts/operation';
import { restoreEtcd } from './restore-etcd/operation';
import { restoreMysql } from './restore-mysql/operation';
import { restorePlatform } from './restore-platform/operation';
import { restoreVolume } from './restore-volume/operation';
import { switchMysql } from './switch-mysql/operation';
import { switchNfs } from './switch-nfs/operation';
import { tryEtcdRestore } from './try-etcd-restore/operation';
import { uninstallRainbond } from './uninstall-rainbond/operation';
import { upgradeKubernetes } from './upgrade-kubernetes/operation';
import { upgradeLonghorn } from './upgrade-longhorn/operation';
import { upgradeRainbond } from './upgrade-rainbond/operation';

const all = {
  install,
  fix,
  'uninstall-rainbond': uninstallRainbond,
  'migrate-console': migrateConsole,
  'renew-certificates': renewCertificates,
  'back-up-platform': backUpPlatform,
  'restore-platform': restorePlatform,
  'restore-volume': restoreVolume,
  'finish-volume-restore': finishVolumeRestore,
  'back-up-etcd': backUpEtcd,
  'restore-etcd': restoreEtcd,
  'try-etcd-restore': tryEtcdRestore,
  'defragment-etcd': defragmentEtcd,
  'back-up-mysql': backUpMysql,
  'restore-mysql': restoreMysql,
  'recover-mysql': recoverMysql,
  'switch-mysql': switchMysql,
  'switch-nfs': switchNfs,
  'add-hosts': addHosts,
  'confirm-host-off': confirmHostOff,
  'remove-host': removeHost,
  'patch-components': patchComponents,
  'upgrade-kubernetes': upgradeKubernetes,
  'upgrade-rainbond': upgradeRainbond,
  'upgrade-longhorn': upgradeLonghorn,
  'restart-hosts': restartHosts,
  'enter-maintenance': enterMaintenance,
  'end-maintenance': endMaintenance,
  'expand-volume': expandVolume,
  'remove-leftover-replicas': removeLeftoverReplicas,
  drill,
  reset,
} satisfies Record<string, Operation>;

export type OperationName = keyof typeof all;

/** All cluster operations. Their server-side parts are registered in `prepare.ts`. */
export const operations: Record<OperationName, Operation> = all;

export const operationNames = Object.keys(operations) as [OperationName, ...OperationName[]];

/** Looks up an operation by name. Returns null if this Slipway version doesn't define it. */
export function operationOf(name: string): Operation | null {
  return operationNames.includes(name as OperationName) ? operations[name as OperationName] : null;
}

/** Run kinds whose operation has this `leaves` value. */
export const runKindsWithResult = (what: NonNullable<Operation['leaves']>): string[] =>
  Object.values(operations).flatMap(({ name, leaves }) => (leaves === what ? [name] : []));
