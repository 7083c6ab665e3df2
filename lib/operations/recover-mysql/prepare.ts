import type { z } from 'zod';
import { countGtids, countRecoveries } from '@/lib/modules/database/mysql-group/gtid-set';
import { loadClusterWithManagedMysql } from '../back-up-mysql/installed';
import { type PreparedOperation, type ReviewMessage, refusal, type Section } from '../prepared';
import { compileRecovery } from './compile';
import { inspectMysqlGroup } from './inspect';
import { type MysqlMemberStates, planMysqlRecovery, type Recovery } from './judge';
import type { recoverMysql } from './operation';

type Form = z.output<typeof recoverMysql.form>;

/** Uses the installed plan and the MySQL members' current state. */
export async function prepareRecovery(planId: string, form: Form): Promise<PreparedOperation> {
  const target = await loadClusterWithManagedMysql(planId, '');
  if (target.refusal) return { ...target.refusal, form };
  const { plan, revision } = target;
  if (plan.database.kind !== 'mysql-group') return { plan, revision, form, ...refusal('no-group') };
  const look = await inspectMysqlGroup(target);
  if ('problem' in look) return { plan, revision, form, ...refusal('unasked', look) };
  const choices = { host: look.survivors.map(({ name, address }) => ({ value: name, text: `${name} (${address})` })) };
  const known = { plan, revision, form, choices, sections: async () => [memberSection(look)] };
  const judged = planMysqlRecovery(look, form.host);
  if ('code' in judged) return { ...known, ...refusal(judged.code, { host: judged.host }) };
  if (look.cutOff.length > 0) return { ...known, ...refusal('cut-off', { host: look.cutOff.join(', ') }) };
  const count = judged.missing.length + judged.diverged.length;
  return {
    ...known,
    ...(count > 0 && form.accept === 'no' && refusal('risks', { count })),
    form: { ...form, host: form.host || judged.seed.name },
    runbook: compileRecovery(target, judged),
    sections: async () => [memberSection(look), ...recoverySections(look, judged)],
  };
}

const memberSection = ({ survivors, missing }: MysqlMemberStates): Section => ({
  title: { text: 'members' },
  lines: [
    ...survivors.map(({ name: host, gtids }) => ({
      text: 'member.answers',
      values: { host, gtids, count: countGtids(gtids) - countRecoveries(gtids) },
    })),
    ...missing.map(({ name: host, problem }) => ({
      text: problem ? 'member.silent' : 'member.noPod',
      values: { host, problem },
    })),
  ],
});

function recoverySections({ survivors }: MysqlMemberStates, { seed, diverged, missing }: Recovery): Section[] {
  const gtidsOf = (host: string) => survivors.find(({ name }) => name === host)?.gtids ?? '';
  const values = { host: seed.name, hosts: missing.map(({ name }) => name) };
  const lines = (...texts: string[]): ReviewMessage[] => texts.map((text) => ({ text: `what.${text}`, values }));
  const withData = survivors.filter(({ gtids }) => gtids !== '').length;
  const losses = [
    ...(missing.length > 0 ? lines(withData > missing.length ? 'unlikely' : 'possible', 'fence') : []),
    ...diverged.map(({ name }) => ({
      text: 'what.diverged',
      values: { ...values, other: name, count: countGtids(gtidsOf(name), gtidsOf(seed.name)) },
    })),
  ];
  return [
    { title: { text: 'loses' }, lines: losses.length > 0 ? losses : lines('nothing') },
    { title: { text: 'happens' }, lines: lines('check', 'start', 'join'), inOrder: true },
    ...(missing.length > 0 ? [{ title: { text: 'afterwards' }, lines: lines('returns', 'replace') }] : []),
  ];
}
