import { scriptFile } from '@/lib/text/script-file';
import { databaseNamespace, rainbondAccount } from './in-cluster';
import { serviceName } from './manifests';

const { user, console } = rainbondAccount;

/** bash: `proved` signs in as Rainbond does and writes, from each member's host through the proxy there. The run needs the account's secret. */
export const rainbondWrites = `${scriptFile('lib/modules/database/mysql.sh')}
proved() {
  local pod address said
  address=$(kubectl -n ${databaseNamespace} get service ${serviceName} -o 'jsonpath={.spec.clusterIP}') || return 1
  [ "$(pods | wc -l)" -gt 0 ] || { echo 'MySQL has no pod'; return 1; }
  for pod in $(pods); do
    said=$(base64 -d <<< '@{secret:${rainbondAccount.secret}|base64}' | kubectl -n ${databaseNamespace} exec -i "$pod" -c keeper -- bash -c 'read -r MYSQL_PWD; export MYSQL_PWD
      mysql --no-defaults --ssl-mode=REQUIRED --connect-timeout=5 -h "$0" -u ${user} -N ${console} -e "CREATE TABLE IF NOT EXISTS slipway_proof (id INT PRIMARY KEY); REPLACE INTO slipway_proof VALUES (7); SELECT id FROM slipway_proof; DROP TABLE slipway_proof"' "$address" 2>&1) || true
    [ "$said" = 7 ] || { echo "$pod writes nothing through $address: $said"; return 1; }
  done
  echo "${user} writes through $address from each host of MySQL"
}`;
