import { expect } from '@playwright/test';
import type { PollTarget } from '../../bench/parts/outage';
import { pushImage } from '../../lab/reference-app/push';
import { type RainbondConsole, requestThroughGateway } from '../smoke/ready';
import { lab } from './lab';
import { startContinuousWriter, type Writer } from './writer';

/** The lab's reference application (lab/README.md): PostgreSQL as a stateful component, and a web component with two replicas. */
export type ReferenceApp = {
  /** The web component's domain. */
  host: string;
  /** Label selectors for each component's pods, workload and claims. */
  database: string;
  web: string;
};

type Published = Pick<ReferenceApp, 'host'>;

export const databasePod = 'orders-postgres-0';

/** Pushes the images to Rainbond's registry, built-in or external. Returns a function that names them. */
export async function pushImages(entry: string, node: string, names: string[]): Promise<(name: string) => string> {
  const folder = (await lab.run('reference-app')).trim();
  const hub = await lab.kubectl(
    node,
    "-n rbd-system get rainbondcluster rainbondcluster -o 'jsonpath={.spec.imageHub}'",
  );
  const { domain, namespace, username, password }: Record<string, string> = JSON.parse(hub);
  const imageOf = (name: string) => [domain, namespace, `reference/${name}:1`].filter(Boolean).join('/');
  const url = `https://${domain === 'goodrain.me' ? entry : domain}`;
  for (const name of names) await pushImage(url, `${username}:${password}`, `${folder}/${name}`, imageOf(name));
  return imageOf;
}

/**
 * Deploys the reference application through Rainbond as `orders`, from its registry. Waits until the
 * application can read its database.
 *
 * @param node a lab control plane
 * @param timeout in ms, for each stage
 */
export async function deployReferenceApp(
  rainbond: RainbondConsole,
  entry: string,
  node = 'node1',
  timeout = patiently.timeout,
): Promise<ReferenceApp> {
  const imageOf = await pushImages(entry, node, ['postgres', 'web']);
  const password = 'reference';
  const application = await rainbond.createApplication('orders');
  const database = await rainbond.addComponent(application, {
    name: 'postgres',
    image: imageOf('postgres'),
    port: 5432,
    protocol: 'tcp',
    stateful: true,
    volume: '/var/lib/postgresql/data',
    env: { POSTGRES_PASSWORD: password },
  });
  const web = await rainbond.addComponent(application, {
    name: 'web',
    image: imageOf('web'),
    port: 8080,
    protocol: 'http',
    // Rainbond names a component's Service after its alias.
    env: { PGHOST: database.alias, PGPASSWORD: password },
    dependsOn: database.id,
  });
  const app = {
    host: await web.publish(),
    database: `service_alias=${database.alias}`,
    web: `service_alias=${web.alias}`,
  };
  try {
    await Promise.all([database.deploy(timeout), web.deploy(timeout).then(() => web.scale(2))]);
    await expect.poll(() => readOrders(entry, app).catch(String), { ...patiently, timeout }).toEqual([]);
  } catch (error) {
    for (const command of ['get pods,pvc -o wide', `logs -l ${app.database} --all-containers --tail=20`])
      console.log(await lab.kubectl(node, command).catch(String));
    throw error;
  }
  return app;
}

/** Resolves when the transaction is committed. */
export async function addOrder(entry: string, { host }: Published, id: number): Promise<void> {
  const stored = await requestThroughGateway(entry, host, 'POST', `/cgi-bin/orders?${id}`);
  if (stored !== String(id)) throw new Error(`${host} stored '${stored}' instead of order ${id}`);
}

export async function readOrders(entry: string, { host }: Published): Promise<number[]> {
  return (await requestThroughGateway(entry, host, 'GET', '/cgi-bin/orders')).split('\n').filter(Boolean).map(Number);
}

const patiently = { timeout: 300_000, intervals: [1000] };

/** Returns the orders as soon as the application responds. */
export async function waitForOrders(entry: string, app: Published): Promise<number[]> {
  let ids: number[] = [];
  await expect(async () => {
    ids = await readOrders(entry, app);
  }).toPass(patiently);
  return ids;
}

/** Commits orders with consecutive IDs starting at `first`. These IDs must not exist in the database yet. */
export const startOrdering = (entry: string, app: Published, first = 0): Writer =>
  startContinuousWriter(250, {
    write: (id) =>
      addOrder(entry, app, first + id).then(
        () => true,
        () => false,
      ),
    collect: async () => (await waitForOrders(entry, app)).map((id) => id - first),
  });

/** The application's front page, which doesn't use the database. */
export const frontPage = (entry: string, { host }: ReferenceApp): Omit<PollTarget, 'name'> => ({
  url: `http://${entry}/`,
  host,
  good: (body) => body.startsWith('Reference application'),
});

/** The default APISIX timeout for connecting to a pod. */
export const defaultConnectMs = 60_000;

/** Polls the front page with a timeout long enough to observe a request that hangs for `defaultConnectMs`. */
export const longTimeoutPollTarget = (entry: string, app: ReferenceApp): PollTarget => ({
  ...frontPage(entry, app),
  name: 'visitor',
  everyMs: 250,
  timeoutMs: defaultConnectMs + 10_000,
});
