import { lineOf } from '@/lib/modules/of-plan';
import type { RainbondTarget } from '../target';

/** The etcd client Secret in rbd-system, with the keys `ca-file`, `cert-file` and `key-file`. */
export const etcdSecretName = 'rbd-etcd-secret';

/** Ids of the secrets that hold an external etcd's client certificate. */
export const etcdSecrets = { ca: 'etcd-ca', certificate: 'etcd-certificate', key: 'etcd-key' } as const;

/** `host:port` of each etcd member that Rainbond uses. Empty for the built-in etcd and for releases without etcd. */
export function etcdEndpoints({ plan: { etcd }, rainbond, kubernetesEtcd }: RainbondTarget): string[] {
  if (!lineOf(rainbond.kind).etcd) return [];
  switch (etcd.kind) {
    case 'built-in':
      return [];
    case 'kubernetes':
      return kubernetesEtcd;
    case 'external':
      return etcd.endpoints.map((endpoint) => endpoint.replace(/^https?:\/\//, ''));
  }
}

/** An external etcd may use plain HTTP, in which case the plan has no client certificate. */
export function needsEtcdSecret(target: RainbondTarget): boolean {
  const { etcd } = target.plan;
  return etcdEndpoints(target).length > 0 && (etcd.kind !== 'external' || etcd.credential !== '');
}
