import { distributionOf } from '@/lib/modules/of-plan';
import { scriptFile } from '@/lib/text/script-file';
import type { Step } from '../../runbook';
import { step, verifyFilesScript } from '../../step';
import type { RainbondNode, RainbondTarget } from '../target';
import { trustFiles } from './registry';

const configuration = '/etc/containerd/config.toml';
const usual = '/etc/containerd/certs.d';

const readRegistries = (file: string) => scriptFile('lib/runbook/rainbond/images/read-registries.sh', { file });

/** A node's registry configuration folder and files. Null if no step runs there or the registry is already trusted. */
function trustOf({ plan }: RainbondTarget, { images }: RainbondNode) {
  const folder = distributionOf(plan).containerd(plan.kubernetes.version).registries;
  const trust = trustFiles(plan, folder);
  return trust && images && { ...trust, folder, after: images.after };
}

/**
 * Adds the registry folder to containerd's configuration. If that needs a manual edit, this passes and `registry-trust`
 * reports it.
 */
export function registryFolderScripts(file: string): Pick<Step, 'observe' | 'act' | 'verify'> {
  const read = readRegistries(file);
  return {
    observe: `${read}
reads_registries || ! with_folder > /dev/null || exit 1`,
    act: `${read}
with_folder > "$file.new"
containerd --config "$file.new" config dump > /dev/null 2>&1 || { rm "$file.new"; left_to_owner; }
cp -p "$file" "$file.before-slipway"
cat "$file.new" > "$file"
rm "$file.new"
echo "Restarting containerd to read the registry configuration in $usual; containers keep running"
systemctl restart containerd`,
    verify: `${read}
reads_registries || left_to_owner`,
  };
}

/** Restarts containerd, which interrupts image imports and starting pods, so all other steps must wait for it. */
export function registryFolder(target: RainbondTarget, node: RainbondNode): Step | null {
  if (trustOf(target, node)?.folder !== usual) return null;
  return step({
    action: 'registry-folder',
    host: node.name,
    phase: 'prepare',
    needs: [],
    ...registryFolderScripts(configuration),
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  });
}

/** `registryTrust` for a node of an existing cluster. */
export function existingRegistryTrust(target: RainbondTarget, node: RainbondNode): Step | null {
  const trust = trustOf(target, node);
  if (!trust) return null;
  const { address, files, folder, after } = trust;
  const read = folder === usual ? readRegistries(configuration) : '';
  return step({
    action: 'registry-trust',
    host: node.name,
    phase: 'rainbond',
    needs: after,
    files,
    observe: `${verifyFilesScript(files)}${read && `\n${read}\nreads_registries || exit 1`}`,
    act: `${read && `${read}\nreads_registries || left_to_owner\n`}echo 'containerd is configured for registry ${address}'`,
    verify: `${verifyFilesScript(files)}${read && `\n${read}\nreads_registries || exit 1`}`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  });
}
