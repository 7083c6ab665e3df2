import { awkRemoveHostNames } from '@/lib/text/hosts-file';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import type { Step } from '../../runbook';
import { step } from '../../step';

/** The host folder for Rainbond's builds, logs and any host-local registry data. */
const hostFolder = '/opt/rainbond';

/**
 * Bash that lists containerd's folders that skip TLS verification for the built-in registry, including on RKE2 and K3s.
 */
const trust = `trust() {
  local folder
  for folder in /etc /var/lib/rancher/{rke2,k3s}/agent/etc; do
    [ ! -e "$folder/containerd/certs.d/goodrain.me" ] || echo "$folder/containerd/certs.d/goodrain.me"
  done
}`;

/** An awk program that removes the Rainbond operator's entries and comments from /etc/hosts. */
export const registryHostsEntryFilter = `/^# Mirror repository and IP mapping$/ { section = 1; next }
section && /^# End of Section$/ { section = 0; next }
/^[[:space:]]*(#|$)/ { print; next }
${awkRemoveHostNames(['goodrain.me', 'region.goodrain.me'])}`;

/**
 * Removes the built-in registry's hosts entry and trust settings. A later install only appends an entry, so a stale one
 * would take precedence and point to a host without a registry.
 */
export function removeRegistryHostsEntries(host: string, need: string): Step {
  const wanted = `wanted() { awk '${registryHostsEntryFilter}' /etc/hosts; }
${trust}`;
  return step({
    action: 'uninstall-host-names',
    host,
    phase: 'uninstall',
    needs: [need],
    observe: `${wanted}
cmp -s /etc/hosts <(wanted) || exit 1
[ -z "$(trust)" ] || exit 1`,
    act: `${wanted}
mkdir -p /var/lib/slipway
wanted > /var/lib/slipway/hosts.new
diff /etc/hosts /var/lib/slipway/hosts.new || true
# Write in place, because /etc/hosts may be a bind mount.
cat /var/lib/slipway/hosts.new > /etc/hosts
rm -f /var/lib/slipway/hosts.new
trust | xargs -r rm -rf`,
    verify: `${wanted}
cmp -s /etc/hosts <(wanted) || { echo '/etc/hosts still has goodrain.me' >&2; exit 1; }
left=$(trust)
[ -z "$left" ] || { echo "not removed: $left" >&2; exit 1; }
echo 'goodrain.me is removed from /etc/hosts and the containerd configuration'`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  });
}

/** Removes Rainbond's host folder, except for file systems mounted below it. */
export function removeHostFiles(host: string, need: string): Step {
  const left = `left() { [ ! -d ${hostFolder} ] || find ${hostFolder} -xdev -mindepth 1 ! -type d -print -quit; }`;
  return step({
    action: 'uninstall-host-files',
    host,
    phase: 'uninstall',
    needs: [need],
    observe: `${left}
[ -z "$(left)" ] && [ ! -e /etc/slipway/build-cache.sh ] || exit 1`,
    act: `${scriptFile('lib/runbook/rainbond/builds/remove-build-cache-timer.sh')}
if [ -d ${hostFolder} ]; then
  du -sxh ${hostFolder} || true
  find ${hostFolder} -xdev -mindepth 1 -delete || true
  rmdir ${hostFolder} 2>/dev/null || echo '${hostFolder} was kept because it is or contains a mount point'
fi`,
    verify: `${left}
rest=$(left)
[ -z "$rest" ] || { echo "not removed: $rest" >&2; exit 1; }
echo ${quote(`${hostFolder} has no files left, except on mounted file systems`)}`,
    deadlineSeconds: { act: 600 },
    estimateSeconds: 5,
  });
}
