import { applicationClassOf } from '@/lib/plan/rainbond/application-volumes';
import { certificatesPem } from '@/lib/text/pem';
import { scriptFile } from '@/lib/text/script-file';
import type { StepFile } from '../../runbook';
import { file } from '../../step';
import { administratorName, consoleUrlOf, passwordFile } from '../console/console-setup';
import { builtInRegistry } from '../images/registry';
import { type RainbondTarget, verificationAddressOf } from '../target';
import { architectures } from './elf';
import { pushImage } from './push-image';
import { notEmptyCode, testServer, testServerPort } from './test-server';

/**
 * Defines two Bash functions. `can_deploy` signs in as the administrator, and `deploy_through_console` tests a
 * stateful, non-root application with a volume. `can_deploy` logs the reason and fails if Slipway has no valid login,
 * because the Rainbond console already had accounts or the password was changed.
 */
export function deployApplication(target: RainbondTarget, action: string): { script: string; files: StepFile[] } {
  const { registry } = target.plan;
  const folder = `/run/slipway/${action}`;
  const password = passwordFile(action);
  const external = registry.kind === 'external' ? registry : null;
  const pem = certificatesPem(external?.ca ?? '').trim();
  const ca = pem ? [file(`${folder}/registry-ca.pem`, '0600', `${pem}\n`)] : [];
  // Hosted registries allow no deeper path than namespace/name.
  const repository = external?.namespace ? `${external.namespace}/slipway-proof` : 'slipway-proof/server';
  const parameters = {
    console_url: consoleUrlOf(target),
    entry_url: `http://${verificationAddressOf(target)}`,
    image: `${external?.address ?? builtInRegistry}/${repository}`,
    port: testServerPort,
    not_empty: notEmptyCode,
    storage_class: applicationClassOf(target.plan),
    repository,
    administrator: administratorName,
    password_file: password.path,
  };
  const programs = architectures.map((name) =>
    file(`${folder}/server-${name}.base64`, '0600', `${testServer(name).toString('base64')}\n`),
  );
  return {
    files: [password, ...ca, ...programs],
    script: `${pushImage(target, ca[0]?.path)}
${scriptFile('lib/runbook/rainbond/verify/deploy-application.sh', { ...parameters, folder }, ['lib/runbook/rainbond/http.sh'])}`,
  };
}
