import { distributionOf } from '@/lib/modules/of-plan';
import { relaxesSelinux } from '@/lib/runbook/host-security';
import { quoteAll } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import { type CheckValues, finding, passed, unreadable } from '../../check';
import { checkScript } from '../../host-script';
import { runsKubernetes } from '../applies';
import { linesOf } from '../lines';
import { hostCheck } from './host-check';

/** Expected SELinux types (targeted policy) for the program and data directories. */
const types: Record<string, string> = { '/usr/bin': 'bin_t', '/usr/local/bin': 'bin_t', '/var/lib': 'var_lib_t' };

const selinuxScript = () => checkScript('system/selinux.sh', { paths: Object.keys(types).join(' ') });

const modeFunctions = () => scriptFile('lib/runbook/kubernetes/selinux.sh');

const modeOf = (stdout: string): 'enforcing' | 'permissive' | 'disabled' | null => {
  const said = /^enforce (0|1|absent)$/m.exec(stdout)?.[1];
  return said === '1' ? 'enforcing' : said === '0' ? 'permissive' : said === 'absent' ? 'disabled' : null;
};

/**
 * Never a hard block, unlike in Embedded Cluster: Kubernetes works in enforcing mode with the container-selinux policy,
 * which the mode alone doesn't reveal. Only a note if the install switches to permissive mode.
 */
const selinuxMode = hostCheck({
  id: 'selinux.mode',
  source: 'Kubernetes “Installing kubeadm”: SELinux permissive',
  appliesTo: runsKubernetes,
  byHand: () => 'getenforce; grep ^SELINUX= /etc/selinux/config; cat /proc/cmdline',
  script: selinuxScript,
  judge: (reading, context, host) => {
    const mode = modeOf(reading.stdout);
    if (!mode) return unreadable(reading);
    // The kernel parameter overrides the file, so the install's change would last only until the next boot.
    if (/^parameter enforcing=1$/m.test(reading.stdout))
      return finding('risk', { mode, atBoot: 'parameter', by: 'nobody' });
    const atBoot = /^SELINUX=\s*(\w+)/m.exec(reading.stdout)?.[1]?.toLowerCase() ?? 'none';
    const byInstall = relaxesSelinux(context.plan, context.facts[host.name]);
    const values = { mode, atBoot, by: byInstall ? 'install' : 'nobody' };
    if (mode === 'disabled' || (mode === 'permissive' && atBoot !== 'enforcing'))
      return passed({ ...values, by: 'nobody' });
    // Installing in enforcing mode is untested, so keeping it is a risk that the user must accept.
    return finding(byInstall ? 'info' : context.plan.selinux === 'keep' ? 'risk' : 'warn', values);
  },
  fix: {
    files: () => [
      { path: '/etc/selinux/config', filter: `${modeFunctions()}\nreplace_selinux_mode enforcing permissive` },
    ],
    script: (_context, _host, { atBoot }) =>
      atBoot === 'parameter' ? null : '[ ! -w /sys/fs/selinux/enforce ] || setenforce 0',
    verify: () => `${modeFunctions()}\nselinux_permissive`,
  },
});

const wronglyLabelled = ({ paths }: CheckValues): string[] =>
  typeof paths === 'string' ? paths.split(',').filter((path) => path in types) : [];

const selinuxLabels = hostCheck({
  id: 'selinux.labels',
  source: 'Embedded Cluster (bin_t); SELinux targeted policy file_contexts',
  appliesTo: runsKubernetes,
  byHand: () => `ls -dZ ${Object.keys(types).join(' ')}`,
  script: selinuxScript,
  judge: (reading) => {
    const mode = modeOf(reading.stdout);
    if (!mode) return unreadable(reading);
    if (mode === 'disabled') return passed({ mode, count: 0, labels: '', paths: '' });
    const found = linesOf(reading.stdout).flatMap((line) => {
      const [, label = '', path = ''] = /^label (\S+) (\/\S+)$/.exec(line) ?? [];
      return path ? [{ path, type: label.split(':')[2] ?? label }] : [];
    });
    if (found.length !== Object.keys(types).length) return unreadable(reading);
    const wrong = found.filter(({ path, type }) => types[path] !== type);
    const values = {
      mode,
      count: wrong.length,
      labels: wrong.map(({ path, type }) => `${path} ${type}`).join(', '),
      paths: wrong.map(({ path }) => path).join(','),
    };
    if (wrong.length === 0) return passed(values);
    // In permissive mode a wrong label is only written to the audit log.
    return finding(mode === 'enforcing' ? 'warn' : 'info', values);
  },
  fix: {
    script: (_context, _host, values) =>
      wronglyLabelled(values).length === 0
        ? null
        : wronglyLabelled(values)
            // Don't recurse into /var/lib: its contents belong to running programs.
            .map((path) => `restorecon ${path === '/var/lib' ? '' : '-R '}-F ${quoteAll([path])}`)
            .join('\n'),
    verify: () =>
      Object.entries(types)
        .map(([path, type]) => `[[ $(stat -c %C ${path}) == *:${type}:* ]]`)
        .join(' && '),
  },
});

/**
 * Without the parser, containerd 2 runs without AppArmor (pkg/apparmor, HostSupports) and only rejects pods with a
 * profile. RKE2 requires the parser. Rainbond lists it as a requirement too, but runs without it on kubeadm.
 */
const apparmorTools = hostCheck({
  id: 'apparmor.tools',
  source: 'Rainbond “Installation requirements”; containerd pkg/apparmor HostSupports',
  appliesTo: runsKubernetes,
  byHand: () => 'cat /sys/module/apparmor/parameters/enabled; command -v apparmor_parser',
  script: () => `enabled=absent
[ ! -r /sys/module/apparmor/parameters/enabled ] || read -r enabled < /sys/module/apparmor/parameters/enabled
echo "enabled $enabled"
if type -P apparmor_parser >/dev/null; then echo 'parser there'; else echo 'parser missing'; fi`,
  judge: (reading, { plan }) => {
    const enabled = /^enabled (Y|N|absent)$/m.exec(reading.stdout)?.[1];
    const parser = /^parser (there|missing)$/m.exec(reading.stdout)?.[1];
    if (!enabled || !parser) return unreadable(reading);
    const values = { kernel: enabled === 'Y' ? 'on' : 'off', parser };
    if (enabled !== 'Y' || parser === 'there') return passed(values);
    if (!distributionOf(plan).made) return finding('block', values);
    return finding(plan.rainbond.kind === 'none' ? 'warn' : 'risk', values);
  },
  fix: {
    // Offline installs have no repository that provides the package.
    script: ({ plan }) =>
      plan.artifacts.kind === 'online'
        ? `type -P apparmor_parser >/dev/null || DEBIAN_FRONTEND=noninteractive apt-get -q -y --no-remove -o DPkg::Lock::Timeout=300 install --no-install-recommends apparmor </dev/null`
        : null,
    verify: () => 'type -P apparmor_parser >/dev/null',
  },
});

export const securityChecks = [selinuxMode, selinuxLabels, apparmorTools];
