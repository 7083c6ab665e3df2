import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import type { Language } from '@/lib/i18n/languages';
import { textsOf } from '@/lib/i18n/messages';
import { compileBackup } from '@/lib/operations/back-up-etcd/compile';
import { compileMysqlBackup } from '@/lib/operations/back-up-mysql/compile';
import { compileDefragmentation } from '@/lib/operations/defragment-etcd/compile';
import { compileRenewal } from '@/lib/operations/renew-certificates/compile';
import { compileRestore } from '@/lib/operations/restore-etcd/compile';
import { compileTrial } from '@/lib/operations/try-etcd-restore/compile';
import { etcdMembers } from '@/lib/plan/etcd-layout';
import { compileErrorCodes } from './compile-error';
import { goldenInput, goldenRunbook } from './testing';

const messagesSchema = z.object({
  phases: z.record(z.string(), z.string().min(1)),
  steps: z.record(z.string(), z.object({ title: z.string().min(1), about: z.string().min(1) })),
  errors: z.record(z.string(), z.string().min(1)),
});
const messages = (language: Language) => messagesSchema.parse(textsOf(language).runbook);

const runbooks = readdirSync(join(import.meta.dirname, 'golden'), { withFileTypes: true }).flatMap((entry) =>
  entry.isDirectory() ? [goldenRunbook(entry.name)] : [],
);
const phases = runbooks.flatMap((runbook) => runbook.phases.map(({ id }) => id));
const actions = runbooks.flatMap(({ steps }) => steps.map(({ id }) => id.split('/')[0] ?? ''));

// `fix` is compiled from what preflight finds (lib/preflight/fix), `fetch` for files that the console doesn't have yet.
const { plan } = goldenInput('rainbond-5.17');
const renewal = compileRenewal({ ...plan, etcd: { kind: 'kubernetes' } });
const { plan: withWorkers } = goldenInput('six-hosts-openeuler');
const { plan: apart } = goldenInput('etcd-hosts');
const host = plan.hosts[0];
const snapshot = { id: 's', artifact: 'p/s.sealed', sha256: '', bytes: 1 };
const runner = { host: host?.name ?? '', kubeconfig: 'admin.conf' as const, zstd: false };
const operations = [
  renewal,
  compileRenewal(withWorkers, withWorkers.hosts),
  ...(host ? [compileBackup(plan, { host, newest: null }), compileDefragmentation(plan, host)] : []),
  ...(host ? [compileTrial(plan, host, { ...snapshot, openBytes: 1, revision: '1' })] : []),
  compileRestore(plan, plan.hosts, snapshot),
  compileRestore(apart, etcdMembers(apart), snapshot),
  compileMysqlBackup({ plan, runner }, null),
];
/** Names of a step as well as of its phase. */
const elsewhere = ['fetch', 'fix'];
const phasesElsewhere = [...elsewhere, ...operations.flatMap((operation) => operation.phases.map(({ id }) => id))];

describe.each(['en', 'zh'] as const)('%s', (language) => {
  test('every step that is compiled has a title and says what it does, and no text is left over', () => {
    expect(Object.keys(messages(language).steps).sort()).toEqual(
      [
        ...new Set([...actions, ...elsewhere, ...operations.flatMap(({ steps }) => steps.map(({ action }) => action))]),
      ].sort(),
    );
  });
  test('every phase has a title', () => {
    expect(Object.keys(messages(language).phases).sort()).toEqual([...new Set([...phases, ...phasesElsewhere])].sort());
  });
  test('every reason not to compile has a text', () => {
    expect(Object.keys(messages(language).errors).sort()).toEqual([...compileErrorCodes].sort());
  });
});

test('no step looks or proves with a file of /run/slipway, which is there only while it acts', () => {
  const wrong = [...runbooks, ...operations]
    .flatMap(({ steps }) => steps)
    .filter(({ files, observe, verify }) => {
      const scripts = `${observe}${verify}`.replaceAll(/@\{sha256:[^}]*\}/g, '');
      return files.some(({ path }) => path.startsWith('/run/slipway/') && scripts.includes(path));
    });
  expect(wrong.map(({ id }) => id)).toEqual([]);
});
