/**
 * All audit actions, grouped for the filter. Each has a label in `audit-log.actions`. Retired actions remain listed
 * because older events still use them.
 */
export const recordedActions = {
  plans: [
    'plan.create',
    'plan.import',
    'plan.duplicate',
    'plan.recover',
    'plan.save',
    'plan.delete',
    'finding.accept',
    'finding.withdraw',
  ],
  preflight: ['preflight.start', 'preflight.stop', 'preflight.accept', 'preflight.withdraw'],
  runs: ['run.start', 'run.retry', 'run.skip', 'run.cancel', 'operation.schedule'],
  hosts: [
    'host.scan',
    'host-key.learn',
    'host-key.accept',
    'host-key.import',
    'host-key.forget',
    'support-bundle.read',
  ],
  secrets: [
    'credential.create',
    'credential.replace',
    'credential.use',
    'credential.delete',
    'kubeconfig.read',
    'kubeconfig.create',
    'kubeconfig.revoke',
    'kubeconfig.restrict',
    'kubeconfig.allow',
    'rainbond-login.record',
    'rainbond-login.read',
    'region-config.read',
    'recovery-key.read',
  ],
  console: [
    'owner.create',
    'person.invite',
    'person.join',
    'person.role',
    'person.remove',
    'password.link',
    'password.change',
    'password.fail',
    'link.withdraw',
    'token.create',
    'token.revoke',
    'session.start',
    'session.fail',
    'session.end',
    'artifacts.empty',
    'alert.create',
    'alert.change',
    'alert.delete',
    'alert.mute',
    'alert.unmute',
    'alert.set-heartbeat',
    'alert.delete-heartbeat',
    'backup.create',
    'backup.schedule',
    'backup.download',
    'backup.delete',
    'backup.upload',
    'backup.restore',
    'backup.resume',
    'platform-backup.target',
    'platform-backup.volume',
    'platform-backup.schedule',
    'platform-backup.checks',
    'platform-backup.retrieve',
    'platform-backup.delete',
    'schedule.resume',
    'snapshot.schedule',
    'snapshot.download',
    'snapshot.delete',
    'snapshot.copies',
    'snapshot.fetch',
    'snapshot.upload',
  ],
} as const;

export type ActionGroup = keyof typeof recordedActions;

export const actionGroups = Object.keys(recordedActions) as ActionGroup[];

/** Resolves a group or action name to a list of actions. Returns null for an unknown name. */
export function resolveAuditActions(name: string): readonly string[] | null {
  const group = actionGroups.find((each) => each === name);
  if (group) return recordedActions[group];
  return actionGroups.some((each) => (recordedActions[each] as readonly string[]).includes(name)) ? [name] : null;
}
