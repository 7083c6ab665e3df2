import { resolveDataPath } from '@/lib/plan/hosts/data-folder';
import type { Plan, PlanHost } from '@/lib/plan/schema';
import { quote } from '@/lib/text/quote';
import type { CheckContext, HostCheck } from '../../check';
import { checkScript } from '../../host-script';
import { runsKubernetes } from '../applies';
import { hasInstallStarted } from '../ownership';
import { findPathsScript, leftover } from './leftover';

type StorageData = {
  kind: Plan['storage']['kind'];
  source: string;
  folder: string;
  /**
   * Glob patterns, relative to the folder, that indicate old data. They must not match the slipway-leftovers directory.
   */
  entries: string[];
};

/** Defines a check for a storage system's data from another cluster, or from the machine that a host was cloned from. */
export function storageLeftover({ kind, source, folder, entries }: StorageData): HostCheck {
  const folders = ({ plan, facts }: CheckContext, host: PlanHost) =>
    [...new Set([folder, resolveDataPath(plan, host, facts[host.name], folder)])].map(quote);
  const below = (parent: string) => entries.map((entry) => `${parent}/${entry}`);
  return leftover({
    id: `leftover.${kind}`,
    source,
    appliesTo: (context, host) => context.plan.storage.kind === kind && runsKubernetes(context, host),
    byHand: (context, host) => `ls -A ${folders(context, host).join(' ')}`,
    oursToo: true,
    // A clone of a node keeps the plan's markers after kubeadm reset.
    ownerOf: (context, host, printed) =>
      hasInstallStarted(context, host) || /^joined$/m.test(printed) ? null : 'other',
    look: (context, host) => `[ ! -e /etc/kubernetes/kubelet.conf ] || echo joined
${findPathsScript(...folders(context, host).flatMap(below))}`,
    clean: (context, host) => `${checkScript('state/leftover-storage.fix.sh')}
move_storage_data ${folders(context, host).join(' ')}`,
  });
}
