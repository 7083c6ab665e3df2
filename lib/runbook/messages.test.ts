import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import type { Language } from '@/lib/i18n/languages';
import { textsOf } from '@/lib/i18n/messages';
import { sampleBackupRunbook } from '@/lib/operations/back-up-platform/testing/samples';
import { compileRenewal } from '@/lib/operations/renew-certificates/compile';
import { compileRestore } from '@/lib/operations/restore-etcd/compile';
import { compilePlatformRestore } from '@/lib/operations/restore-platform/compile';
import { rehearsalRefusalCodes } from '@/lib/operations/restore-platform/rehearsal/guard';
import { sampleSource, sampleVolumeRestore, savedObject } from '@/lib/operations/restore-platform/testing/samples';
import { etcdMembers } from '@/lib/plan/kubernetes/etcd-layout';
import { compile } from './compile';
import { compileErrorCodes } from './compile-error';
import { goldenBundle, goldenInput, goldenRunbook } from './testing';
import { goldenCases } from './testing/cases';

const messagesSchema = z.object({
  phases: z.record(z.string(), z.string().min(1)),
  steps: z.record(z.string(), z.object({ title: z.string().min(1), about: z.string().min(1) })),
  errors: z.record(z.string(), z.string().min(1)),
});
const messages = (language: Language) => messagesSchema.parse(textsOf(language).runbook);

// Preflight fix steps are named after their checks and share one message.
const runbooks = goldenCases()
  .filter((name) => name !== 'fix')
  .map(goldenRunbook);
const phases = runbooks.flatMap((runbook) => runbook.phases.map(({ id }) => id));
const actions = runbooks.flatMap(({ steps }) => steps.map(({ id }) => id.split('/')[0] ?? ''));

// `fix` is compiled from preflight findings (lib/preflight/fix), and `fetch` for files that Slipway must download.
const { plan } = goldenInput('rainbond-5.17');
const renewal = compileRenewal({ ...plan, etcd: { kind: 'kubernetes' } });
const { plan: apart } = goldenInput('etcd-hosts');
const snapshot = { id: 's', artifact: 'p/s.sealed', sha256: '', bytes: 1 };
const closed = goldenInput('closed');
Object.assign(closed.plan.rainbond, { webhookNetworks: ['cluster'] });
const beforeNewHost = { ...closed.plan, hosts: closed.plan.hosts.slice(0, -1) };
const volume = { namespace: 'shop', claim: 'manual7' };
const { plan: platform } = goldenInput('rainbond-three-hosts');
const withStaticVolume = sampleSource(platform);
withStaticVolume.objects.push(
  savedObject('PersistentVolume', `pv-${volume.claim}`, { spec: { hostPath: { path: '/srv/archive' } } }),
);
const operations = [
  compilePlatformRestore(platform, goldenRunbook('rainbond-three-hosts'), withStaticVolume),
  compile(closed.plan, closed.facts, goldenBundle('closed'), '', beforeNewHost),
  renewal,
  ...plan.hosts.slice(0, 1).map((host) => sampleVolumeRestore({ plan, host, volume, copy: 'new' }, 'replace')),
  sampleBackupRunbook({ ...platform, database: { kind: 'built-in' } }),
  compileRestore({ ...apart, storage: goldenInput('fast-failover').plan.storage }, etcdMembers(apart), snapshot),
];
/** These names are used for both a step and a phase. */
const elsewhere = ['fetch', 'fix'];
/** Removed steps that still appear in runs stored by earlier releases. */
const retired = [
  'storage-gate',
  'console-backup',
  'console-restore',
  'console-host-records',
  'console-check',
  'console-stop-old',
];
const phasesElsewhere = [...elsewhere, ...operations.flatMap((operation) => operation.phases.map(({ id }) => id))];

describe.each(['en', 'zh'] as const)('runbook messages in %s', (language) => {
  test('every compiled step has messages, and no step message is unused', () => {
    expect(Object.keys(messages(language).steps).sort()).toEqual(
      [
        ...new Set([
          ...actions,
          ...elsewhere,
          ...retired,
          ...operations.flatMap(({ steps }) => steps.map(({ action }) => action)),
        ]),
      ].sort(),
    );
  });
  test('every phase has a title', () => {
    expect(Object.keys(messages(language).phases).sort()).toEqual([...new Set([...phases, ...phasesElsewhere])].sort());
  });
  test('every compile error has a message', () => {
    expect(Object.keys(messages(language).errors).sort()).toEqual(
      [...compileErrorCodes, ...rehearsalRefusalCodes, 'in-maintenance'].sort(),
    );
  });
});

test('no observe or verify script uses a file in /run/slipway, which exists only during act', () => {
  const wrong = [...runbooks, ...operations]
    .flatMap(({ steps }) => steps)
    .filter(({ files, observe, verify }) => {
      const scripts = `${observe}${verify}`.replaceAll(/@\{sha256:[^}]*\}/g, '');
      return files.some(({ path }) => path.startsWith('/run/slipway/') && scripts.includes(path));
    });
  expect(wrong.map(({ id }) => id)).toEqual([]);
});
