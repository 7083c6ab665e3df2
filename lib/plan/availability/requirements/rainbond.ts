import { isVirtual } from '@/lib/modules/entry/of-plan';
import { needsOf } from '@/lib/modules/needs-of-plan';
import { rainbondOf, traitsOf } from '@/lib/modules/of-plan';
import { sharesPackages } from '../../rainbond/uploaded-packages';
import type { Plan } from '../../schema';
import { schedulable, withRole } from '../holders';
import type { Capability, CapabilityId, Requirement } from '../requirement';
import { detachSeconds, longhornSeconds } from '../times';
import { pinned, replicated, statefulPodRequirement } from './pods';
import { hasSingleApi, queueReplicas, rainbondReplicas } from './replicas';
import { require } from './require';
import { volumePlacementOf } from './volumes';

export function builds(plan: Plan): Capability {
  return {
    id: 'builds',
    requirements: [
      // rbd-chaos is a DaemonSet on the build hosts.
      require('builds.builders', 'builder', withRole(plan, 'build'), 1),
      ...regionComponents(plan),
    ],
    needs: ['kubernetes-api', 'registry', 'database', ...storageNeeds(plan)],
    hampered: [],
  };
}

/**
 * Backend components for the Rainbond console and builders. Without the queue, build, deploy, start, stop and rollback
 * fail immediately.
 */
function regionComponents(plan: Plan): Requirement[] {
  const hosts = schedulable(plan);
  return [
    replicated(plan, 'rainbond.queue', 'message-queue', hosts, queueReplicas(plan)),
    replicated(plan, 'rainbond.api', 'region-api', hosts, hasSingleApi(plan) ? 1 : rainbondReplicas(plan)),
    // The Kubernetes etcd is already a dependency, so only Rainbond's etcd adds requirements.
    ...(rainbondOf(plan).etcd ? needsOf(plan, 'etcd') : []),
  ];
}

function storageNeeds(plan: Plan): CapabilityId[] {
  const { rainbond, etcd } = plan;
  const etcdOnStorage = 'enableHA' in rainbond && rainbond.enableHA && etcd.kind === 'built-in';
  return etcdOnStorage || sharesPackages(plan) ? ['storage-io'] : [];
}

export function registry(plan: Plan): Capability {
  const place = volumePlacementOf(plan);
  const inside = plan.registry.kind === 'built-in';
  return {
    id: 'registry',
    requirements: needsOf(plan, 'registry'),
    needs: [
      ...(inside && place !== 'host' ? (['storage-io'] as const) : []),
      ...(inside && isVirtual(plan.entry.application) ? (['application-entry'] as const) : []),
    ],
    hampered: [],
  };
}

/** The ability to sign in to the Rainbond console and deploy. Null if it doesn't run in the cluster. */
export function rainbondConsole(plan: Plan): Capability | null {
  const { rainbond } = plan;
  if (rainbond.kind === 'none' || !rainbond.console) return null;
  const place = volumePlacementOf(plan);
  return {
    id: 'rainbond-console',
    requirements: [consolePods(plan, rainbond.consoleReplicas), ...regionComponents(plan)],
    needs: ['kubernetes-api', 'application-entry', 'database', ...(place === 'host' ? [] : (['storage-io'] as const))],
    hampered: [],
  };
}

/** Requirements for the Rainbond console pods. A local volume pins all replicas to one host. */
function consolePods(plan: Plan, replicas: number): Requirement {
  const hosts = schedulable(plan);
  const place = volumePlacementOf(plan);
  if (place === 'host') return pinned('console.pinned', 'console-pod', hosts);
  if (place === 'many') return replicated(plan, 'console.pods', 'console-pod', hosts, replicas);
  return replicated(plan, 'console.pods', 'console-pod', hosts, 1, { extraSeconds: detachSeconds });
}

/**
 * Features that depend on MinIO: package and file uploads, import, export, Rainbond backups and stored event logs. Null
 * for Rainbond releases without MinIO.
 */
export function uploads(plan: Plan): Capability | null {
  if (!rainbondOf(plan).once?.(plan).minio) return null;
  const hosts = schedulable(plan);
  const onHost = volumePlacementOf(plan) === 'host';
  const onStorage = traitsOf('storage', plan.storage.kind).freesPods
    ? replicated(plan, 'uploads.freed', 'object-store', hosts, 1, { extraSeconds: longhornSeconds.reattach })
    : statefulPodRequirement('uploads.stateful', 'object-store', hosts);
  return {
    id: 'uploads',
    requirements: [onHost ? pinned('uploads.pinned', 'object-store', hosts) : onStorage],
    needs: onHost ? [] : ['storage-io'],
    hampered: [],
  };
}
