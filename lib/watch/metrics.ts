import { Gauge, Registry } from 'prom-client';
import { listChannels } from '@/lib/alerts/channels';
import { mutedUntil, readMutes } from '@/lib/alerts/mutes';
import { healthStates } from '@/lib/cluster/health/health';
import type { ProblemKind } from '@/lib/cluster/health/problem';
import { readSlipwayHealth } from './own-health';
import { type HealthReport, readReports } from './reports';

type Labels = Record<string, string>;

/**
 * Help texts by metric name, without the `slipway_` prefix. Cluster metrics have the labels `cluster` and `plan_id`.
 */
const helps = {
  cluster_state: '1 for the current health state of the cluster, 0 for the others.',
  cluster_checked_timestamp_seconds: 'When the watch last stored a result for the cluster.',
  cluster_problems: 'Open problems by severity.',
  cluster_survives_host_loss: '1 if everything that works now survives the loss of any one more host.',
  cluster_operation_running: '1 while an operation changes the cluster.',
  cluster_muted: '1 while alerts of the cluster are muted.',
  capability_state: '1 for the current state of the capability, 0 for the others.',
  capability_explained: '1 if planned work explains the state of the capability, or a lost host its lost redundancy.',
  host_planned: '1 if the host is in maintenance, or down because of the running operation.',
  host_up: '1 if the host is up, 0 if it is down or NotReady.',
  application_components: 'Application components by state.',
  application_components_by_host_loss: 'Application components by the worst outcome of losing one host.',
  application_component_unavailable: '1 for each component that is down or degraded; at most 50 per cluster.',
  disk_used_bytes: 'Used bytes of a filesystem or volume.',
  disk_size_bytes: 'Size of a filesystem or volume.',
  disk_inodes_used_ratio: 'Share of inodes in use on a filesystem or volume.',
  certificate_expiry_timestamp_seconds: 'When the certificate expires.',
  backup_last_success_timestamp_seconds: 'When the newest complete backup was taken; 0 without one.',
  backup_missing_parts: 'Parts that the newest platform backup lacks; above 0, it is partial.',
  backup_degraded_volumes: 'Volumes whose newest copy used a fallback method, or is a live copy of a database.',
  backup_volume_degraded: '1 for each such volume, with the method used and the reason.',
  backup_volumes_without_target: 'Application volumes of a cluster that has no backup target.',
  claims_terminating: 'Claims that were deleted, but that a pod still uses.',
  alert_channel_failing: '1 if the newest delivery attempt of the channel failed.',
  alert_channel_pending_messages: 'Messages that wait for delivery.',
  data_available_bytes: 'Free space in the data folder of Slipway.',
  data_size_bytes: 'Size of the filesystem that holds the data folder of Slipway.',
  own_backup_last_success_timestamp_seconds: 'When Slipway last backed up its own data; 0 if it never has.',
  own_backup_failed: '1 if the newest backup of the data of Slipway failed.',
};
export const metricNames = Object.keys(helps).map((name) => `slipway_${name}`);

/** Renders stored health reports in the Prometheus text format. A scrape contacts no cluster. */
export async function metricsText(now = Date.now()): Promise<{ text: string; contentType: string }> {
  const [reports, channels, mutes, { disk, backups }] = await Promise.all([
    readReports(undefined, now),
    listChannels(),
    readMutes(now),
    readSlipwayHealth(),
  ]);
  const registry = new Registry();
  const set = (short: keyof typeof helps, labels: Labels, value: number | boolean) => {
    const name = `slipway_${short}`;
    const gauge =
      (registry.getSingleMetric(name) as Gauge | undefined) ??
      new Gauge({ name, help: helps[short], labelNames: Object.keys(labels), registers: [registry] });
    gauge.set(labels, Number(value));
  };

  for (const report of reports) {
    const of: typeof set = (name, labels, value) =>
      set(name, { cluster: report.name, plan_id: report.planId, ...labels }, value);
    for (const state of healthStates) of('cluster_state', { state }, state === report.state);
    of('cluster_checked_timestamp_seconds', {}, report.checkedAt / 1000);
    for (const severity of ['critical', 'warning'])
      of('cluster_problems', { severity }, report.problems.filter((problem) => problem.severity === severity).length);
    if (report.next) of('cluster_survives_host_loss', {}, report.next.length === 0);
    of('cluster_operation_running', {}, report.operation !== null);
    of('cluster_muted', {}, mutedUntil(mutes, report.planId) !== null);
    for (const { id, state: current } of report.capabilities)
      for (const state of ['up', 'degraded', 'down', 'unknown'])
        of('capability_state', { capability: id, state }, state === current);
    for (const each of report.capabilities)
      of('capability_explained', { capability: each.id }, isExplained(report, each));
    const { planned = [], maintenance = [] } = report;
    for (const host of new Set([...report.hosts, ...report.hostsDown])) {
      of('host_up', { host }, !report.hostsDown.includes(host));
      of('host_planned', { host }, planned.includes(`host/${host}`) || maintenance.includes(host));
    }
    if (report.applications) {
      const { states, outcomes, affected } = report.applications;
      for (const [state, count] of Object.entries(states)) of('application_components', { state }, count);
      for (const [outcome, count] of Object.entries(outcomes))
        of('application_components_by_host_loss', { outcome }, count);
      for (const { id, team, application, component, state } of affected)
        of('application_component_unavailable', { workload: id, team, application, component, state }, 1);
    }
    for (const { kind, host, name, used, of: size, inodes } of report.disks) {
      // Omit the host label for volumes, so that the time series continues when the pod moves.
      const labels = { kind, host: kind === 'volume' ? '' : host, name };
      of('disk_used_bytes', labels, used);
      of('disk_size_bytes', labels, size);
      if (inodes !== null) of('disk_inodes_used_ratio', labels, inodes);
    }
    for (const { kind, host, endsAt } of report.certificates)
      of('certificate_expiry_timestamp_seconds', { kind, host }, endsAt / 1000);
    of('backup_last_success_timestamp_seconds', {}, (report.backupAt ?? 0) / 1000);
    of('backup_missing_parts', {}, report.backupMissing ?? 0);
    const valuesOf = (wanted: ProblemKind) =>
      report.problems.flatMap(({ kind, values }) => (kind === wanted ? [values] : []));
    of('backup_degraded_volumes', {}, valuesOf('backup-method').length);
    for (const { volume, method, reason } of valuesOf('backup-method'))
      of('backup_volume_degraded', { volume: `${volume}`, method: `${method}`, reason: `${reason}` }, 1);
    of('backup_volumes_without_target', {}, Number(valuesOf('backup-no-target')[0]?.count ?? 0));
    of('claims_terminating', {}, valuesOf('claim-terminating').length);
  }
  for (const { id, name, failure, pending } of channels) {
    set('alert_channel_failing', { channel: name, channel_id: id }, failure !== null);
    set('alert_channel_pending_messages', { channel: name, channel_id: id }, pending);
  }
  if (disk) {
    set('data_available_bytes', {}, disk.available);
    set('data_size_bytes', {}, disk.size);
  }
  if (backups) {
    set('own_backup_last_success_timestamp_seconds', {}, backups.succeededAt / 1000);
    set('own_backup_failed', {}, backups.problem !== null);
  }
  return { text: await registry.metrics(), contentType: registry.contentType };
}

function isExplained({ problems, planned = [] }: HealthReport, { id, state }: HealthReport['capabilities'][number]) {
  if (state === 'up') return false;
  if (state === 'unknown') return planned.includes('unreachable');
  return problems
    .filter(({ capability }) => capability?.id === id || capability?.dependents.includes(id))
    .every((problem) => planned.includes(problem.id) || problem.explainedBy?.length);
}
