import { tunesControlPlane } from '@/lib/plan/kubernetes/failover';
import { scriptFile } from '@/lib/text/script-file';
import { appliedManifest } from '../applied';
import type { Context } from '../context';
import { after } from '../milestones';
import { disruptionBudget } from '../replicas';
import type { Step } from '../runbook';
import { step, stepId } from '../step';

/**
 * Spreads CoreDNS across two hosts and adds a PodDisruptionBudget.
 * @param newCluster moves the pod while further hosts join, so that DNS is stable before the network tests
 */
export function spreadDns({ plan, first, hosts, controlPlanes }: Context, newCluster = false): Step[] {
  if (!tunesControlPlane(plan) || hosts.length < 2) return [];
  const second = controlPlanes[1];
  const ready =
    newCluster && second
      ? [...after('network-installed', `joined/${second.name}`), ...hosts.map((host) => stepId('images-node', host))]
      : [stepId('verify-nodes', first)];
  const budget = disruptionBudget({ namespace: 'kube-system', name: 'coredns', label: 'k8s-app', value: 'kube-dns' });
  const { files, check, apply } = appliedManifest('dns-budget', [budget]);
  const functions = scriptFile('lib/runbook/kubernetes/spread-dns.sh');
  return [
    step({
      action: 'spread-dns',
      host: first.name,
      phase: 'verify',
      needs: [...ready, ...after('dns-configured')],
      files,
      observe: `${check}\n${functions}\ndns_spread || exit 1`,
      act: `${functions}\nwait_for 60 'the PodDisruptionBudget' ${apply}\nspread_dns`,
      verify: `${functions}
wait_for 90 'CoreDNS on two nodes' dns_spread
echo 'Cluster DNS can tolerate a host failure'`,
      deadlineSeconds: { act: 1000 },
      estimateSeconds: 4,
    }),
  ];
}
