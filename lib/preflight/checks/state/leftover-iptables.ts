import { clusterChains } from '@/lib/modules/of-plan';
import { type HostCheck, notRun, unreadable } from '../../check';
import { checkScript } from '../../host-script';
import { runsKubernetes } from '../applies';
import { hasEnd, saidAfter } from '../lines';
import { leftover } from './leftover';

/** Chains by who makes them. The install makes the first group anew; what the policies of other pod networks drop stays dropped. */
const rewritten = clusterChains();
const policies = ['cali-', 'CILIUM_', 'WEAVE-', 'KUBE-ROUTER-', 'KUBE-NWPLCY-', 'KUBE-POD-FW-'];
const pattern = [...rewritten, ...policies].join('|');

const base = leftover({
  id: 'leftover.iptables',
  source: 'RKE2 rke2-killall.sh; kubeadm reset leaves iptables rules',
  appliesTo: runsKubernetes,
  byHand: () => `iptables-save | grep -E '^:(${pattern})'`,
  oursToo: true,
  look: () => checkScript('state/leftover.iptables.sh', { prefixes: pattern }),
  severity: (found) => (found.some((chain) => policies.some((prefix) => chain.startsWith(prefix))) ? 'risk' : 'warn'),
  clean: () => checkScript('state/leftover.iptables.fix.sh', { prefixes: pattern }),
});

/** Rules are seen by the programs that write them, and a bare host has none: then nothing is known, although the kernel may have some. */
export const iptablesLeftover: HostCheck = {
  ...base,
  judge: (reading, context, host) => {
    if (!hasEnd(reading.stdout)) return unreadable(reading);
    if (saidAfter(reading.stdout, 'looked').length === 0) return notRun('tool-missing', { tool: 'iptables-save' });
    return base.judge(reading, context, host);
  },
};
