import type { z } from 'zod';
import { loadInstalledState } from '@/lib/cluster/installed';
import { onExistingCluster } from '@/lib/modules/of-plan';
import type { Plan } from '@/lib/plan/schema';
import { getPlan } from '@/lib/store/plans';
import type { PreparedOperation, ReviewMessage, Section } from '../prepared';
import { compileConsoleMigrationRequest, consoleHosts, consolePort, hostsOutsideCluster } from './compile-move';
import type { migrateConsole } from './operation';

type Form = z.output<typeof migrateConsole.form>;

/** Uses the installed plan, or the latest revision for an existing cluster. */
export async function prepareConsoleMigration(planId: string, asked: Form): Promise<PreparedOperation> {
  const [stored, installed] = await Promise.all([getPlan(planId), loadInstalledState(planId)]);
  const existing = onExistingCluster(stored.document);
  const made = existing ? null : installed;
  // The record of what Slipway installed or uninstalled is more reliable than the latest revision.
  const rainbond = installed?.plan.rainbond ?? stored.document.rainbond;
  const cluster = made?.plan ?? stored.document;
  const outside = hostsOutsideCluster(cluster, stored.document);
  const plan = { ...cluster, rainbond, hosts: [...cluster.hosts, ...outside] };
  const hosts = consoleHosts(plan);
  const form = { ...asked, host: asked.host || (hosts[0]?.name ?? ''), port: consolePort(plan, asked.port) };
  const { revision } = made && !outside.some(({ name }) => name === form.host) ? made : stored;
  const { runbook, refused: why } = compileConsoleMigrationRequest(plan, form, installed !== null);
  return {
    ...{ plan, revision, form, runbook, why },
    choices: { host: hosts.map(({ name, address }) => ({ value: name, text: `${name} (${address})` })) },
    refused: runbook ? null : { code: 'not-compiled' },
    sections: async () => consoleMigrationSections(plan, form),
  };
}

/** Review sections: the steps, and what is retained. */
export function consoleMigrationSections({ database }: Plan, form: Form): Section[] {
  const { host, container, data: folder, port, to } = form;
  const line = (text: string, values: ReviewMessage['values'] = {}): ReviewMessage => ({
    text: `${to === 'back' ? 'return' : 'move'}.${text}`,
    values,
  });
  const happens =
    to === 'back'
      ? [line('start', { container, host }), line('remove'), line('notCarried')]
      : [
          line('inspect', { container, host }),
          line('component', { port }),
          ...(database.kind === 'external'
            ? [line('restore', { name: database.consoleDatabase, address: database.host })]
            : []),
          line('check'),
          line('stop', { container }),
          line('signIn'),
        ];
  return [
    { title: { text: 'happens' }, lines: happens, inOrder: true },
    { title: { text: 'stays' }, lines: [line('staysContainer', { container, folder }), line('staysOther')] },
  ];
}
