import { traitsOf } from '@/lib/modules/of-plan';
import { installVersionOf } from '@/lib/plan/images/rainbond-images';
import { registryNameAddress } from '@/lib/plan/images/registry-name';
import { internetAccessOf } from '@/lib/plan/rainbond/internet-access';
import { reportsToMakers } from '@/lib/plan/rainbond/makers-reports';
import type { Document } from '../../overridden-file';
import type { RainbondTarget } from '../target';

/** IDs of the secrets referenced in the Helm values. */
export const registrySecret = 'registry-password';
export const signingKeySecret = 'rainbond-signing-key';

const quotedSecret = (id: string, credential: string) => (credential === '' ? '' : `@{secret:${id}|json}`);

/** Returns `Cluster.imageHub`, the registry for application images. If it is unset, the chart installs rbd-hub. */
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
 * Sets both `Cluster.regionDatabase` and `Cluster.uiDatabase`, or neither. With only one, 6.x omits its built-in MySQL
 * and 5.17 keeps it; either way, half the data would end up in an unintended place.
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

/** Operator environment variables common to both release series. */
export const operatorVariables = ({ plan }: RainbondTarget): Document[] =>
  reportsToMakers(plan) ? [] : [{ name: 'DISABLE_LOG', value: 'true' }];

/** Returns `Component.rbd_app_ui`, which enables the Rainbond console and sets its environment variables. */
export function consoleOf({ plan, rainbond }: Pick<RainbondTarget, 'plan' | 'rainbond'>, more: Document[] = []) {
  const offline = plan.artifacts.kind === 'bundle' || internetAccessOf(plan)?.kind === 'none';
  const env = [
    // Offline, the Rainbond console's pages would wait for the vendor's app store.
    ...(offline ? [{ name: 'DISABLE_DEFAULT_APP_MARKET', value: 'true' }] : []),
    ...more,
  ];
  return { enable: rainbond.console, ...(rainbond.console && env.length > 0 ? { env } : {}) };
}

/** `nodesForGateway`, for both the chart values and the cluster's settings. */
export const gatewayNodesOf = ({ nodes, plan }: Pick<RainbondTarget, 'nodes' | 'plan'>) =>
  nodes
    .filter(({ gateway }) => gateway)
    .map(({ name, internalIP, externalIP }, place) => ({
      name,
      // The operator reads only the first address, as the target of goodrain.me. Gateways are placed by name.
      internalIP: (place === 0 && registryNameAddress(plan)) || internalIP,
      externalIP,
    }));

/** Values common to both charts: the endpoint address (a single string), nodes, images and replicas. */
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
