import { z } from 'zod';
import * as alerts from '@/app/settings/alerts/actions';
import { listChannels } from '@/lib/alerts/channels';
import { readHeartbeat } from '@/lib/alerts/heartbeat';
import { mutedUntil, readMutes } from '@/lib/alerts/mutes';
import { ActionFailure } from '@/lib/auth/action-failure';
import { applicationsOf } from '@/lib/cluster/applications/applications-of';
import { applicationsWithBackups } from '@/lib/operations/volumes/application-backups';
import { readReports } from '@/lib/watch/reports';
import { timelineOf } from '@/lib/watch/timeline';
import { nothing } from './answers';
import { describedSchema, type Operation, operation, readOnlyAction } from './operation';

const ofPlan = z.object({ planId: z.string() });
const channelId = z.object({ id: z.string() });
const heartbeat = z.object({
  heartbeat: describedSchema(
    'The URL’s host as `destination`, and `lastAt` and `failure` of the last request',
  ).nullable(),
});

const readHealth = readOnlyAction('run:read', ofPlan, async ({ planId }) => {
  const [[report], mutes] = await Promise.all([readReports(planId), readMutes()]);
  if (!report) throw new ActionFailure('no-cluster');
  return { ...report, mutedUntil: mutedUntil(mutes, planId) };
});

const readApplications = readOnlyAction('run:read', ofPlan, async ({ planId }) => {
  const list = await applicationsWithBackups(planId);
  if (!list) throw new ActionFailure('no-cluster');
  return { ...list, applications: applicationsOf(list.components) };
});

const readTimeline = readOnlyAction(
  'run:read',
  ofPlan.extend({
    before: z.int32().min(0).optional().meta({ description: 'Id of the last entry that you have' }),
    limit: z.int().min(1).max(1000).default(50),
  }),
  ({ planId, ...page }) => timelineOf(planId, page),
);

export const alertOperations: Operation[] = [
  operation(
    'GET /plans/{planId}/health',
    'getClusterHealth',
    'Reads the newest result of the background watch, without contacting the cluster.',
    readHealth,
    describedSchema(
      '`state` is healthy, warning, degraded, down or unknown; `problems` lists what is wrong, and `next` what one more failure would take down',
    ),
  ),
  operation(
    'GET /plans/{planId}/applications',
    'listApplications',
    'Lists applications and their components, worst first, with the effect of each host’s loss and their last backups.',
    readApplications,
    describedSchema(
      '`applications`, each with `id`, `team`, `name`, `state`, `outcome`, `losses` and its components’ IDs. `components`, each with `team`, `application`, `component`, `state`, `hosts`, `urls`, `dependsOn`, `blockedBy`, `warnings`, `losses` and `backups`. If `live` is false, the cluster can’t be read and the list is as of `at`',
    ),
  ),
  operation(
    'GET /plans/{planId}/timeline',
    'getTimeline',
    'Lists when problems began and ended, the newest first.',
    readTimeline,
    z.array(describedSchema('`id`, `at`, `change`, `problem` and `planned`')),
  ),
  operation(
    'GET /alerts/channels',
    'listAlertChannels',
    'Lists alert channels without their secrets.',
    readOnlyAction('run:start', z.object({}), listChannels),
    z.array(describedSchema('A channel, with `pending` messages and its last `failure`')),
  ),
  operation(
    'POST /alerts/channels',
    'createAlertChannel',
    'Adds an alert channel.',
    alerts.createAlertChannel,
    channelId,
  ),
  operation(
    'PUT /alerts/channels/{id}',
    'changeAlertChannel',
    'Changes a channel and retries its undelivered messages.',
    alerts.changeAlertChannel,
    channelId,
  ),
  operation(
    'DELETE /alerts/channels/{id}',
    'deleteAlertChannel',
    'Deletes a channel.',
    alerts.removeAlertChannel,
    nothing,
  ),
  operation(
    'POST /alerts/channels/{id}/test',
    'testAlertChannel',
    'Sends a test message, and fails unless the receiver accepts it.',
    alerts.testAlertChannel,
    nothing,
  ),
  operation(
    'GET /alerts/heartbeat',
    'getHeartbeat',
    'Reads the state of the heartbeat, without its URL.',
    readOnlyAction('run:start', z.object({}), async () => ({ heartbeat: await readHeartbeat() })),
    heartbeat,
  ),
  operation(
    'PUT /alerts/heartbeat',
    'setHeartbeat',
    'Sets the URL that Slipway requests every minute, and makes the first request.',
    alerts.setHeartbeat,
    heartbeat,
  ),
  operation(
    'DELETE /alerts/heartbeat',
    'deleteHeartbeat',
    'Stops the heartbeat and deletes its URL.',
    alerts.removeHeartbeat,
    nothing,
  ),
  operation(
    'PUT /alerts/mute',
    'muteAlerts',
    'Mutes the alerts of one cluster, or of all, for up to a week.',
    alerts.muteAlerts,
    z.object({ until: z.number().nullable() }),
  ),
];
