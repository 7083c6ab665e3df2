import { hostsWithRole, internalAddressOf } from '@/lib/plan/schema';
import { CompileError } from '@/lib/runbook/compile-error';
import { after } from '@/lib/runbook/milestones';
import { clusterStep } from '@/lib/runbook/rainbond/cluster-step';
import type { SecretSpec, Step } from '@/lib/runbook/runbook';
import type { ServiceTarget } from '@/lib/runbook/service-target';
import { sha256 } from '@/lib/runbook/sha256';
import { file, waitFor } from '@/lib/runbook/step';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import type { Steps } from '../../module';
import { groupManifests, type Member, serviceName, sumMark } from './manifests';
import { rainbondWrites } from './proof';
import { addressOutput, databaseNamespace, memberLabel, rainbondAccount } from './traits';

const replicationPassword = 'mysql-replication';
const functions = scriptFile('lib/modules/database/mysql-group/group.sh');

/** The group's name, which has the form of a UUID: the same for the same plan, so that a second run finds its group. */
function groupName(plan: string): string {
  const hex = sha256(`mysql ${plan}`);
  return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20, 32)].join('-');
}

function group(target: ServiceTarget, members: Member[], port: number): Step {
  const manifests = '/var/lib/slipway/database/mysql-group.yaml';
  const secret = '/run/slipway/mysql-group/secret.yaml';
  const count = members.length;
  const { text, sum } = groupManifests(members, port, groupName(target.plan.name));
  const state = `${functions}
as_wanted() {
  [ "$(kubectl -n ${databaseNamespace} get configmap mysql -o 'jsonpath={.metadata.annotations.${sumMark.replaceAll('.', '\\.')}}' 2>/dev/null)" = ${sum} ] || { echo 'MySQL is not there, or of another manifest'; return 1; }
  rolled_out mysql && rolled_out mysql-proxy && grouped ${count}
}`;
  return clusterStep(target, {
    action: 'mysql-group',
    phase: 'database',
    needs: after('cluster-ready', 'network-ready'),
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
as_wanted >/dev/null 2>&1 || exit 1`,
    act: `kubectl create namespace ${databaseNamespace} --dry-run=client -o yaml | kubectl apply -f - >/dev/null
kubectl label --overwrite nodes ${members.map(({ name }) => quote(name)).join(' ')} ${memberLabel}=true
kubectl apply -f ${secret}
kubectl apply -f ${manifests}`,
    verify: `${state}
${waitFor}
# a new member copies all data first, then the others start again one by one
wait_for 1800 'the group of MySQL' as_wanted
as_wanted`,
    outputs: [
      {
        id: addressOutput,
        secret: false,
        read: `kubectl -n ${databaseNamespace} get service ${serviceName} -o 'jsonpath={.spec.clusterIP}'`,
      },
    ],
    deadlineSeconds: { act: 120, verify: 1830 },
    estimateSeconds: 60,
  });
}

/** Both databases and the account; then a row that is written through the proxy of each member's host. */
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
    observe: `${rainbondWrites}
command -v kubectl >/dev/null || exit 1
proved >/dev/null 2>&1 || exit 1`,
    act: `${functions}
${waitFor}
wait_for 60 'a member that writes' primary
sql "$(primary)" < ${statements}`,
    verify: `${rainbondWrites}
${waitFor}
wait_for 60 'MySQL by its proxies' proved
proved`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 5,
  });
}

const steps: Steps<'database', 'mysql-group'> = (target, { port }) => {
  const members = hostsWithRole(target.plan, 'mysql').map((host) => ({
    name: host.name,
    address: internalAddressOf(host),
  }));
  const unusable = members.find(({ address }) => !/^[0-9.]+$/.test(address));
  if (unusable) throw new CompileError('value-unusable', { path: 'hosts.address', found: unusable.address });
  const made = group(target, members, port);
  const secrets = [replicationPassword, rainbondAccount.secret].map(
    (id): SecretSpec => ({ id, scope: 'plan', kind: 'hex-32' }),
  );
  return { steps: [made, databases(target, [made.id])], secrets, namespaces: [databaseNamespace] };
};
export default steps;
