import { loadInstalledState } from '@/lib/cluster/installed';
import { getPlan } from '@/lib/store/plans';
import { prepareJoin } from './add-hosts/prepare';
import { prepareBackup } from './back-up-etcd/prepare';
import { prepareMysqlBackup } from './back-up-mysql/prepare';
import { preparePlatformBackup } from './back-up-platform/prepare';
import { prepareHostOff } from './confirm-host-off/prepare';
import { prepareDefragmentation } from './defragment-etcd/prepare';
import { prepareDrill } from './drill/prepare';
import { prepareMaintenanceEnd } from './end-maintenance/prepare';
import { avoidHostsInMaintenance, maintenanceRefusal } from './enter-maintenance/guard';
import { prepareMaintenance } from './enter-maintenance/prepare';
import { prepareExpansion } from './expand-volume/prepare';
import { prepareFinishVolumeRestore } from './finish-volume-restore/prepare';
import { prepareFix } from './fix/prepare';
import { prepareInstall } from './install/prepare';
import { prepareConsoleMigration } from './migrate-console/prepare';
import type { Form } from './operation';
import { preparePatches } from './patch-components/prepare';
import type { Prepare, PreparedOperation } from './prepared';
import { prepareRecovery } from './recover-mysql/prepare';
import type { OperationName } from './registry';
import { prepareRemoval } from './remove-host/prepare';
import { prepareLeftoverRemoval } from './remove-leftover-replicas/prepare';
import { prepareRenewal } from './renew-certificates/prepare';
import { prepareReset } from './reset/prepare';
import { prepareRestart } from './restart-hosts/prepare';
import { prepareRestore } from './restore-etcd/prepare';
import { prepareMysqlRestore } from './restore-mysql/prepare';
import { preparePlatformRestore } from './restore-platform/prepare';
import { rehearsalRefusal } from './restore-platform/rehearsal/guard';
import { prepareVolumeRestore } from './restore-volume/prepare';
import { prepareMysqlSwitch } from './switch-mysql/prepare';
import { prepareNfsSwitch } from './switch-nfs/prepare';
import { prepareEtcdRestoreTest } from './try-etcd-restore/prepare';
import { prepareUninstall } from './uninstall-rainbond/prepare';
import { prepareUpgrade } from './upgrade-kubernetes/prepare';
import { prepareLonghornUpgrade } from './upgrade-longhorn/prepare';
import { prepareRainbondUpgrade } from './upgrade-rainbond/prepare';

/** The server-side part of each operation. */
const prepares: Record<OperationName, Prepare<never>> = {
  install: prepareInstall,
  fix: prepareFix,
  'uninstall-rainbond': prepareUninstall,
  'migrate-console': prepareConsoleMigration,
  'renew-certificates': prepareRenewal,
  'back-up-platform': preparePlatformBackup,
  'restore-platform': preparePlatformRestore,
  'restore-volume': prepareVolumeRestore,
  'finish-volume-restore': prepareFinishVolumeRestore,
  'back-up-etcd': prepareBackup,
  'restore-etcd': prepareRestore,
  'try-etcd-restore': prepareEtcdRestoreTest,
  'defragment-etcd': prepareDefragmentation,
  'back-up-mysql': prepareMysqlBackup,
  'restore-mysql': prepareMysqlRestore,
  'recover-mysql': prepareRecovery,
  'switch-mysql': prepareMysqlSwitch,
  'switch-nfs': prepareNfsSwitch,
  'add-hosts': prepareJoin,
  'confirm-host-off': prepareHostOff,
  'remove-host': prepareRemoval,
  'patch-components': preparePatches,
  'upgrade-kubernetes': prepareUpgrade,
  'upgrade-rainbond': prepareRainbondUpgrade,
  'upgrade-longhorn': prepareLonghornUpgrade,
  'restart-hosts': prepareRestart,
  'enter-maintenance': prepareMaintenance,
  'end-maintenance': prepareMaintenanceEnd,
  'expand-volume': prepareExpansion,
  'remove-leftover-replicas': prepareLeftoverRemoval,
  drill: prepareDrill,
  reset: prepareReset,
};

/**
 * Compiles an operation from the current state, without starting it.
 * @param form must match the operation's form schema.
 * @throws PlanStoreError `not-found`; PlanDocumentError if a newer Slipway wrote the plan.
 */
export async function prepare(name: OperationName, planId: string, form: Form): Promise<PreparedOperation> {
  const installed = await loadInstalledState(planId);
  // Check these refusals first, because preparing an operation may connect to hosts.
  const why = (await rehearsalRefusal(planId, name)) ?? (await maintenanceRefusal(installed, name, form));
  if (!why) return prepares[name](planId, (await avoidHostsInMaintenance(installed, name, form)) as never);
  const { document: plan, revision } = await getPlan(planId);
  return { plan, revision, form, runbook: null, refused: why, why };
}
