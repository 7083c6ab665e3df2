import { z } from 'zod';
import { isKubeadmCluster } from '@/lib/plan/kubernetes/kubeadm-cluster';
import type { Operation } from '../operation';

/** Marks a powered-off node as out of service until it returns, so that its StatefulSet pods and volumes can move. */
export const confirmHostOff = {
  name: 'confirm-host-off',
  permission: 'run:start',
  form: z.object({
    /** Name of the host; '' while none is chosen. */
    host: z.string().max(253).default(''),
  }),
  danger: 'typed',
  back: 'cluster/hosts',
  offered: ({ plan }) => isKubeadmCluster(plan) && plan.hosts.length > 1,
  outcome: ({ planId }) => ({ next: `/plans/${planId}/cluster` }),
} satisfies Operation;
