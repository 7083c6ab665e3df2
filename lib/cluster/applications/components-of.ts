import type { WorkloadsSnapshot } from '@/lib/kubernetes/workloads/reading';
import type { ExposedService } from '@/lib/kubernetes/workloads/routes';
import type { VolumeReplicas } from '@/lib/kubernetes/workloads/volume-replicas';
import { podReadySeconds } from '@/lib/plan/availability/times';
import type { Plan } from '@/lib/plan/schema';
import { installedModel } from '../installed-model';
import { adviceFor } from './advice';
import { lossOf, mergeLosses, worstFirst } from './affected';
import { type Component, componentStates, serviceState } from './component';
import { withDependencies } from './dependencies';
import { labelIndex } from './label-index';
import { applicationIds, type ConsoleNames, nameOf } from './names';
import { internalEffects, type PlatformEffect, platformEffects } from './platform-effects';
import { type PredictionInput, pinningReasons, predict } from './predict';
import { unplaceablePods } from './rescheduling';
import { placeVolumes } from './volumes';
import { idOf, type Workload, workloadsOf } from './workloads';

/** Parts that haven't been read are null. */
export type ApplicationReadings = {
  workloads: WorkloadsSnapshot;
  /** Hosts whose API server or etcd member doesn't respond. */
  unanswering: string[];
  /** Whether the gateway retries requests. False for clusters from earlier releases until the install is rerun. */
  gatewayRetries: boolean;
  /** Whether the cluster has the install fix `volume-failover`. */
  releasesVolumes: boolean;
  names: ConsoleNames | null;
  routes: ExposedService[] | null;
  replicas: VolumeReplicas | null;
};

const collator = new Intl.Collator('zh', { numeric: true });

/** Users' components with their state and the effect of each host's loss, worst first. */
export function componentsOf(plan: Plan, readings: ApplicationReadings): Component[] {
  const { workloads: reading, names, routes, releasesVolumes } = readings;
  const model = installedModel(plan);
  const workloads = workloadsOf(reading, names);
  const volumesOf = placeVolumes(plan, reading, readings.replicas);
  const unplaceable = unplaceablePods(reading, volumesOf);
  const effects = platformEffects(plan, reading, readings.unanswering, readings.gatewayRetries, volumesOf);
  const replaceSeconds = podReadySeconds(plan, model.times.notReadySeconds).to;
  const lossesOf = lossPredictor(effects, replaceSeconds);
  const internalLossesOf = lossPredictor(internalEffects(model, effects), replaceSeconds);
  const applicationIdOf = applicationIds(workloads, names);
  const dependenciesOf = dependencyLookup(workloads);
  const urls = urlsOf(workloads, routes ?? []);
  const readyNodes = new Set(reading.nodes.filter(({ ready }) => ready).map(({ name }) => name));
  const registry = plan.registry.kind === 'external' ? plan.registry.address : 'goodrain.me';

  const componentOf = (workload: Workload): [Component, PredictionInput] => {
    const { namespace, kind, name, replicas, claims } = workload;
    const current = workload.pods.filter(({ terminating }) => !terminating);
    const placed = current.filter(({ node }) => readyNodes.has(node));
    const ready = placed.filter((pod) => pod.ready);
    const pods = ready.length > 0 ? ready : placed;
    const volumes = volumesOf(workload);
    const obstacles = pods.map((pod) => unplaceable.get(pod));
    const subject: PredictionInput = {
      workload,
      pods,
      volumes,
      exposed: routes === null || urls.has(workload),
      unplaceable: obstacles.every(Boolean) ? obstacles[0] : undefined,
      usesRegistry: pods.some(({ registries }) => registries.includes(registry)),
      releasesVolumes,
    };
    const hosts = [...workload.pods.map(({ node }) => node), ...volumes.map(({ localTo = '' }) => localTo)].filter(
      Boolean,
    );
    const own = current.find(({ node, found }) => found && (!node || readyNodes.has(node)))?.found;
    const found = own ?? (hosts.some((host) => !readyNodes.has(host)) ? 'NodeLost' : '');
    const id = idOf(namespace, workload);
    const dependencies = dependenciesOf(workload);
    const component: Component = {
      id,
      applicationId: applicationIdOf(workload) ?? id,
      ...nameOf(workload, names),
      namespace,
      kind,
      name,
      state: stateOf(ready.length, replicas),
      dependsOn: dependencies.filter((other) => other.replicas > 0).map((other) => idOf(other.namespace, other)),
      stoppedDependencies: dependencies
        .filter((other) => other.replicas === 0)
        .map((other) => nameOf(other, names).component),
      blockedBy: null,
      found: ready.length < replicas ? found : '',
      ready: ready.length,
      replicas,
      hosts: [...new Set(hosts)].sort(collator.compare),
      claims,
      urls: urls.get(workload) ?? [],
      losses: lossesOf(subject),
      pinnedBy: pinningReasons(subject),
      ...adviceFor(subject),
    };
    return [component, subject];
  };
  const subjects = new Map(workloads.map(componentOf));
  const components = withDependencies([...subjects.keys()], (component) => {
    const subject = subjects.get(component);
    return subject ? internalLossesOf({ ...subject, exposed: true }) : [];
  });
  // The cause of an outage comes before the components that depend on it.
  return components.sort(
    (a, b) =>
      componentStates.indexOf(serviceState(a)) - componentStates.indexOf(serviceState(b)) ||
      Number(!b.blockedBy) - Number(!a.blockedBy) ||
      worstFirst(lossOf(a), lossOf(b)) ||
      Number(!b.losses[0]?.dependency) - Number(!a.losses[0]?.dependency) ||
      collator.compare(a.team, b.team) ||
      collator.compare(a.application, b.application) ||
      collator.compare(a.id, b.id),
  );
}

/** Returns a lookup of a workload's direct dependencies. A workload that is turned off has none. */
function dependencyLookup(workloads: Workload[]): (workload: Workload) => Workload[] {
  const byService = Map.groupBy(workloads, ({ labels, podLabels }) => labels.service_id ?? podLabels.service_id);
  return (workload) =>
    [...new Set(workload.replicas > 0 ? workload.pods.flatMap(({ dependencies }) => dependencies) : [])]
      .flatMap((service) => byService.get(service) ?? [])
      .filter((other) => other !== workload);
}

function stateOf(ready: number, replicas: number): Component['state'] {
  if (replicas === 0) return 'off';
  if (ready === 0) return 'down';
  return ready < replicas ? 'degraded' : 'running';
}

/**
 * Hosts without a workload's pods or volumes affect it only through the platform, so hosts with the same platform
 * effect are evaluated together.
 */
function lossPredictor(effects: Map<string, PlatformEffect>, replaceSeconds: number) {
  const groups = [...Map.groupBy(effects.keys(), (host) => JSON.stringify(effects.get(host))).values()];
  return (subject: PredictionInput): Component['losses'] => {
    const own = new Set([
      ...subject.pods.map(({ node }) => node),
      ...subject.volumes.flatMap(({ localTo = '', server = '', replicas = [] }) => [localTo, server, ...replicas]),
    ]);
    const cases = [...[...own].map((host) => [host]), ...groups.map((hosts) => hosts.filter((host) => !own.has(host)))];
    const losses = cases.flatMap((hosts) => {
      const [host = ''] = hosts;
      const effect = effects.get(host);
      const loss = effect && predict(subject, host, effect, replaceSeconds);
      return loss?.reasons.length ? [{ ...loss, hosts }] : [];
    });
    return mergeLosses(losses);
  };
}

/** Maps every exposed workload to its URLs, which may be an empty list. */
function urlsOf(workloads: Workload[], routes: ExposedService[]): Map<Workload, string[]> {
  const select = labelIndex(workloads, ({ podLabels }) => podLabels);
  const found = new Map<Workload, string[]>();
  for (const { namespace, selector, urls } of routes)
    for (const workload of select({ matchLabels: selector }))
      if (workload.namespace === namespace)
        found.set(workload, [...new Set([...(found.get(workload) ?? []), ...urls])]);
  return found;
}
