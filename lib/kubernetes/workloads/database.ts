import type { V1Container, V1PodSpec } from '@kubernetes/client-node';

const servers = [
  'postgres(ql)?|postgis|pgvector|pgvecto-rs|timescaledb(-ha)?|opengauss|kingbase|dm8|paradedb',
  'mysql(db)?|mariadb|percona|oceanbase(-ce)?|cockroach(db)?|mssql|oracle-(xe|free)|sqlite|tikv',
  'mongo(db)?|couchdb|cassandra|scylla|neo4j|clickhouse|influxdb|tdengine|arangodb|questdb',
  'elasticsearch|opensearch|meilisearch|milvus|qdrant|weaviate|etcd|zookeeper|kafka',
].join('|');
/** Without a volume, these usually hold nothing that must last. */
const caches = 'redis(-stack)?|valkey|keydb|rabbitmq';

const editions = 'server|community|enterprise|galera|repmgr|xtradb|cluster|single|standalone|alpine|centos|rhel';

/** Matches only the end of a repository, so that `mysql-exporter` and `mongo-express` don't count. */
const repositoryOf = (names: string) => new RegExp(`(^|[/-])(${names})(-?[\\d.]|[/_-](${editions}))*$`);
const [serverImage, cacheImage] = [repositoryOf(servers), repositoryOf(caches)];
const dataFolder = new RegExp(`^/(var/(lib|opt)|bitnami|usr/share)/(${servers}|${caches}|pgsql)(/|$)|^/data/db/?$`);
const serverPorts = [1433, 1521, 2379, 3306, 5236, 5432, 6379, 9042, 9200, 26257, 27017];
/** Other programs use these too, so they only confirm an image's name. */
const ambiguousPorts = [2181, 2881, 5984, 6030, 6333, 7687, 7700, 8086, 8123, 8529, 8812, 9092, 19530, 20160, 54321];
const sqliteSetting = /^(jdbc:)?sqlite3?($|[:+])|^(file:|\.?\/).*\.(sqlite3?|db3?)$/i;

/**
 * Whether a pod appears to run a database. The image isn't enough, because Rainbond renames it to
 * TEAM-APPLICATION-COMPONENT. Variables such as MYSQL_PASSWORD prove nothing: Rainbond copies them to clients.
 */
export function runsDatabase({ containers = [], volumes = [] }: Partial<V1PodSpec> = {}): boolean {
  const persistent = volumes.filter((each) => each.persistentVolumeClaim ?? each.hostPath ?? each.nfs);
  return containers.some(({ image = '', volumeMounts = [], ports = [], env = [] }: V1Container) => {
    const repository = image.replace(/[:@][^/]*$/, '');
    const listensOn = (among: number[]) => ports.some(({ containerPort }) => among.includes(containerPort));
    const named = serverImage.exec(repository);
    // A suffix can also name the database that an application uses, as in `zabbix-server-mysql`.
    const isClient = named?.[1] === '-' && ports.length > 0 && !listensOn([...serverPorts, ...ambiguousPorts]);
    if (named && !isClient) return true;
    const mounts = volumeMounts.filter(
      (mount) => !mount.readOnly && persistent.some(({ name }) => name === mount.name),
    );
    return (
      mounts.length > 0 &&
      (cacheImage.test(repository) ||
        mounts.some(({ mountPath }) => dataFolder.test(mountPath)) ||
        listensOn(serverPorts) ||
        env.some(({ value = '' }) => sqliteSetting.test(value)))
    );
  });
}
