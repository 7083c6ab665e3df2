import { disablesAllTelemetry } from '@/lib/plan/rainbond/makers-reports';
import type { Document } from '../../overridden-file';
import type { RainbondTarget } from '../target';
import type { ComponentFields } from './component-fields';

const noTelemetry = { name: 'RAINBOND_TELEMETRY_DISABLED', value: 'true' };

/**
 * The Rainbond console's first-deployment report, which includes build and runtime logs, ignores the telemetry switch.
 * It is redirected to a closed local port.
 */
export const consoleTelemetryOptOut = ({ plan }: Pick<RainbondTarget, 'plan'>): Document[] =>
  disablesAllTelemetry(plan)
    ? [
        noTelemetry,
        { name: 'FIRST_DEPLOY_REPORT_URL', value: 'http://127.0.0.1:9/' },
        { name: 'DISABLE_FIRST_DEPLOY_SWEEPER', value: '1' },
        { name: 'DISABLE_RAINSKILLS_DEPLOY_SWEEPER', value: '1' },
      ]
    : [];

/**
 * Disables error reporting in the components that initialize it (`sentryobs.Init` in upstream's `cmd`). Rainbond 5.17
 * components don't report errors.
 */
export const componentTelemetryOptOut = ({ plan }: RainbondTarget): ComponentFields =>
  disablesAllTelemetry(plan) && 'sharedVolumes' in plan.rainbond
    ? Object.fromEntries(['rbd-api', 'rbd-worker', 'rbd-chaos', 'rbd-mq'].map((name) => [name, { env: [noTelemetry] }]))
    : {};
