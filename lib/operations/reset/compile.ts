import { isVirtual } from '@/lib/modules/entry/of-plan';
import { clusterChains } from '@/lib/modules/of-plan';
import { internalAddressOf, type Plan, type PlanHost } from '@/lib/plan/schema';
import { removeFirewall } from '@/lib/runbook/firewall/firewall';
import { ownerParameters } from '@/lib/runbook/owner';
import { registryHostsEntryFilter } from '@/lib/runbook/rainbond/uninstall/uninstall-hosts';
import { type Runbook, runbookSchema, type Step } from '@/lib/runbook/runbook';
import { type StepDraft, step, waitFor } from '@/lib/runbook/step';
import { type ScriptParameters, scriptFile } from '@/lib/text/script-file';
import { dataDeletedByReset } from './host-data';

const phase = 'reset';
type Stage = (host: PlanHost, needs: string[]) => Step;
type Scripts = Pick<StepDraft, 'act' | 'verify'> & { observe?: string };

const absent = (paths: string) =>
  `for path in ${paths}; do [ ! -e "$path" ] || { echo "$path still exists" >&2; exit 1; }; done`;

/**
 * Each stage ends on all hosts before the next begins. So nothing changes unless every host may be reset, no pod writes while data is deleted, and the
 * hosts belong to the plan until all of them are clean.
 *
 * @param installedAt when an install last succeeded on all these hosts, in epoch milliseconds
 */
export function compileReset(plan: Plan, planId: string, hosts: PlanHost[], installedAt = 0): Runbook {
  const owner = ownerParameters({ name: plan.name, id: planId });
  const script = (name: string, parameters: ScriptParameters = {}) =>
    scriptFile(`lib/operations/reset/${name}.sh`, {
      ...owner,
      installed_at: Math.floor(installedAt / 1000),
      ...parameters,
    });
  const functions = script('host');
  const stage =
    (action: string, scriptsOf: (host: PlanHost) => Scripts): Stage =>
    (host, needs) => {
      const { act, verify, observe = '! touched || exit 1' } = scriptsOf(host);
      return step({
        ...{ action, host: host.name, phase, needs, act },
        ...{ observe: `${functions}\n${observe}`, verify: `${functions}\n${verify}` },
        deadlineSeconds: { act: 3600 },
        estimateSeconds: 5,
      });
    };
  const addresses = [plan.entry.api, plan.entry.application].flatMap((each) => (isVirtual(each) ? [each.address] : []));
  const stages: Stage[] = [
    stage('reset-check', () => ({
      observe: 'may_reset 2> /dev/null || exit 1',
      act: `${functions}\nmay_reset`,
      verify: 'may_reset',
    })),
    stage('reset-stop', () => ({
      act: script('stop', { addresses: addresses.join(' ') }),
      verify: `${waitFor}
stopped() { ! systemctl is-active --quiet kubelet kubepods.slice || { echo 'the kubelet or a pod is still running: reboot the host, then retry'; return 1; }; }
! joined || wait_for 90 'pods to stop' stopped`,
    })),
    stage('reset-data', (host) => {
      const data = dataDeletedByReset(plan, host);
      return {
        act: script('data', {
          data_paths: data.flatMap(({ paths }) => paths).join('\n'),
          disks: data.flatMap(({ cephDisks = [] }) => cephDisks).join(' '),
          targets: data.find(({ iscsiTargets }) => iscsiTargets)?.iscsiTargets ?? '',
        }),
        verify: `joined || exit 0\n${absent('/etc/kubernetes/pki/ca.crt /var/lib/kubelet/pods')}`,
      };
    }),
    (host, needs) => removeFirewall(host, { phase, needs }),
    stage('reset-system', () => ({
      act: script('system', { without_names: registryHostsEntryFilter, prefixes: clusterChains().join('|') }),
      verify: absent('/etc/sysctl.d/90-slipway.conf /etc/kubernetes/slipway'),
    })),
    stage('reset-release', () => ({
      act: `${functions}\nmay_reset\nrm -rf $stamps $state/{original,hosts,owner}`,
      verify: `${absent('$stamps $state/owner')}\necho 'This host no longer belongs to a plan'`,
    })),
  ];
  let needs: string[] = [];
  const steps = stages.flatMap((stepOn) => {
    const made = hosts.map((host) => stepOn(host, needs));
    needs = made.map(({ id }) => id);
    return made;
  });
  return runbookSchema.parse({
    ...{ formatVersion: 1, kind: 'reset', plan: plan.name, phases: [{ id: phase }], secrets: [], steps, watch: null },
    hosts: hosts.map((host) => ({ name: host.name, address: internalAddressOf(host), roles: host.roles })),
  });
}
