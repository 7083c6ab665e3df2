import { expect } from '@playwright/test';
import { lab } from '../testing/lab';
import { databasePod, type ReferenceApp } from '../testing/reference-app';
import { slowPollOptions } from '../testing/volume-writer';
import { kubectl } from './hosts';

const name = 'local-client';
const log = `/var/tmp/${name}`;

/** Negative IDs don't collide with those of other writers. */
const script = (address: string) => `while sleep 1; do
  id=-$(date +%s)
  PGCONNECT_TIMEOUT=2 psql -Xqw -h ${address} -c "INSERT INTO orders VALUES ($id)" && echo "$id $(date +%s)" >> /acknowledged
done`;

/**
 * Starts a client on PostgreSQL's host that commits directly to the current pod. Unlike clients at the entry, it still
 * reaches that pod while the host is cut off.
 */
export async function startLocalClient(host: string, orders: ReferenceApp) {
  const remove = async () => {
    await kubectl(`delete pod ${name} --ignore-not-found --now`);
    await lab.ssh(host, `rm -f ${log}`);
  };
  /** `at` is in ms since the epoch. */
  const acknowledged = async () =>
    [...(await lab.ssh(host, `cat ${log}`)).matchAll(/^(-\d+) (\d+)$/gm)].map(([, id, seconds]) => ({
      id: Number(id),
      at: Number(seconds) * 1000,
    }));

  await remove();
  await lab.ssh(host, `install -o 999 -m 644 /dev/null ${log}`);
  const address = await kubectl(`get pod ${databasePod} -o 'jsonpath={.status.podIP}'`);
  const web = JSON.parse(
    await kubectl(`get deployments -l ${orders.web} -o 'jsonpath={.items[0].spec.template.spec}'`),
  );
  const { image, env } = web.containers[0];
  const volumeMounts = [{ name: 'log', mountPath: '/acknowledged' }];
  const spec = {
    nodeName: host,
    tolerations: [{ operator: 'Exists' }],
    imagePullSecrets: web.imagePullSecrets,
    containers: [{ name, image, env, command: ['sh', '-c', script(address)], volumeMounts }],
    volumes: [{ name: 'log', hostPath: { path: log } }],
  };
  await lab.apply(host, JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec }));
  await expect.poll(acknowledged, slowPollOptions).not.toEqual([]);
  return { acknowledged, remove };
}
