import { storageNeeds } from '@/lib/modules/needs-of-plan';
import { rainbondOf, traitsOf } from '@/lib/modules/of-plan';
import { storageClassOf } from '../kubernetes/storage-class';
import { gatewayConnectSeconds } from '../rainbond/gateway';
import type { Plan } from '../schema';
import type { Seconds } from './requirement';
import { detachSeconds, detectionSeconds, longhornSeconds, podReadySeconds, timesOf } from './times';

/** `confirmation`: down until an operator confirms that the host is off. `stays-down`: its data is on the lost host. */
type Recovery = Seconds | 'confirmation' | 'stays-down';

/** The impact of a host failure on an application. */
export type ApplicationOutage = {
  /** Time until a single replica is Ready on another host, assuming that its volumes use the plan's storage. */
  singleReplica: { stateless: Seconds; withVolume: Recovery; statefulSet: Recovery };
  /**
   * With two replicas, the gateway's timeout for the failed replica before it retries the other. Null if Slipway
   * doesn't configure the timeout.
   */
  slowestRequestSeconds: number | null;
  /** How long clients without such a retry can reach the failed replica's address. */
  staleEndpointSeconds: number;
};

export function applicationOutage(plan: Plan): ApplicationOutage {
  return {
    singleReplica: singleReplica(plan),
    slowestRequestSeconds: rainbondOf(plan).apisix ? gatewayConnectSeconds : null,
    staleEndpointSeconds: detectionSeconds(plan),
  };
}

function singleReplica(plan: Plan): ApplicationOutage['singleReplica'] {
  const stateless = podReadySeconds(plan, timesOf(plan).evictionSeconds);
  const shared = storageClassOf(plan)?.shared ?? (rainbondOf(plan).volumes === 'nfs' ? true : null);
  if (shared === null) return { stateless, withVolume: 'stays-down', statefulSet: 'stays-down' };
  // Added only to the upper bound, because the lost host may not have served the volume.
  const storageFailover = Math.max(0, ...(storageNeeds(plan)?.io ?? []).map(({ heals }) => heals?.seconds.to ?? 0));
  const after = (wait: number): Seconds => ({ from: stateless.from + wait, to: stateless.to + wait + storageFailover });
  return {
    stateless,
    withVolume: after(shared ? 0 : detachSeconds),
    statefulSet: traitsOf('storage', plan.storage.kind).freesPods
      ? { ...stateless, to: stateless.to + longhornSeconds.reattach }
      : 'confirmation',
  };
}
