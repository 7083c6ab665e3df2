import { distributionOf } from '@/lib/modules/of-plan';
import { scriptFile } from '@/lib/text/script-file';
import type { Step } from '../runbook';
import { filesInPlace, step } from '../step';
import { trustFiles } from './registry';
import type { RainbondNode, RainbondTarget } from './target';

const configuration = '/etc/containerd/config.toml';
const usual = '/etc/containerd/certs.d';

export const readRegistries = (file: string) => scriptFile('lib/runbook/rainbond/read-registries.sh', { file });

/** The same as `registryTrust` on a node that Slipway didn't make. Null where no step runs, or hosts trust the registry already. */
export function existingRegistryTrust(target: RainbondTarget, { name, images }: RainbondNode): Step | null {
  const { plan } = target;
  const folder = distributionOf(plan).containerd(plan.kubernetes.version).registries;
  const trust = trustFiles(plan, folder);
  if (!trust || !images) return null;
  const { address, files } = trust;
  const read = folder === usual ? readRegistries(configuration) : '';
  return step({
    action: 'registry-trust',
    host: name,
    phase: 'rainbond',
    needs: images.after,
    files,
    observe: `${filesInPlace(files)}${read && `\n${read}\nreads_registries || exit 1`}`,
    act: `${read && `${read}\nread_registries\n`}echo 'containerd knows how to speak to ${address}'`,
    verify: `${filesInPlace(files)}${read && `\n${read}\nreads_registries || exit 1`}`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  });
}
