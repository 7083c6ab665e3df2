import { z } from 'zod';
import { distributionOf } from '@/lib/modules/of-plan';
import type { Operation } from '../operation';

const version = () =>
  z
    .string()
    .regex(/^(v?\d{1,4}\.\d{1,4}\.\d{1,4})?$/)
    .default('')
    .describe('A patch of the running minor version. Empty: the bundle’s, or online the newest known one');

/** Installs newer patches of the container runtime and the pod network, one host at a time. */
export const patchComponents = {
  name: 'patch-components',
  permission: 'run:start',
  form: z.object({ containerd: version(), runc: version(), flannel: version() }),
  danger: 'typed',
  back: 'cluster/maintenance',
  offered: ({ plan }) => distributionOf(plan).made,
  leaves: 'newer-versions',
  outcome: ({ planId }) => ({ next: `/plans/${planId}/cluster/maintenance` }),
} satisfies Operation;
