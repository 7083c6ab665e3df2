import { firstHosts, kubectl } from '../template/hosts';
import { lab } from '../testing/lab';
import { longhorn } from '../testing/longhorn';
import { dataDisk } from './faults';
import type { Month } from './month';

/** Reads the cluster without Slipway. Each finding is one line. */

const linesOf = (text: string) => text.split('\n').filter((line) => line.trim() !== '');
const rowsOf = async (read: (args: string) => Promise<string>, what: string, ...fields: string[]) =>
  linesOf(
    await read(
      `get ${what} -o 'jsonpath={range .items[*]}${fields.map((field) => `{.${field}}`).join('|')}{"\\n"}{end}'`,
    ),
  ).map((line) => line.split('|'));

/** Volumes that lack a healthy replica on some host, including those of stopped applications. */
export async function missingReplicas(): Promise<string[]> {
  const claims = await rowsOf(kubectl, "pvc -A -l '!slipway.io/backup-clone'", 'metadata.name', 'spec.volumeName');
  const replicas = await rowsOf(
    longhorn,
    'replicas.longhorn.io',
    'spec.volumeName',
    'spec.nodeID',
    'spec.healthyAt',
    'spec.failedAt',
  );
  const volumes = (await rowsOf(longhorn, 'volumes.longhorn.io', 'metadata.name')).flat();
  const healthy = replicas.filter(([, , healthyAt, failedAt]) => healthyAt && !failedAt);
  return claims
    .filter(([, volume = '']) => volumes.includes(volume))
    .flatMap(([claim, volume]) =>
      firstHosts
        .filter((host) => !healthy.some(([of, on]) => of === volume && on === host))
        .map((host) => `${claim} has no healthy replica on ${host}`),
    );
}

/** Every host needs Keepalived and a ready API server, which implies its etcd member. Each virtual IP needs exactly one host. */
export async function missingServices({ cluster: { facts, entry } }: Month): Promise<string[]> {
  const script = `curl -sfk -m 10 -o /dev/null https://localhost:6443/readyz && systemctl is-active keepalived && ip -4 -o address`;
  const addresses = await Promise.all(firstHosts.map((host) => lab.ssh(host, script)));
  return [facts.vip, entry].flatMap((vip) => {
    const { length } = addresses.filter((text) => text.includes(` ${vip}/`));
    return length === 1 ? [] : [`${length} hosts have ${vip}`];
  });
}

export const namespacesAndClaims = async () => linesOf(await kubectl('get namespaces,pvc -A -o name'));

async function leftoverObjects({ inherited }: Month): Promise<string[]> {
  const named = await kubectl('get pods,pv,configmaps -A -o name');
  const snapshots = await rowsOf(longhorn, 'snapshots.longhorn.io', 'metadata.name', 'metadata.deletionTimestamp');
  const mounts = await kubectl('get pods -A -l slipway.io/volume-pod -o name');
  const volumes = await rowsOf(longhorn, 'volumes.longhorn.io', 'metadata.name', 'status.kubernetesStatus.pvStatus');
  const marks = await rowsOf(
    kubectl,
    'nodes,deployments,statefulsets,pvc -A',
    'metadata.name',
    'spec.taints[*].key',
    'metadata.annotations.slipway\\.io/cordoned-for',
    'metadata.annotations.slipway\\.io/halted',
    'metadata.labels.slipway\\.io/restore-pending',
  );
  return [
    ...(await namespacesAndClaims()).filter((name) => !inherited.includes(name)),
    ...linesOf(named).filter((name) => /\/slipway-(backup|drill)-/.test(name)),
    ...linesOf(mounts),
    // Longhorn retains a volume's latest snapshot, marked as deleted, until a newer one exists.
    ...snapshots
      .filter(([name, deleted]) => name?.startsWith('slipway-') && !deleted)
      .map(([name]) => `snapshot ${name}`),
    ...volumes.filter(([, status]) => status !== 'Bound').map(([name]) => `volume ${name} has no claim`),
    ...marks
      .filter(([, ...found]) => found.some(Boolean))
      .map((row) => `tainted, stopped or pending: ${row.join(' ')}`),
  ];
}

async function leftoversOnHosts(): Promise<string[]> {
  const replicas = await rowsOf(longhorn, 'replicas.longhorn.io', 'spec.nodeID', 'spec.dataDirectoryName');
  const script = `ls -d ${dataDisk}/replicas/* /var/lib/slipway/leases/* /run/slipway-drill/fault.sh /var/lib/etcd/slipway-new 2> /dev/null
iptables -w -t mangle -S | grep SLIPWAY_DRILL
grep -H maintenance /etc/keepalived/keepalived.conf
grep -Hos member_weight /var/lib/slipway/mysql/data/mysqld-auto.cnf
true`;
  const used = replicas.map(([host, folder]) => `${host}: ${dataDisk}/replicas/${folder}`);
  const found = await Promise.all(
    firstHosts.map(async (host) => linesOf(await lab.ssh(host, script)).map((line) => `${host}: ${line}`)),
  );
  return found.flat().filter((line) => !used.includes(line));
}

export const leftovers = async (month: Month) => [...(await leftoverObjects(month)), ...(await leftoversOnHosts())];
