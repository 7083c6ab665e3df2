import { encryptsSecrets } from '@/lib/plan/kubernetes/control-plane-settings';
import { hasUnmanagedEtcd } from '@/lib/plan/kubernetes/etcd-layout';
import type { Context, Target } from '@/lib/runbook/context';
import { containerRuntime } from '@/lib/runbook/kubernetes/container-runtime';
import { importImages } from '@/lib/runbook/kubernetes/images';
import { registryMirrors } from '@/lib/runbook/kubernetes/registry-mirrors';
import { registryTrust } from '@/lib/runbook/rainbond/images/registry';
import type { Step } from '@/lib/runbook/runbook';
import { stepId } from '@/lib/runbook/step';
import { withPrivateImages } from '../../database/private-images';
import type { DistributionSteps } from '../../module';
import { apiServerFiles, encryptionKey } from './api-server-files';
import { applySettings } from './apply-settings';
import { etcdClient, etcdKey, etcdMember, updateEtcdEndpointSteps } from './etcd-hosts';
import { init } from './init';
import { joinEtcd, joinFinish, joinPrepare } from './join';
import { joinControlPlane } from './join-control-plane';
import { joinCredentials } from './join-credentials';
import { joinWorker } from './join-worker';
import { kubelet } from './kubelet';
import { reinstall } from './reinstall';

/** Configures containerd's registries. A mirror and the application registry may use the same file. */
function registriesOf(context: Context, host: Target): Step[] {
  const mirrors = registryMirrors(context, host);
  const needs = [mirrors?.id ?? stepId('container-runtime', host)];
  const trust = context.etcdHosts.includes(host) ? null : registryTrust(context.plan, host.name, needs);
  return [mirrors, trust].flatMap((each) => each ?? []);
}

function imagesOf(context: Context, host: Target): Step[] {
  const imports = importImages(context, host);
  if (context.etcdHosts.includes(host)) return imports;
  return withPrivateImages(context.plan, imports, registryMirrors(context, host));
}

const steps: DistributionSteps = {
  onHost: (context, host) => [
    containerRuntime(context, host),
    ...registriesOf(context, host),
    kubelet(context, host),
    ...imagesOf(context, host),
    ...apiServerFiles(context, host),
  ],
  begin: (context) => [
    ...context.etcdHosts.map((host) => etcdMember(context, host)),
    ...(context.etcdHosts.length > 0 ? [etcdClient(context)] : []),
    init(context),
    ...updateEtcdEndpointSteps(context),
    ...(context.hosts.length > 1 ? [joinCredentials(context)] : []),
  ],
  join: (context) => [
    ...context.controlPlanes
      .slice(1)
      .flatMap((host, index) =>
        context.etcdHosts.length > 0 || hasUnmanagedEtcd(context.plan)
          ? [joinControlPlane(context, host)]
          : [
              joinPrepare(context, host),
              joinEtcd(context, host, context.controlPlanes[index] ?? context.first),
              joinFinish(context, host),
            ],
      ),
    ...context.workers.map((host) => joinWorker(context, host)),
    ...applySettings(context),
  ],
  reinstall,
  secrets: ({ plan, etcdHosts }) => [
    { id: 'bootstrap-token', scope: 'run', kind: 'bootstrap-token' },
    { id: 'certificate-key', scope: 'run', kind: 'hex-32' },
    ...(etcdHosts.length > 0 ? [etcdKey] : []),
    ...(encryptsSecrets(plan) ? [encryptionKey] : []),
  ],
};
export default steps;
