import { z } from 'zod';
import type { Operation } from '../operation';

/** Deletes Longhorn replica data that no volume uses. */
export const removeLeftoverReplicas = {
  name: 'remove-leftover-replicas',
  permission: 'run:start',
  form: z.object({
    /** Also deletes replicas that may hold the only or the newest copy of their data. */
    unverified: z.enum(['yes', 'no']).default('no'),
  }),
  danger: 'destroys',
  back: 'cluster/hosts',
  offered: ({ plan }) => plan.storage.kind === 'longhorn',
  outcome: ({ planId }) => ({ next: `/plans/${planId}/cluster/hosts` }),
} satisfies Operation;
