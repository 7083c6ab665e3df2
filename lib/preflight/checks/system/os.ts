import { parseOsRelease } from '@/lib/hosts/os-release';
import { skipsSystemVerification } from '@/lib/plan/hosts/cgroup-need';
import { evaluateKernelVersion } from '@/lib/plan/hosts/kernel-needs';
import { evaluateOsSupport } from '@/lib/plan/hosts/os-family';
import { finding, outcomeOf, passed, unreadable } from '../../check';
import { checkScript } from '../../host-script';
import { everyHost, runsKubernetes } from '../applies';
import { linesOf } from '../lines';
import { hostCheck } from './host-check';

const supported = hostCheck({
  id: 'os.supported',
  source: 'Slipway lib/plan/hosts/os-family.ts',
  appliesTo: everyHost,
  byHand: () => 'cat /etc/os-release',
  replaces: ['plan.os.supported'],
  script: () => 'print_os',
  judge: (reading) => {
    const os = parseOsRelease(reading.stdout.split('\n'));
    return os.id === '' ? unreadable(reading) : outcomeOf(evaluateOsSupport(os));
  },
});

/** kubelet, containerd and every step run as systemd units. */
const systemd = hostCheck({
  id: 'os.systemd',
  source: 'sd_booted(3): /run/systemd/system',
  appliesTo: everyHost,
  byHand: () => 'ls -d /run/systemd/system && systemctl --version',
  replaces: ['plan.host.systemd'],
  script: () => `if [ -d /run/systemd/system ]; then echo booted; else echo 'not booted'; fi
see_manager
# The version is available even if systemd isn't running.
if [ -n "$manager" ]; then printf '%s\\n' "$manager"; else systemctl --version 2>/dev/null; fi`,
  judge: (reading) => {
    const [booted, ...rest] = linesOf(reading.stdout);
    if (booted !== 'booted' && booted !== 'not booted') return unreadable(reading);
    const version = /^(?:Version=v?|systemd )(\d+)/m.exec(rest.join('\n'))?.[1] ?? '';
    const values = { version, problem: version === '' ? 'missing' : booted === 'booted' ? 'none' : 'notBooted' };
    return values.problem === 'none' ? passed(values) : finding('block', values);
  },
});

const kernel = hostCheck({
  id: 'os.kernel',
  source: 'Kubernetes “Linux kernel version requirements”; Cilium “System Requirements”',
  appliesTo: everyHost,
  byHand: () => 'uname -r',
  replaces: ['plan.host.kernel'],
  script: () => 'see_release; printf "%s\\n" "$release"',
  judge: (reading, { plan }) => {
    const judgement = evaluateKernelVersion(plan, reading.stdout.trim());
    return judgement ? outcomeOf(judgement) : unreadable(reading);
  },
});

const kernelConfig = hostCheck({
  id: 'os.config',
  source: 'kubeadm preflight SystemVerification',
  appliesTo: (context, host) => runsKubernetes(context, host) && !skipsSystemVerification(context.plan),
  byHand: () => 'ls /proc/config.gz "/boot/config-$(uname -r)"',
  script: () => checkScript('system/os.config.sh'),
  judge: (reading) => {
    const [, state, path] = /^(present|missing) (\/\S+)$/m.exec(reading.stdout) ?? [];
    if (!state || !path) return unreadable(reading);
    return state === 'present' ? passed({ state, path }) : finding('block', { state, path });
  },
});

export const osChecks = [supported, systemd, kernel, kernelConfig];
