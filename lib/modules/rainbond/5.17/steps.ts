import { installVersionOf } from '@/lib/plan/images/rainbond-images';
import { storageClassOf } from '@/lib/plan/kubernetes/storage-class';
import { missingForHa } from '@/lib/plan/rainbond/rainbond-ha';
import type { Document } from '@/lib/runbook/overridden-file';
import { databasesOf, imageHubOf, operatorVariables, placesOf } from '@/lib/runbook/rainbond/chart/values-common';
import { etcdEndpoints, etcdSecretName, needsEtcdSecret } from '@/lib/runbook/rainbond/platform/etcd';
import type { RainbondTarget } from '@/lib/runbook/rainbond/target';
import type { RainbondSteps } from '../../module';

/** The containerd socket folder on RKE2 and K3s. The chart mounts it if `useK3sContainerd` is set. */
const k3sFolder = '/run/k3s/containerd';

/**
 * Values for chart `rainbond/rainbond-cluster` 5.17. `enableHA` is explicit because the old installer enabled it only
 * above three nodes. The chart's environment check is disabled: it pings the Internet and duplicates preflight.
 */
function values(target: RainbondTarget): Document {
  const { plan, rainbond } = target;
  const storage = storageClassOf(plan);
  const endpoints = etcdEndpoints(target);
  // Without a Secret, the operator configures the components for plain HTTP.
  const secretName = needsEtcdSecret(target) ? etcdSecretName : '';
  return {
    useK3sContainerd: target.containerdRuntimePath.includes(k3sFolder),
    operator: {
      env: [{ name: 'CONTAINER_RUNTIME', value: 'containerd' }, ...operatorVariables(target)],
      image: { name: `${rainbond.imageRepository}/rainbond-operator`, tag: installVersionOf(rainbond) },
    },
    Cluster: {
      enableHA: rainbond.kind === '5.17' && rainbond.enableHA && missingForHa(plan).length === 0,
      enableEnvCheck: false,
      imageHub: imageHubOf(target),
      etcd: endpoints.length > 0 ? { enable: true, endpoints, secretName } : { enable: false },
      RWX: storage?.shared
        ? { enable: true, type: 'none', config: { storageClassName: storage.name } }
        : { enable: false },
      RWO: storage ? { enable: true, storageClassName: storage.name } : { enable: false },
      ...databasesOf(target),
      ...placesOf(target),
    },
    Component: { rbd_app_ui: { enable: rainbond.console } },
  };
}

const steps: RainbondSteps = { values };
export default steps;
