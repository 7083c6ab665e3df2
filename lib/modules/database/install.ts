import { restrictsAdminAccess } from '@/lib/plan/network/admin-networks';
import { internalAddressOf, type PlanHost } from '@/lib/plan/schema';
import { CompileError } from '@/lib/runbook/compile-error';
import { after } from '@/lib/runbook/milestones';
import { clusterStep } from '@/lib/runbook/rainbond/cluster-step';
import type { SecretSpec, Step } from '@/lib/runbook/runbook';
import type { ServiceTarget } from '@/lib/runbook/service-target';
import { file, waitFor } from '@/lib/runbook/step';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import { onExistingCluster } from '../of-plan';
import {
  addressOutput,
  databaseNamespace,
  memberLabel,
  publicImages,
  rainbondAccount,
  serviceName,
} from './in-cluster';
import { type Member, manifestChecksumAnnotation } from './manifests';
import { databaseWriteTestScript } from './proof';

const replicationPassword = 'mysql-replication';
const functions = scriptFile('lib/modules/database/mysql.sh');
const digests = scriptFile('lib/modules/database/image-digests.sh', {
  image_tags: `${publicImages.mysql} ${publicImages.proxy}`,
});

/** Settings that differ between a MySQL group and a MySQL pair. */
type Servers = {
  action: string;
  members: Member[];
  manifests: { text: string; sum: string };
  /** Bash that prints the servers' state and succeeds if they are healthy. */
  whole: string;
  /** Additional Bash functions for the health check in `whole`. */
  functions?: string;
  /** Bash to run before any change. */
  before?: string;
  /** Bash to run after the manifests are applied. */
  applied: string;
  actSeconds: number;
  /** Name of the servers in log messages. */
  called: string;
};

function servers(target: ServiceTarget, own: Servers): Step {
  const { action, members } = own;
  const manifests = `/var/lib/slipway/database/${action}.yaml`;
  const secret = `/run/slipway/${action}/secret.yaml`;
  const { text, sum } = own.manifests;
  const state = `${functions}${own.functions ?? ''}
as_wanted() {
  [ "$(kubectl -n ${databaseNamespace} get configmap mysql -o 'jsonpath={.metadata.annotations.${manifestChecksumAnnotation.replaceAll('.', '\\.')}}' 2>/dev/null)" = ${sum} ] || { echo 'MySQL is not installed, or its manifest is outdated'; return 1; }
  rolled_out mysql && rolled_out mysql-proxy && ${restrictsAdminAccess(target.plan) ? 'rolled_out mysql-relay && ' : ''}${own.whole}
}`;
  const byDigest = onExistingCluster(target.plan);
  const apply = byDigest
    ? `${digests}
apply_pinned ${manifests}${own.applied}
${state}
${waitFor}
# on a first install, the digests are known only now
wait_for 1800 '${own.called}' as_wanted
apply_pinned ${manifests}`
    : `kubectl apply -f ${manifests}${own.applied}`;
  const pinned = byDigest ? `\n${digests}\nimages_pinned || exit 1` : '';
  return clusterStep(target, {
    action,
    phase: 'database',
    needs: after('cluster-ready', 'network-ready', 'database-images-ready'),
    files: [
      file(manifests, '0644', text),
      file(
        secret,
        '0600',
        `apiVersion: v1
kind: Secret
metadata: {name: mysql, namespace: ${databaseNamespace}}
stringData: {replication: "@{secret:${replicationPassword}|json}", rainbond: "@{secret:${rainbondAccount.secret}|json}"}
`,
      ),
    ],
    observe: `${state}
command -v kubectl >/dev/null || exit 1
as_wanted >/dev/null 2>&1 || exit 1${pinned}`,
    act: `${own.before ?? ''}kubectl create namespace ${databaseNamespace} --dry-run=client -o yaml | kubectl apply -f - >/dev/null
kubectl label --overwrite nodes ${members.map(({ name }) => quote(name)).join(' ')} ${memberLabel}=true
kubectl apply -f ${secret}
${apply}`,
    verify: `${state}
${waitFor}
# A new member clones the data first. The others then restart one at a time.
wait_for 1800 '${own.called}' as_wanted
as_wanted${pinned}`,
    outputs: [
      {
        id: addressOutput,
        secret: false,
        read: `kubectl -n ${databaseNamespace} get service ${serviceName} -o 'jsonpath={.spec.clusterIP}'`,
      },
    ],
    deadlineSeconds: { act: own.actSeconds + (byDigest ? 1800 : 0), verify: 1830 },
    estimateSeconds: 60,
  });
}

/** Creates both databases and the account, then writes a test row through the proxy on each member's host. */
function databases(target: ServiceTarget, needs: string[]): Step {
  const statements = '/run/slipway/mysql-databases/account.sql';
  const { user, console, region } = rainbondAccount;
  return clusterStep(target, {
    action: 'mysql-databases',
    phase: 'database',
    needs,
    reaches: ['database-ready'],
    files: [
      file(
        statements,
        '0600',
        `CREATE DATABASE IF NOT EXISTS ${console} CHARACTER SET utf8mb4;
CREATE DATABASE IF NOT EXISTS ${region} CHARACTER SET utf8mb4;
-- the plugin that every client knows, where this MySQL still has it
SET @plugin = (SELECT plugin_name FROM information_schema.plugins WHERE plugin_name = 'mysql_native_password' AND plugin_status = 'ACTIVE');
SET @account = CONCAT("CREATE USER IF NOT EXISTS ${user}@'%' IDENTIFIED ", IFNULL(CONCAT('WITH ', @plugin), ''), " BY '@{secret:${rainbondAccount.secret}}'");
PREPARE account FROM @account;
EXECUTE account;
GRANT ALL ON ${console}.* TO ${user}@'%';
GRANT ALL ON ${region}.* TO ${user}@'%';
`,
      ),
    ],
    observe: `${databaseWriteTestScript}
command -v kubectl >/dev/null || exit 1
proved >/dev/null 2>&1 || exit 1`,
    act: `${functions}
${waitFor}
wait_for 60 'a writable MySQL primary' primary
sql "$(primary)" < ${statements}`,
    verify: `${databaseWriteTestScript}
${waitFor}
wait_for 60 'a test write through the MySQL proxies' proved
proved`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 5,
  });
}

/** @throws CompileError if a host has a DNS name but no IP address */
export function membersOf(hosts: readonly PlanHost[]): Member[] {
  const members = hosts.map((host) => ({ name: host.name, address: internalAddressOf(host) }));
  const unusable = members.find(({ address }) => !/^[0-9.]+$/.test(address));
  if (unusable) throw new CompileError('value-unusable', { path: 'hosts.address', found: unusable.address });
  return members;
}

/** Steps that install the servers and create Rainbond's databases. */
export function mysqlSteps(target: ServiceTarget, own: Servers) {
  const made = servers(target, own);
  const secrets = [replicationPassword, rainbondAccount.secret].map(
    (id): SecretSpec => ({ id, scope: 'plan', kind: 'hex-32' }),
  );
  return { steps: [made, databases(target, [made.id])], secrets, namespaces: [databaseNamespace] };
}
