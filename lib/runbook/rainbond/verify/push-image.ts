import { scriptFile } from '@/lib/text/script-file';
import { builtInRegistry } from '../images/registry';
import { type RainbondTarget, verificationAddressOf } from '../target';

/**
 * Defines the Bash functions from push-image.sh for the plan's registry. The built-in registry is reached through the
 * application endpoint and has a self-signed certificate.
 *
 * @param caFile path of the external registry's CA file, if the plan has one
 */
export function pushImage(target: RainbondTarget, caFile = ''): string {
  const { registry } = target.plan;
  return scriptFile(
    'lib/runbook/rainbond/verify/push-image.sh',
    registry.kind === 'external'
      ? { registry_url: `${registry.scheme}://${registry.address}`, registry_at: '', registry_ca: caFile }
      : {
          registry_url: `https://${builtInRegistry}`,
          registry_at: `${verificationAddressOf(target)}:443`,
          registry_ca: 'none',
        },
  );
}
