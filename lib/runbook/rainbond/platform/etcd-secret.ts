import { distributions } from '@/lib/modules/of-plan';
import { scriptFile } from '@/lib/text/script-file';
import type { Step } from '../../runbook';
import { file, stepId } from '../../step';
import { clusterStep } from '../cluster-step';
import type { RainbondTarget } from '../target';
import { etcdEndpoints, etcdSecretName, etcdSecrets, needsEtcdSecret } from './etcd';

const folder = '/run/slipway/rainbond-etcd-secret';

/** Bash that checks etcd's health over TLS with the client certificate. */
const proveFunctions = (endpoints: string[]) =>
  scriptFile('lib/runbook/rainbond/platform/etcd-secret.sh', { etcd_endpoints: endpoints.join(' ') });

/**
 * Creates `rbd-etcd-secret` for Rainbond 5.17, from host files for the Kubernetes etcd or from the credential for an
 * external etcd. Documented paths are unreliable, so files are used only if every member accepts them.
 */
export function rainbondEtcdSecret(target: RainbondTarget): Step | null {
  if (!needsEtcdSecret(target)) return null;
  const external = target.plan.etcd.kind === 'external';
  const own = [`${folder}/ca.pem`, `${folder}/certificate.pem`, `${folder}/key.pem`] as const;
  const prove = proveFunctions(etcdEndpoints(target));
  return clusterStep(target, {
    action: 'rainbond-etcd-secret',
    phase: 'rainbond',
    needs: [stepId('rainbond-namespace', { name: target.runner.host })],
    files: external
      ? [
          file(own[0], '0600', `@{secret:${etcdSecrets.ca}}\n`),
          file(own[1], '0600', `@{secret:${etcdSecrets.certificate}}\n`),
          file(own[2], '0600', `@{secret:${etcdSecrets.key}}\n`),
        ]
      : [],
    observe: `${prove}
command -v openssl >/dev/null || exit 1
stored_takes >/dev/null 2>&1 || exit 1`,
    act: `${prove}
${scriptFile('lib/runbook/rainbond/platform/etcd-secret.act.sh', { candidates: (external ? [own.join(' ')] : distributions().flatMap(({ etcdClients }) => etcdClients)).join('\n'), refusal: external ? 'etcd does not accept the client certificate in the credential' : 'No etcd client certificate on this host is accepted by all members' })}`,
    verify: `${prove}
stored_takes || exit 1
echo 'etcd accepts the certificate in Secret ${etcdSecretName}'`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 2,
  });
}
