import type { z } from 'zod';
import { onExistingCluster, rainbondOf } from '@/lib/modules/of-plan';
import { helmHostOf } from '@/lib/plan/hosts/helm-host';
import { isRainbondOlderThan } from '@/lib/plan/rainbond/console-setup';
import { internalAddressOf, type Plan } from '@/lib/plan/schema';
import { CompileError, type CompileErrorCode } from '@/lib/runbook/compile-error';
import { compileConsoleMigration, compileConsoleRollback } from '@/lib/runbook/rainbond/console-move/migrate-console';
import { entryAddressOf } from '@/lib/runbook/rainbond/target';
import type { Runbook } from '@/lib/runbook/runbook';
import { clusterRunner } from '../cluster-runner';
import type { migrateConsole } from './operation';

/**
 * Why the migration is refused. Messages: `operations.migrate-console.refused.<code>`, or `runbook.errors.<code>` for
 * compile errors.
 */
type Refusal = {
  code:
    | 'no-cluster' // The cluster is not installed yet.
    | 'no-ssh' // No host has SSH credentials.
    | 'no-such-host' // `host` is not in the plan or has no SSH credentials.
    | 'runner-no-ssh' // Values: `host`
    | 'no-kubeconfig'
    | 'no-password'
    | 'not-for-6' // Values: `version`
    | 'console-there' // The install already deployed the Rainbond console.
    | CompileErrorCode;
  values: Record<string, string>;
};

type CompiledMove = { runbook: Runbook; refused: null } | { runbook: null; refused: Refusal };

/** Hosts that the old Rainbond console can be migrated from: those with an SSH login. */
export function consoleHosts(plan: Plan): { name: string; address: string }[] {
  return plan.hosts.filter(({ ssh }) => ssh.credential !== '').map(({ name, address }) => ({ name, address }));
}

/** The 6.x gateway routes only port 7070 to the Rainbond console. */
export const consolePort = (plan: Plan, asked: string): string =>
  plan.rainbond.kind === 'none' || rainbondOf(plan).docker ? asked : '7070';

/**
 * Hosts that were added to the plan after the install, because a Docker host needn't be a node. The run then connects
 * with the latest revision, so that must still contain the host that runs kubectl.
 */
export function hostsOutsideCluster(installed: Plan, latest: Plan): Plan['hosts'] {
  const runner = helmHostOf(installed);
  if (!latest.hosts.some(({ name, address }) => name === runner?.name && address === runner.address)) return [];
  return latest.hosts
    .filter(({ name }) => !installed.hosts.some((host) => host.name === name))
    .map((host) => ({ ...host, roles: [] }));
}

/**
 * Compiles the Rainbond console migration, or returns a refusal.
 * @param plan the installed plan; for an existing cluster, the latest revision.
 * @param installed whether this plan has installed Rainbond.
 */
export function compileConsoleMigrationRequest(
  plan: Plan,
  form: z.output<typeof migrateConsole.form>,
  installed: boolean,
): CompiledMove {
  const refuse = (code: Refusal['code'], values: Record<string, string> = {}): CompiledMove => ({
    runbook: null,
    refused: { code, values },
  });
  const { rainbond, database, kubernetes } = plan;
  const existing = onExistingCluster(plan);
  const move = form.to === 'move';
  if (rainbond.kind === 'none') return refuse('no-rainbond');
  // Earlier 6.x operators give the console a guessable signing key, which only an install replaces.
  if (move && !rainbondOf(plan).docker && isRainbondOlderThan(plan, '6.9.0'))
    return refuse('not-for-6', { version: rainbond.version });
  if (move && database.kind !== 'external') return refuse('console-needs-database');
  if (installed && rainbond.console) return refuse('console-there');
  if (!existing && !installed) return refuse('no-cluster');
  const hosts = consoleHosts(plan);
  if (hosts.length === 0) return refuse('no-ssh');
  const runner = helmHostOf(plan);
  if (!runner) return refuse(existing ? 'no-runner' : 'no-control-plane');
  if (runner.ssh.credential === '') return refuse('runner-no-ssh', { host: runner.name });
  if (existing && kubernetes.kubeconfig === '') return refuse('no-kubeconfig');
  if (move && database.kind === 'external' && database.credential === '') return refuse('no-password');
  if (!hosts.some(({ name }) => name === form.host)) return refuse('no-such-host', { host: form.host });
  try {
    const nodes = plan.hosts.map((host) => ({
      gateway: host.roles.includes('gateway'),
      internalIP: internalAddressOf(host),
    }));
    const target = { plan, rainbond, entryAddress: entryAddressOf(plan, nodes), runner: clusterRunner(plan, runner) };
    const old = {
      host: form.host,
      container: form.container,
      dataFolder: form.data,
      port: Number(consolePort(plan, form.port)),
    };
    return { runbook: (move ? compileConsoleMigration : compileConsoleRollback)(target, old), refused: null };
  } catch (error) {
    if (error instanceof CompileError) return refuse(error.code, error.values);
    throw error;
  }
}
