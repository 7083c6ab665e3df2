import { sha256 } from '@/lib/runbook/sha256';
import { scriptFile } from '@/lib/text/script-file';
import { databaseNamespace, type MysqlImages, memberLabel, rolePort, serviceName } from './in-cluster';

/** Annotation with the checksum of the manifests. */
export const manifestChecksumAnnotation = 'slipway.io/manifest-sha256';

export type Member = { name: string; address: string };

/** For the rationale, see docs/develop/decisions/010-mysql-group.md. */
const configuration = (port: number) => `[mysqld]
user = mysql
datadir = /var/lib/mysql/data
socket = /run/mysqld/mysqld.sock
pid-file = /run/mysqld/mysqld.pid
port = ${port}
bind_address = *
mysqlx = OFF
secure_file_priv = NULL
skip_name_resolve = ON
character_set_server = utf8mb4
max_connections = 1000
loose_mysql_native_password = ON
gtid_mode = ON
enforce_gtid_consistency = ON
binlog_expire_logs_seconds = 604800
relay_log = relay-bin
super_read_only = ON
`;

const relayFolder = '/run/slipway-mysql';
const relaySocket = `${relayFolder}/relay.sock`;

const proxyDefaults = `defaults
  mode tcp
  timeout connect 2s
  timeout check 3s
  timeout client 8h
  timeout server 8h
listen mysql`;

const proxyConfiguration = (addresses: readonly string[], port: number, bind: string) => `${proxyDefaults}
  bind ${bind}
  option httpchk GET /
  default-server check port ${rolePort} inter 1s fall 2 rise 1 on-marked-down shutdown-sessions
${addresses.map((address) => `  server ${address} ${address}:${port}\n`).join('')}`;

const relayVolume = `
      - {name: relay, hostPath: {path: ${relayFolder}, type: DirectoryOrCreate}}`;
const relayMount = `
        - {name: relay, mountPath: ${relayFolder}}`;

/**
 * A relay on the host network. The host firewall can't distinguish pods, so it blocks MySQL's ports for all of them.
 * The proxy, which a NetworkPolicy protects, reaches this relay through a Unix socket instead.
 */
const relay = (images: MysqlImages) => `---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: mysql-relay, namespace: ${databaseNamespace}}
spec:
  selector: {matchLabels: {app: mysql-relay}}
  # The new pod takes over the socket before the old pod stops.
  updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  minReadySeconds: 3
  template:
    metadata: {labels: {app: mysql-relay}, annotations: {${manifestChecksumAnnotation}: MANIFEST-SUM}}
    spec:
      hostNetwork: true
      priorityClassName: system-node-critical
      terminationGracePeriodSeconds: 5
      automountServiceAccountToken: false
      tolerations: [{operator: Exists}]
      containers:
      - name: relay
        image: ${images.proxy}
        imagePullPolicy: ${images.pullPolicy}
        command: [haproxy, -W, -db, -f, /etc/slipway/relay.cfg]
        # root owns the socket's folder
        securityContext: {runAsUser: 0, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        resources: {requests: {cpu: 10m, memory: 32Mi}}
        volumeMounts:
        - {name: files, mountPath: /etc/slipway}${relayMount}
      volumes:
      - {name: files, configMap: {name: mysql}}${relayVolume}
`;

const indented = (text: string, by: number) =>
  text
    .trimEnd()
    .split('\n')
    .map((line) => (line === '' ? '' : ' '.repeat(by) + line))
    .join('\n');

/**
 * What differs between a MySQL group and pair: extra my.cnf lines, the start and sidecar scripts, and a pre-stop SQL
 * statement.
 */
type Own = {
  images: MysqlImages;
  settings: string;
  files: { 'start.sh': string; 'keeper.sh': string };
  leave?: string;
};

/**
 * Manifests for MySQL servers with host networking and host storage, and a proxy to the primary on every node. They
 * contain no host names, because any change restarts all servers.
 */
export function mysqlManifests(
  addresses: readonly string[],
  port: number,
  own: Own,
  relayed = false,
): { text: string; sum: string } {
  const sumOf = (withRelay: boolean) => sha256(manifestText(addresses, port, own, withRelay, 'MANIFEST-SUM'));
  const sum = sumOf(relayed);
  // Files are read only at startup, so the checksum recreates the pods when a file changes. The relay doesn't affect
  // the servers.
  return { sum, text: manifestText(addresses, port, own, relayed, sumOf(false)).replaceAll('MANIFEST-SUM', sum) };
}

function manifestText(
  addresses: readonly string[],
  port: number,
  own: Own,
  relayed: boolean,
  serverSum: string,
): string {
  const { images } = own;
  const proxies = relayed
    ? {
        'haproxy.cfg': `${proxyDefaults}\n  bind :3306\n  server relay unix@${relaySocket}\n`,
        'relay.cfg': `global\n  maxconn 2000\n${proxyConfiguration(addresses, port, `unix@${relaySocket} mode 666`)}`,
      }
    : { 'haproxy.cfg': proxyConfiguration(addresses, port, ':3306') };
  const proxyCommand = relayed
    ? `[bash, -c, 'trap exit TERM USR1; until [ -S ${relaySocket} ]; do sleep 0.2; done; exec haproxy -W -db -f /etc/slipway/haproxy.cfg']`
    : '[haproxy, -W, -db, -f, /etc/slipway/haproxy.cfg]';
  const files = {
    'my.cnf': configuration(port) + own.settings,
    ...proxies,
    ...own.files,
    'role.sh': scriptFile('lib/modules/database/role.sh'),
  };
  const environment = `
        - {name: HOST_IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
        - {name: MYSQL_PORT, value: "${port}"}
        - {name: MEMBERS, value: ${JSON.stringify(addresses.join(' '))}}
        - {name: REPLICATION_PASSWORD, valueFrom: {secretKeyRef: {name: mysql, key: replication}}}`;
  const container = (name: string, script: string, more: string) => `
      - name: ${name}
        image: ${images.mysql}
        imagePullPolicy: ${images.pullPolicy}
        command: [bash, /etc/slipway/${script}]
        env:${environment}
        ${more}
        volumeMounts:
        - {name: files, mountPath: /etc/slipway}
        - {name: role, mountPath: /run/role}
        - {name: socket, mountPath: /run/mysqld}
        - {name: data, mountPath: /var/lib/mysql}`;
  const leave = own.leave
    ? `\n        lifecycle: {preStop: {exec: {command: [mysql, --no-defaults, -S, /run/mysqld/mysqld.sock, -u, root, -e, ${own.leave}]}}}`
    : '';
  return `apiVersion: v1
kind: ConfigMap
metadata: {name: mysql, namespace: ${databaseNamespace}, annotations: {${manifestChecksumAnnotation}: MANIFEST-SUM}}
data:
${Object.entries(files)
  .map(([name, text]) => `  ${name}: |\n${indented(text, 4)}\n`)
  .join('')}---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: mysql, namespace: ${databaseNamespace}}
spec:
  selector: {matchLabels: {app: mysql}}
  template:
    metadata: {labels: {app: mysql}, annotations: {${manifestChecksumAnnotation}: ${serverSum}}}
    spec:
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      nodeSelector: {${memberLabel}: "true"}
      priorityClassName: system-node-critical
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      tolerations: [{operator: Exists}]
      containers:${container(
        'mysql',
        'start.sh',
        `resources: {requests: {cpu: 100m, memory: 1Gi}}
        readinessProbe:
          httpGet: {path: /online, port: ${rolePort}}
          periodSeconds: 5${leave}`,
      )}${container('keeper', 'keeper.sh', 'resources: {requests: {cpu: 20m, memory: 32Mi}}')}
      - name: role
        image: ${images.proxy}
        imagePullPolicy: ${images.pullPolicy}
        command: [bash, /etc/slipway/role.sh]
        env: [{name: ROLE_PORT, value: "${rolePort}"}]
        resources: {requests: {cpu: 10m, memory: 16Mi}}
        volumeMounts:
        - {name: files, mountPath: /etc/slipway}
        - {name: role, mountPath: /run/role}
      volumes:
      - {name: files, configMap: {name: mysql}}
      - {name: role, emptyDir: {medium: Memory}}
      - {name: socket, emptyDir: {medium: Memory}}
      - {name: data, hostPath: {path: /var/lib/slipway/mysql, type: DirectoryOrCreate}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: mysql-proxy, namespace: ${databaseNamespace}}
spec:
  selector: {matchLabels: {app: mysql-proxy}}
  # Start the new pod first, because clients use only their own node's proxy.
  updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  template:
    metadata: {labels: {app: mysql-proxy}, annotations: {${manifestChecksumAnnotation}: MANIFEST-SUM}}
    spec:
      priorityClassName: system-node-critical
      terminationGracePeriodSeconds: 5
      automountServiceAccountToken: false
      tolerations: [{operator: Exists}]
      containers:
      - name: proxy
        image: ${images.proxy}
        imagePullPolicy: ${images.pullPolicy}
        command: ${proxyCommand}
        ports: [{containerPort: 3306}]
        readinessProbe: {tcpSocket: {port: 3306}, periodSeconds: 2}
        resources: {requests: {cpu: 10m, memory: 32Mi}}
        volumeMounts:
        - {name: files, mountPath: /etc/slipway}${relayed ? relayMount : ''}
      volumes:
      - {name: files, configMap: {name: mysql}}${relayed ? relayVolume : ''}
${relayed ? relay(images) : ''}---
# Clients use the local proxy, so they never wait for a failed node.
apiVersion: v1
kind: Service
metadata: {name: ${serviceName}, namespace: ${databaseNamespace}}
spec:
  selector: {app: mysql-proxy}
  internalTrafficPolicy: Local
  ports: [{port: 3306}]
`;
}
