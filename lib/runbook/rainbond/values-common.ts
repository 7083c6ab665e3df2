import { traitsOf } from '@/lib/modules/of-plan';
import { installVersionOf } from '@/lib/plan/images/rainbond-images';
import { registryNameAddress } from '@/lib/plan/images/registry-name';
import { internetAccessOf } from '@/lib/plan/rainbond/internet-access';
import { reportsToMakers } from '@/lib/plan/rainbond/makers-reports';
import type { Document } from '../overridden-file';
import type { RainbondTarget } from './target';

/** Ids of the secrets that stand in the values. */
export const registrySecret = 'registry-password';
export const signingKeySecret = 'rainbond-signing-key';

const quotedSecret = (id: string, credential: string) => (credential === '' ? '' : `@{secret:${id}|json}`);

/** `Cluster.imageHub`: the registry of application images. Without one the chart brings rbd-hub. */
export function imageHubOf({ plan: { registry } }: RainbondTarget): Document {
  if (registry.kind !== 'external') return { enable: false };
  return {
    enable: true,
    domain: registry.address,
    namespace: registry.namespace,
    username: registry.user,
    password: quotedSecret(registrySecret, registry.credential),
  };
}

/**
 * `Cluster.regionDatabase` and `Cluster.uiDatabase`, always both or none: with one of them 6.x leaves its own MySQL out and 5.17
 * keeps it, and either way half of the data would be somewhere that was never chosen.
 */
export function databasesOf({ plan: { database } }: RainbondTarget): Document {
  const found = traitsOf('database', database.kind).forRainbond?.(database);
  if (!found) return { regionDatabase: { enable: false }, uiDatabase: { enable: false } };
  const { host, port, user, secret, console, region } = found;
  const of = (name: string): Document => ({
    enable: true,
    host,
    port,
    name,
    username: user,
    password: quotedSecret(secret, secret),
  });
  return { regionDatabase: of(region), uiDatabase: of(console) };
}

/** The operator's variables that both lines know. */
export const operatorVariables = ({ plan }: RainbondTarget): Document[] =>
  reportsToMakers(plan) ? [] : [{ name: 'DISABLE_LOG', value: 'true' }];

/** `Component.rbd_app_ui`: whether the console is in the cluster, and its variables. */
export function consoleOf({ plan, rainbond }: RainbondTarget, more: Document[] = []): Document {
  const offline = plan.artifacts.kind === 'bundle' || internetAccessOf(plan)?.kind === 'none';
  const env = [
    // Without Internet its pages would wait for the vendor's application market.
    ...(offline ? [{ name: 'DISABLE_DEFAULT_APP_MARKET', value: 'true' }] : []),
    ...more,
  ];
  return { enable: rainbond.console, ...(rainbond.console && env.length > 0 ? { env } : {}) };
}

/** `nodesForGateway`: in the chart's values as in the cluster's own settings. */
export const gatewayNodesOf = ({ nodes, plan }: Pick<RainbondTarget, 'nodes' | 'plan'>) =>
  nodes
    .filter(({ gateway }) => gateway)
    .map(({ name, internalIP, externalIP }, place) => ({
      name,
      // The operator reads the first one's only, to tell every node where goodrain.me is; gateways go by their names.
      internalIP: (place === 0 && registryNameAddress(plan)) || internalIP,
      externalIP,
    }));

/** What both charts call the same: the entry's address (one string), the nodes, the images, the replicas. */
export function placesOf(target: RainbondTarget): Document {
  const { nodes, rainbond } = target;
  return {
    gatewayIngressIPs: target.entryAddress,
    nodesForGateway: gatewayNodesOf(target),
    nodesForChaos: nodes.filter(({ build }) => build).map(({ name }) => ({ name })),
    rainbondImageRepository: rainbond.imageRepository,
    installVersion: installVersionOf(rainbond),
    imagePullPolicy: 'IfNotPresent',
    replicas: rainbond.replicas,
  };
}
