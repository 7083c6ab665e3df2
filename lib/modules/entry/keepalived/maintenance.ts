import type { Layout } from '@/lib/runbook/context';
import { apiReady } from '@/lib/runbook/health';
import type { RollingTarget } from '@/lib/runbook/rolling/in-turn';
import type { Step } from '@/lib/runbook/runbook';
import { recheckWithRetry, step } from '@/lib/runbook/step';
import { scriptFile } from '@/lib/text/script-file';
import { configPath, instancesOf, type VrrpInstance } from './host';

const functionsOf = (instances: VrrpInstance[]) =>
  scriptFile('lib/modules/entry/keepalived/maintenance.sh', {
    addresses: instances.map(({ vip }) => vip.address).join(' '),
    config: configPath,
    takeover_seconds: 60,
  });

/** Moves the host's virtual IPs to other hosts, and makes it the last choice for them. */
export function releaseVipSteps(layout: Layout, { host, phase }: RollingTarget): Step[] {
  const instances = instancesOf(layout, host).filter(({ members }) => members.length > 1);
  if (instances.length === 0) return [];
  const functions = functionsOf(instances);
  const api = instances.find(({ name }) => name === 'kubernetes')?.vip.address;
  const served = api ? `${apiReady}\n${recheckWithRetry(`api_ready ${api}:6443`)}\n` : '';
  return [
    step({
      ...{ action: 'release-vips', host: host.name, phase, needs: [], estimateSeconds: 4 },
      observe: 'exit 1',
      act: `${functions}\nrelease_vips`,
      verify: `${functions}\n${served}vips_released`,
    }),
  ];
}

/** Restores the host's priority. No virtual IP moves back, because that would reset connections again. */
export function restoreVipPrioritySteps(layout: Layout, { host, phase }: RollingTarget): Step[] {
  const instances = instancesOf(layout, host);
  if (instances.length === 0) return [];
  const functions = functionsOf(instances);
  return [
    step({
      ...{ action: 'restore-vip-priority', host: host.name, phase, needs: [], estimateSeconds: 1 },
      // The file doesn't show whether an interrupted attempt reloaded it.
      observe: 'exit 1',
      act: `${functions}\nrestore_priority`,
      verify: `${functions}\npriority_restored`,
    }),
  ];
}
