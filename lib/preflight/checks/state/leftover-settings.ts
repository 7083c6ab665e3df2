import { trustFiles } from '@/lib/runbook/rainbond/images/registry';
import { quote } from '@/lib/text/quote';
import type { CheckContext } from '../../check';
import { checkScript } from '../../host-script';
import { runsKubernetes } from '../applies';
import { leftover } from './leftover';

const putFoundAside = (look: string) => `{
${look}
} | while read -r _ path; do put_aside "$path"; done`;

const findSettings = () => checkScript('state/foreign-settings.sh');

/** Users can accept this finding, because an administrator may have written the settings for this cluster. */
const settings = leftover({
  id: 'leftover.settings',
  source: 'systemd.unit(5) drop-ins; kubeadm reset keeps /etc/default/kubelet',
  appliesTo: runsKubernetes,
  byHand: () => 'systemctl cat kubelet containerd; cat /etc/default/kubelet; ls /etc/containerd/conf.d',
  oursToo: true,
  look: findSettings,
  severity: () => 'risk',
  clean: () => `${putFoundAside(findSettings())}\nsystemctl daemon-reload`,
});

const findRegistries = ({ plan }: CheckContext) => `for path in /etc/containerd/certs.d/*/hosts.toml; do
  [ "$path" != ${quote(trustFiles(plan)?.files[0]?.path ?? '')} ] || continue
  if [ -s "$path" ] && ! grep -q '^# Written by Slipway' "$path"; then echo "found $path"; fi
done`;

const registries = leftover({
  id: 'leftover.registries',
  source: 'containerd “Registry Configuration”: hosts.toml',
  appliesTo: runsKubernetes,
  byHand: () => 'ls /etc/containerd/certs.d/*/hosts.toml',
  oursToo: true,
  look: findRegistries,
  severity: () => 'warn',
  clean: (context) => putFoundAside(findRegistries(context)),
});

export const settingsLeftovers = [settings, registries];
