import type { V1Container, V1PodSpec } from '@kubernetes/client-node';

const servers = [
  'postgres(ql)?|postgis|pgvector|pgvecto-rs|timescaledb(-ha)?|opengauss|kingbase|dm8',
  'mysql(db)?|mariadb|percona|oceanbase(-ce)?|cockroach(db)?|mssql|oracle-(xe|free)|sqlite',
  'mongo(db)?|couchdb|cassandra|scylla|neo4j|clickhouse|influxdb|tdengine',
  'elasticsearch|opensearch|meilisearch|milvus|qdrant|weaviate|etcd|zookeeper|kafka',
].join('|');
/** Without a volume, these usually hold nothing that must last. */
const caches = 'redis(-stack)?|valkey|keydb|rabbitmq';

/** Matches only the end of a repository, so that `mysql-exporter` and `mongo-express` don't count. */
const repositoryOf = (names: string) => new RegExp(`(^|[/-])(${names})([/-]server)?-?[\\d.]*$`);
const [serverImage, cacheImage] = [repositoryOf(servers), repositoryOf(caches)];
const dataFolder = new RegExp(`^/(var/(lib|opt)|bitnami|usr/share)/(${servers}|${caches}|pgsql)(/|$)|^/data/db/?$`);
const serverPorts = [1433, 1521, 2379, 3306, 5236, 5432, 6379, 9042, 9200, 26257, 27017];
const sqliteSetting = /^(jdbc:)?sqlite3?($|[:+])|^(file:|\.?\/).*\.(sqlite3?|db3?)$/i;

/**
 * Whether a pod appears to run a database. The image isn't enough, because Rainbond renames it to
 * TEAM-APPLICATION-COMPONENT. Variables such as MYSQL_PASSWORD prove nothing: Rainbond copies them to clients.
 */
export function runsDatabase({ containers = [], volumes = [] }: Partial<V1PodSpec> = {}): boolean {
  const persistent = volumes.filter((each) => each.persistentVolumeClaim ?? each.hostPath ?? each.nfs);
  return containers.some(({ image = '', volumeMounts = [], ports = [], env = [] }: V1Container) => {
    const repository = image.replace(/[:@][^/]*$/, '');
    if (serverImage.test(repository)) return true;
    const mounts = volumeMounts.filter(
      (mount) => !mount.readOnly && persistent.some(({ name }) => name === mount.name),
    );
    return (
      mounts.length > 0 &&
      (cacheImage.test(repository) ||
        mounts.some(({ mountPath }) => dataFolder.test(mountPath)) ||
        ports.some(({ containerPort }) => serverPorts.includes(containerPort)) ||
        env.some(({ value = '' }) => sqliteSetting.test(value)))
    );
  });
}
