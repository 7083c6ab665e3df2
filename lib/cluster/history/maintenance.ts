import type { Plan } from '@/lib/plan/schema';
import { isDone, type PastRun, succeededWith } from './past-run';

type Attempt = PastRun['attempts'][number];

function markedHosts(runs: PastRun[], marks: (attempt: Attempt) => boolean, clears: (attempt: Attempt) => boolean) {
  const hosts = new Set<string>();
  for (const run of runs) {
    if (succeededWith(run, 'fewer-hosts')) for (const host of run.runbook.removes ?? []) hosts.delete(host);
    if (!run.kind.endsWith('-maintenance')) continue;
    for (const { host } of run.attempts.filter(marks)) hosts.add(host);
    for (const { host } of run.attempts.filter(clears)) hosts.delete(host);
  }
  return [...hosts].sort();
}

const lowered = (runs: PastRun[], lower: string, restore: string) =>
  markedHosts(
    runs,
    ({ action, acted }) => action === lower && acted,
    ({ action, state }) => action === restore && state === 'succeeded',
  );

/** Reads steps instead of run results, because a host may be cordoned even if its run then failed or was cancelled. */
export function maintenanceOf(runs: PastRun[], install: PastRun, plan: Plan) {
  const later = runs.filter(({ number }) => number > install.number);
  const maintenance = markedHosts(
    later,
    (attempt) => attempt.action === 'enter-maintenance' && (attempt.acted || isDone(attempt)),
    (attempt) => attempt.action === 'end-maintenance' && isDone(attempt),
  );
  // An install rewrites keepalived.conf, but MySQL keeps its weight until the host is removed or reset.
  const vrrp = lowered(later, 'release-vips', 'restore-vip-priority');
  const mysql = lowered(runs, 'demote-mysql', 'restore-mysql-weight');
  const demoted = plan.hosts
    .filter(({ name, roles }) => vrrp.includes(name) || (mysql.includes(name) && roles.includes('mysql')))
    .map(({ name }) => name);
  return { maintenance, demoted: demoted.filter((name) => !maintenance.includes(name)) };
}
