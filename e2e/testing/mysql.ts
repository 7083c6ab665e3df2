import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { expect, type Page } from '@playwright/test';
import { type Connection, createConnection, type RowDataPacket } from 'mysql2/promise';
import ssh2 from 'ssh2';
import { createOwner, install, openStep, planForLab, review, waitForSave } from './journey';
import { type LabFacts, lab, labName } from './lab';
import { choose } from './rainbond';
import { expectRunSuccess } from './run-log';
import { startContinuousWriter, type Writer } from './writer';

/** Helpers that test the three-host MySQL group independently of Slipway. */

/** Installs a cluster with the MySQL group from a fresh Slipway. The lab's bundle must include `mysql`. */
export async function clusterWithMysql(page: Page, ownerLink: string, facts: LabFacts): Promise<void> {
  await createOwner(page, ownerLink);
  await planForLab(page, facts);
  await openStep(page, 'Database');
  await choose(page, /^Database$/, /^MySQL on three hosts/);
  await waitForSave(page);
  await review(page);
  await install(page);
  await expectRunSuccess(page, page.getByText('Kubernetes is running on 3 nodes'), 25 * 60_000);
}

/**
 * Queries the health endpoint that the proxies use: `online` for group membership, '' for the primary. Only cluster
 * hosts can reach it.
 */
const says = (address: string, what: string) =>
  lab.ssh(labName({ address }), `curl -sf -m 3 http://${address}:3380/${what}`).then(
    () => true,
    () => false,
  );

/** Waits until all three members are online, and returns the primary's lab name. */
export async function waitForMysqlGroup({ hosts }: LabFacts): Promise<string> {
  const all = (what: string) => Promise.all(hosts.map(({ address }) => says(address, what)));
  let writes: boolean[] = [];
  await expect(async () => {
    expect(await all('online')).toEqual([true, true, true]);
    writes = await all('');
    expect(writes.filter(Boolean)).toHaveLength(1);
  }).toPass({ timeout: 8 * 60_000, intervals: [2_000] });
  return hosts.map(labName)[writes.indexOf(true)] ?? '';
}

/** Makes the member on this lab host the primary. */
export async function makePrimary(facts: LabFacts, node: string): Promise<void> {
  await waitForMysqlGroup(facts);
  const { name } = facts.hosts.find((host) => labName(host) === node) ?? {};
  const pod = await lab.kubectl(
    node,
    `-n slipway-database get pods -l app=mysql --field-selector spec.nodeName=${name} -o name`,
  );
  // The real Rainbond leaves transactions open indefinitely, which would block a switchover without a timeout.
  await lab.kubectl(
    node,
    `-n slipway-database exec ${pod.trim()} -c keeper -- mysql --no-defaults -S /run/mysqld/mysqld.sock -e 'SELECT group_replication_set_as_primary(@@server_uuid, 5)'`,
  );
  await expect.poll(() => waitForMysqlGroup(facts)).toBe(node);
}

/**
 * Starts a client on `node` that commits rows continuously. It uses Rainbond's account, and connects through the
 * Service and the host's proxy.
 */
export async function startCommitting(facts: LabFacts, node: string, pauseMs = 100): Promise<Writer> {
  const get = (what: string) => lab.kubectl(node, `-n slipway-database get ${what}`);
  const service = await get("service mysql -o 'jsonpath={.spec.clusterIP}'");
  const password = atob(await get("secret mysql -o 'jsonpath={.data.rainbond}'"));
  const login = {
    host: facts.hosts.find((host) => labName(host) === node)?.address,
    username: 'root',
    privateKey: await lab.privateKey(facts),
  };
  let ssh: ssh2.Client | undefined;
  let connection: Promise<Connection> | undefined;
  const connect = async () => {
    const own = new ssh2.Client().on('error', () => {});
    ssh = own;
    await once(own.connect(login), 'ready');
    const stream = await promisify(own.forwardOut.bind(own))('127.0.0.1', 0, service, 3306);
    // A proxy without a backend closes immediately. The SSH channel would stay half-open, and mysql2 would keep waiting
    // for the handshake.
    stream.on('end', () => stream.close());
    return (await createConnection({ stream, user: 'rainbond', password, database: 'region' })).on('error', () => {});
  };
  const ask = async (sql: string) => {
    connection ??= connect();
    const late = sleep(3_000, null, { ref: false });
    const answer = await Promise.race([connection.then((open) => open.query<RowDataPacket[]>(sql)), late]).catch(
      () => null,
    );
    if (answer) return answer[0];
    ssh?.destroy();
    connection = undefined;
    return null;
  };
  const insist = async (sql: string) => {
    for (let tries = 0; tries < 60; tries++) {
      const rows = await ask(sql);
      if (rows) return rows;
      await sleep(1_000);
    }
    throw new Error(`MySQL does not answer on ${node}: ${sql}`);
  };
  const table = `written_${Date.now()}`;
  await insist(`CREATE TABLE IF NOT EXISTS ${table} (id INT PRIMARY KEY)`);
  return startContinuousWriter(pauseMs, {
    write: async (id) => (await ask(`INSERT INTO ${table} VALUES (${id})`)) !== null,
    async collect() {
      const rows = await insist(`SELECT id FROM ${table}`);
      await insist(`DROP TABLE IF EXISTS ${table}`);
      ssh?.destroy();
      return rows.map(({ id }) => id);
    },
  });
}

/** Powers off the hosts simultaneously, runs `meanwhile`, then restarts them. */
export async function whilePoweredOff(names: string[], meanwhile: () => Promise<unknown>): Promise<void> {
  await Promise.all(names.map((name) => lab.run('kill', name)));
  await meanwhile();
  for (const name of names) await lab.run('start', name);
}
