import type { Plan } from '../schema';
import { releaseName, versionsByName } from './rainbond-releases';
import { withVersions } from './with-versions';

/**
 * Sets the plan's chart and images to a Rainbond release. A plan already at that release is unchanged, which preserves custom
 * images.
 */
export const withRelease = (plan: Plan, release: string): Plan =>
  plan.rainbond.kind === 'none' || releaseName(plan.rainbond) === release
    ? plan
    : withVersions(plan, { rainbond: versionsByName(plan.rainbond.kind, release) });
