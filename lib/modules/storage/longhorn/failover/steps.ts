import { hasMutatingPolicies } from '@/lib/plan/kubernetes/failover';
import { appliedManifest } from '@/lib/runbook/applied';
import { hostService } from '@/lib/runbook/host-service';
import { podPolicy } from '@/lib/runbook/kubernetes/pod-policy';
import { after } from '@/lib/runbook/milestones';
import { clusterStep } from '@/lib/runbook/rainbond/cluster-step';
import type { Step } from '@/lib/runbook/runbook';
import type { ServiceTarget } from '@/lib/runbook/service-target';
import { step } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import { longhornNamespace } from '../manifests';

/** The pods that must see a host failure before a volume can move. */
const apps = ['longhorn-manager', 'csi-attacher'];

/**
 * client-go needs 45 s to notice that its API server has failed. A much shorter time wouldn't help, because the failed
 * server stays in the Kubernetes Service for 15 to 25 s.
 */
const timeouts = { HTTP2_READ_IDLE_TIMEOUT_SECONDS: 12, HTTP2_PING_TIMEOUT_SECONDS: 12 };

/** A policy is needed because Longhorn creates the attacher's Deployment itself. */
function apiTimeouts(target: ServiceTarget): Step[] {
  if (!hasMutatingPolicies(target.plan)) return [];
  const variable: keyof typeof timeouts = 'HTTP2_PING_TIMEOUT_SECONDS';
  const additions = Object.entries(timeouts).map(
    ([name, seconds]) =>
      `JSONPatch{op: 'add', path: '/spec/containers/0/env/-', value: {'name': '${name}', 'value': '${seconds}'}}`,
  );
  const { files, check, apply } = appliedManifest('longhorn-api-timeouts', [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: longhornNamespace } },
    ...podPolicy(target.plan, {
      name: 'slipway-longhorn-api-timeouts',
      namespaces: { operator: 'In', values: [longhornNamespace] },
      conditions: {
        'moves-volumes': `object.metadata.?labels.app.orValue('') in [${apps.map((app) => `'${app}'`).join(', ')}]`,
        unset: `!object.spec.containers[0].env.exists(each, each.name == '${variable}')`,
      },
      patch: `[${additions.join(', ')}]`,
    }),
  ]);
  const functions = scriptFile('lib/modules/storage/longhorn/failover/api-timeouts.sh', {
    apps: apps.join(),
    variable,
  });
  return [
    clusterStep(target, {
      action: 'longhorn-api-timeouts',
      phase: 'storage',
      needs: after('cluster-ready'),
      files,
      observe: `${check}\n${functions}\nnone_outdated || exit 1`,
      act: `${functions}\n${apply}\nwait_for 90 'the admission policy' policy_works\nrestart_outdated`,
      verify: `${functions}\nnone_outdated >&2`,
      deadlineSeconds: { act: 600 + 120 * target.nodes.length },
      estimateSeconds: 3,
    }),
  ];
}

/** Runs on the control planes, so that volumes move while Slipway is down. */
function failoverServices({ plan }: ServiceTarget): Step[] {
  const script = `${scriptFile('lib/modules/storage/longhorn/failover/release-volumes.sh')}\nwatch_nodes`;
  return plan.hosts
    .filter(({ roles }) => roles.includes('control-plane'))
    .map(({ name }) =>
      step({
        action: 'volume-failover',
        host: name,
        phase: 'storage',
        needs: after('cluster-ready'),
        reloads: true,
        ...hostService('volume-failover', 'Release Longhorn volumes of pods on unreachable nodes', script),
      }),
    );
}

/** Steps that shorten a volume's move after a host failure. See docs/develop/decisions/011-longhorn.md. */
export const failoverSteps = (target: ServiceTarget): Step[] => [...apiTimeouts(target), ...failoverServices(target)];
