import { expect } from '@playwright/test';
import { type Login, type RainbondConsole, signIn } from '../smoke/ready';
import { becomesHealthy, ofVolume, volumeOf } from '../testing/longhorn';
import { placeOnePod } from '../testing/placement';
import {
  addOrder,
  deployReferenceApp,
  pushImages,
  type ReferenceApp,
  startOrdering,
  waitForOrders,
} from '../testing/reference-app';
import { slowPollOptions } from '../testing/volume-writer';
import { expectNoLostWrites, type Writer } from '../testing/writer';
import { kubectl } from './hosts';

/** The reference application's web component, with its orders on a volume. `pods` selects its pods and its claim. */
type FileApp = { host: string; alias: string; pods: string };

export type Workloads = {
  orders: ReferenceApp;
  /** Two replicas on one ReadWriteMany volume. */
  files: FileApp;
  /** Stopped: only its detached ReadWriteOnce claim exists. */
  archive: FileApp;
};

type Cluster = { entry: string; login: Login; apps: Workloads };
type Writes = { database: Writer; sharedVolume: Writer };

const archivedOrders = [1, 2, 3];
const { timeout } = slowPollOptions;

export const claimOf = (selector: string) => kubectl(`get pvc -l ${selector} -o 'jsonpath={.items[0].metadata.name}'`);

/** Rainbond gives its pods 10 s. Other workloads have Kubernetes' default, which makes a failover slower. */
async function resetGracePeriod(selector: string): Promise<void> {
  const workload = (await kubectl(`get statefulsets -l ${selector} -o name`)).trim();
  await kubectl(`patch ${workload} -p '{"spec": {"template": {"spec": {"terminationGracePeriodSeconds": null}}}}'`);
  await kubectl(`rollout status ${workload} --timeout=${timeout}ms`);
  expect(await kubectl(`get pods -l ${selector} -o 'jsonpath={.items[*].spec.terminationGracePeriodSeconds}'`)).toBe(
    '30',
  );
}

async function stopAndDetach(rainbond: RainbondConsole, { alias, pods }: FileApp): Promise<void> {
  const volume = await volumeOf(`-l ${pods}`);
  await becomesHealthy(volume);
  await rainbond.operate(alias, 'stop');
  await expect.poll(() => ofVolume(volume, '.status.state'), slowPollOptions).toBe('detached');
}

/** The lab's processors are always busy, so an application without a request would stall without any failure. */
const requestCpuByDefault = () =>
  kubectl(`apply -f - <<'YAML'
apiVersion: v1
kind: LimitRange
metadata: {name: cpu}
spec: {limits: [{type: Container, defaultRequest: {cpu: 100m}}]}
YAML`);

export async function deployWorkloads({ entry, login }: Omit<Cluster, 'apps'>): Promise<Workloads> {
  const rainbond = await signIn(entry, login);
  await requestCpuByDefault();
  const imageOf = await pushImages(entry, 'node1', ['web']);

  async function deployFileApp(name: string, replicas: number): Promise<FileApp> {
    const web = await rainbond.addComponent(await rainbond.createApplication(name), {
      name: 'web',
      image: imageOf('web'),
      port: 8080,
      protocol: 'http',
      stateful: replicas === 1,
      volume: '/data',
      env: { ORDERS_FOLDER: '/data' },
    });
    const app = { host: await web.publish(), alias: web.alias, pods: `service_alias=${web.alias}` };
    await web.deploy(timeout);
    if (replicas > 1) await web.scale(replicas);
    expect(await waitForOrders(entry, app)).toEqual([]);
    return app;
  }

  const [orders, files, archive] = await Promise.all([
    deployReferenceApp(rainbond, entry, 'node1', timeout),
    deployFileApp('files', 2),
    deployFileApp('archive', 1),
  ]);
  // A request that timed out may have been stored, so the archive can have an order twice.
  for (const id of archivedOrders) await expect(() => addOrder(entry, archive, id)).toPass(slowPollOptions);
  await Promise.all([resetGracePeriod(orders.database), stopAndDetach(rainbond, archive)]);
  return { orders, files, archive };
}

/** Starts the stopped application, compares its data, and stops it again. */
export async function expectArchiveIntact({ entry, login, apps: { archive } }: Cluster): Promise<void> {
  const rainbond = await signIn(entry, login);
  await rainbond.operate(archive.alias, 'start');
  expect([...new Set(await waitForOrders(entry, archive))]).toEqual(archivedOrders);
  await stopAndDetach(rainbond, archive);
}

/** Moves PostgreSQL and the shared volume's NFS server to a host, so that its failure interrupts both. */
export async function moveVolumesTo({ apps }: Cluster, host: string): Promise<void> {
  const server = `longhorn.io/share-manager=${await volumeOf(`-l ${apps.files.pods}`)}`;
  await placeOnePod(host, host, apps.orders.database);
  await placeOnePod(host, host, server, 'longhorn-system');
}

/** Continues after the highest stored IDs, and returns once both applications acknowledge writes. */
async function startWrites({ entry, apps }: Cluster): Promise<Writes> {
  async function nextId(app: { host: string }): Promise<number> {
    let id = (await waitForOrders(entry, app)).reduce((highest, each) => Math.max(highest, each), 0) + 1;
    // The remainder of an earlier outage, such as an NFS grace period, must not count towards the next one.
    await expect(async () => {
      for (let count = 0; count < 5; count++) await addOrder(entry, app, id++);
    }).toPass(slowPollOptions);
    return id;
  }
  const [order, file] = await Promise.all([nextId(apps.orders), nextId(apps.files)]);
  const writes = {
    database: startOrdering(entry, apps.orders, order),
    sharedVolume: startOrdering(entry, apps.files, file),
  };
  await Promise.all([writes.database.goesOn(), writes.sharedVolume.goesOn()]);
  return writes;
}

/** Expects writes to continue after `action`, and none that was acknowledged to be lost. Returns the longest gaps in ms. */
export async function underWrites(
  cluster: Cluster,
  action: (writes: Writes) => Promise<unknown>,
): Promise<Record<keyof Writes, number>> {
  const writes = await startWrites(cluster);
  try {
    await action(writes);
    const [database, sharedVolume] = await Promise.all([
      expectNoLostWrites(writes.database, 'PostgreSQL'),
      expectNoLostWrites(writes.sharedVolume, 'the shared volume'),
    ]);
    return { database, sharedVolume };
  } catch (error) {
    // Not awaited: reading from an application that is down would delay the error by minutes.
    void Promise.allSettled([writes.database.stop(), writes.sharedVolume.stop()]);
    throw error;
  }
}
