import { z } from 'zod';
import type { Operation } from '../operation';

/** Upgrades Longhorn's managers, then the engine of every volume. */
export const upgradeLonghorn = {
  name: 'upgrade-longhorn',
  permission: 'run:start',
  form: z.object({
    version: z.string().max(40).default('').describe('A Longhorn release. Empty: the next one that is available'),
    /** Whether the user accepts the listed risks. */
    accept: z.enum(['yes', 'no']).default('no'),
  }),
  danger: 'typed',
  back: 'cluster/maintenance',
  offered: ({ plan }) => plan.storage.kind === 'longhorn',
  leaves: 'newer-versions',
  outcome: ({ planId, steps }) => ({
    values: { version: steps.find(({ action }) => action === 'longhorn-engines')?.title.values.version ?? '' },
    next: `/plans/${planId}/cluster`,
  }),
} satisfies Operation;
