import { restrictsAdminAccess } from '@/lib/plan/network/admin-networks';
import { needsSigningKey } from '@/lib/plan/rainbond/console-setup';
import type { Document } from '../../overridden-file';
import { consoleTelemetryOptOut } from '../chart/telemetry';
import { signingKeySecret } from '../chart/values-common';
import type { RainbondTarget } from '../target';

/** Environment variables of a Rainbond console, whether installed or migrated. */
export const consoleVariables = (target: Pick<RainbondTarget, 'plan'>): Document[] => [
  ...consoleTelemetryOptOut(target),
  // Regions registered before 6.9.2 use port 6060 of the application endpoint for terminals and logs. The firewall
  // blocks that port for pods.
  ...(restrictsAdminAccess(target.plan)
    ? [{ name: 'REGION_WS_PROXY_TARGET', value: 'ws://rbd-api-websocket:6060' }]
    : []),
  ...(needsSigningKey(target.plan) ? [{ name: 'SECRET_KEY', value: `@{secret:${signingKeySecret}|json}` }] : []),
];
