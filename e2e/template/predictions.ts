import { expect } from '@playwright/test';
import type { Application } from '../../lib/cluster/applications/applications-of';
import { volumeOf } from '../testing/longhorn';
import { livePods } from '../testing/placement';
import type { TemplateCluster } from './cluster';

/** The pods of each part that an application's writes need, read without Slipway. */
async function partsOf({ apps: { orders, files } }: TemplateCluster, node: string) {
  const [database, web, replicas, server] = await Promise.all([
    livePods(node, orders.database),
    livePods(node, orders.web),
    livePods(node, files.pods),
    // A restore may have removed the claim.
    volumeOf(`-l ${files.pods}`).then(
      (volume) => livePods(node, `longhorn.io/share-manager=${volume}`, 'longhorn-system'),
      () => [],
    ),
  ]);
  return { orders: [database, web], files: [replicas, server] };
}

/**
 * Records Slipway's predictions just before `host` fails. Call the result for each application once its writes have
 * resumed without manual action. It asserts the outcome, and only prints the times, which depend on the machine.
 */
export async function predictLoss(cluster: TemplateCluster, host: string) {
  const [{ applications }, parts] = await Promise.all([
    cluster.api.send<{ applications: Application[] }>('GET', 'applications'),
    partsOf(cluster, host),
  ]);
  return (name: keyof typeof parts, measuredMs: number): void => {
    const application = applications.find((each) => each.name === name);
    // Every host has a replica of each volume, so every host has a prediction.
    const loss = application?.losses.find(({ hosts }) => hosts.includes(host));
    const exceeded = measuredMs / 1000 > (loss?.seconds ?? 0) ? ', LONGER THAN PREDICTED' : '';
    console.log(
      `${name} without ${host}: predicted ${loss?.outcome}, up to ${loss?.seconds} s; measured ${(measuredMs / 1000).toFixed(1)} s${exceeded}`,
    );
    const survives = parts[name].every((pods) => pods.some((pod) => pod.ready && pod.host !== host));
    expect(loss?.outcome, JSON.stringify({ application, pods: parts[name] })).toBe(
      survives ? 'keeps-running' : 'returns',
    );
  };
}
