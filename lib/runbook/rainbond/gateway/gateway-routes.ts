import { stringify } from 'yaml';
import { isVirtual } from '@/lib/modules/entry/of-plan';
import { rainbondOf } from '@/lib/modules/of-plan';
import { isRainbondOlderThan } from '@/lib/plan/rainbond/console-setup';
import { checkRoute } from '@/lib/plan/rainbond/gateway';
import { scriptFile } from '@/lib/text/script-file';
import type { Step } from '../../runbook';
import { sha256 } from '../../sha256';
import { file } from '../../step';
import { clusterStep } from '../cluster-step';
import { namespace } from '../names';
import type { RainbondTarget } from '../target';
import { httpRequestScript } from '../verify/entry-proof';
import { drainRoute, gatewayObjects, tcpRoutes } from './gateway-objects';

const action = 'rainbond-gateways';
const label = 'slipway.io/gateway';
/**
 * Keepalived releases the virtual IP after at most three checks, 2 s apart. The remaining time covers route propagation
 * and failover.
 */
const drainSeconds = 12;

/** Adds Slipway's routes, restarts gateways that are outdated, stale or empty, and requests the check route from each. Null without APISIX. */
export function rainbondGateways(target: RainbondTarget, needs: string[]): Step | null {
  const { plan, rainbond, nodes } = target;
  if (!rainbondOf(plan).apisix) return null;
  const gateways = nodes.filter(({ gateway }) => gateway);
  const controllerPort = isRainbondOlderThan(plan, '6.1.2') ? 8080 : 7080;
  const objects = gatewayObjects(
    { console: rainbond.console, registry: plan.registry.kind === 'built-in' },
    controllerPort,
  );
  const text = objects.map((each) => stringify(each, { lineWidth: 0 })).join('---\n');
  const manifest = file(`/run/slipway/${action}/objects.yaml`, '0600', text);
  const applied = `${label}=${sha256(text).slice(0, 16)}`;
  const kinds = [...new Set(objects.map(({ kind }) => kind.toLowerCase()))].join();
  const functions = `${httpRequestScript}
${scriptFile('lib/runbook/rainbond/gateway/gateway-routes.sh', {
  gateways: gateways.map(({ name, internalIP }) => `${name}=${internalIP}`).join(' '),
  check_host: checkRoute.host,
  current: checkRoute.current,
  stale: checkRoute.stale,
  drain_route: JSON.stringify(drainRoute),
  drain_seconds: gateways.length > 1 && isVirtual(plan.entry.application) ? drainSeconds : 0,
})}`;
  return clusterStep(target, {
    action,
    phase: 'proof',
    needs,
    files: [manifest],
    observe: `${functions}
[ "$(kubectl -n ${namespace} get ${kinds} -l ${applied} -o name 2>/dev/null | wc -l)" = ${objects.length} ] || exit 1
gateways_route >/dev/null 2>&1 || exit 1`,
    act: `${functions}
kubectl apply --server-side --force-conflicts -f ${manifest.path}
# The controller applies an ApisixUpstream to a TCP route only when that route is updated.
for route in $(kubectl -n ${namespace} get apisixroute ${tcpRoutes(rainbond.console).join(' ')} --ignore-not-found -o name); do
  kubectl -n ${namespace} annotate --overwrite "$route" ${label}="$(date +%s)" >/dev/null
done
kubectl -n ${namespace} label --overwrite -f ${manifest.path} ${applied} >/dev/null
kubectl -n ${namespace} delete ${kinds} -l '${label},${applied.replace('=', '!=')}' >/dev/null
restart_gateways`,
    verify: `${functions}
wait_for 90 'the gateways' gateways_route
echo 'Every gateway serves current routes'`,
    deadlineSeconds: { act: 240 + 400 * gateways.length, verify: 120 + 10 * gateways.length },
    estimateSeconds: 4,
  });
}
