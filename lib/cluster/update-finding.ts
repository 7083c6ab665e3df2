import type { Finding } from '@/lib/plan/finding';
import { planUpdate } from '@/lib/plan/rules/update';
import type { Plan } from '@/lib/plan/schema';
import type { Installed } from './installed';

/** The review's finding about fixes that the cluster lacks, without the cost of a whole review. */
export const updateFinding = (installed: Installed, plan: Plan): Finding | undefined =>
  planUpdate.check({ plan, facts: {}, bundle: null, installed: installed.plan, installedFixes: installed.fixes })[0];
