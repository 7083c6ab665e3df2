import { z } from 'zod';
import { isKubeadmCluster } from '@/lib/plan/kubernetes/kubeadm-cluster';
import type { Operation } from '../operation';

/** Upgrades every host of a kubeadm cluster to a newer patch release or the next minor version. */
export const upgradeKubernetes = {
  name: 'upgrade-kubernetes',
  permission: 'run:start',
  form: z.object({
    /** Such as `v1.37.3`; '' selects the default version. */
    version: z.string().max(40).default(''),
    /** Whether the user accepts the listed risks. */
    accept: z.enum(['yes', 'no']).default('no'),
  }),
  typedFields: ['version'],
  danger: 'typed',
  back: 'cluster/maintenance',
  offered: ({ plan }) => isKubeadmCluster(plan),
  leaves: 'newer-versions',
  outcome: ({ planId, steps }) => ({
    values: { version: steps.find(({ action }) => action === 'upgrade-verify')?.title.values.version ?? '' },
    next: `/plans/${planId}/cluster`,
  }),
} satisfies Operation;
