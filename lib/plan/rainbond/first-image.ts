import { quote } from '@/lib/text/quote';
import type { Plan } from '../schema';
import { assumedInternetAccess, internetAccessOf } from './internet-access';

const example = 'nginx:alpine';
const ctr = 'ctr -n k8s.io images';

/**
 * Commands that copy an example image to the application registry. `offline` means that Rainbond can't pull the image.
 */
export function firstImage(plan: Plan) {
  const external = plan.registry.kind === 'external' ? plan.registry : null;
  const name = [external?.address ?? 'goodrain.me', external?.namespace, example].filter(Boolean).join('/');
  const user = external ? external.user : 'admin';
  // ctr prompts for the password.
  const login = user ? ` --user ${quote(user)}` : '';
  const showPassword = `kubectl --kubeconfig /etc/kubernetes/admin.conf -n rbd-system get rainbondcluster rainbondcluster -o jsonpath='{.spec.imageHub.password}{"\\n"}'`;
  return {
    name,
    offline: (internetAccessOf(plan) ?? assumedInternetAccess(plan)).kind === 'none',
    save: [`docker pull ${example}`, `docker save -o image.tar ${example}`],
    push: [
      `${ctr} import --local --compress-blobs image.tar`,
      ...(external ? [] : [showPassword]),
      // Docker may save an index that names absent architectures. `linux` selects the host's.
      `${ctr} push --local --platform linux --hosts-dir /etc/containerd/certs.d${login} ${quote(name)} docker.io/library/${example}`,
    ],
  };
}

export type FirstImage = ReturnType<typeof firstImage>;
