import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { choices, sections } from './modules/choices';

/**
 * Allowed imports between subsystems ("rooms"; see docs/develop/architecture.md). A name with a slash is a single file.
 * The first matching pattern applies.
 */
const mayImport: [files: RegExp, rooms: string[]][] = [
  [/^app\//, ['components', 'lib']],
  [/^components\/plan-editor\/fields\/tested-choices\./, ['e2e/verified.json']],
  [/^components\//, ['lib']],
  [/^server\//, ['lib']],
  // Only the account and backup commands may open Slipway's database.
  [
    /^cli\/(accounts|commands\/people)/,
    ['plan', 'runbook', 'artifacts', 'preflight', 'hosts', 'i18n', 'store', 'auth'],
  ],
  [
    /^cli\/(backup-|commands\/(backup|restore))/,
    ['plan', 'runbook', 'artifacts', 'preflight', 'hosts', 'i18n', 'store'],
  ],
  [/^cli\//, ['plan', 'runbook', 'artifacts', 'preflight', 'hosts', 'i18n']],
  // The parts of a module that browsers load. The other parts target hosts.
  [
    /^lib\/(plan\/|modules\/(lists\/(?!st|checks)|.*\b(schema|traits|form|rules|availability|of-plan|needs-of-plan)\.))/,
    ['plan', 'modules'],
  ],
  [/^lib\/modules\/.*status\./, ['plan', 'cluster', 'modules']],
  [/^lib\/modules\/.*\/checks\b/, ['plan', 'hosts', 'preflight']],
  [/^lib\/modules\/.*\/inventory\./, ['kubernetes/api-client']],
  [/^lib\/modules\//, ['plan', 'runbook']],
  [/^lib\/(kubernetes|i18n|text|log)\//, []],
  [/^lib\/manual\//, ['plan', 'i18n']],
  [/^lib\/artifacts\//, ['plan', 'modules']],
  [/^lib\/runbook\//, ['plan', 'modules']],
  [/^lib\/store\//, ['plan', 'runbook']],
  [/^lib\/hosts\//, ['plan', 'store']],
  [/^lib\/auth\//, ['store', 'i18n']],
  [/^lib\/backups\//, ['store', 'runs']],
  [/^lib\/s3\//, ['plan', 'artifacts']],
  [/^lib\/recovery\//, ['s3', 'plan', 'runbook', 'artifacts', 'hosts', 'store', 'auth/action-failure']],
  [/^lib\/preflight\//, ['plan', 'modules', 'hosts', 'artifacts', 'runbook', 'store', 'kubernetes', 'runs']],
  // The engine reaches clusters and backups only through the ports of `Engine`. It stores a certificate's expiry and
  // the state that a watch reports, without acting on either.
  [
    /^lib\/runs\//,
    [
      'plan',
      'runbook',
      'hosts',
      'store',
      'artifacts',
      'auth',
      'kubernetes/kubeconfig-expiry',
      'kubernetes/rainbond/state',
    ],
  ],
  [/^lib\/transfers\//, ['plan', 'modules', 'runbook', 'store', 'kubernetes', 'recovery', 'runs']],
  // Browsers run the health model too.
  [/^lib\/cluster\/health\//, ['plan']],
  [/^lib\/kubeconfigs\//, ['plan', 'modules', 'auth', 'store', 'kubernetes', 'cluster', 'watch']],
  [
    /^lib\/cluster\//,
    ['auth/action-failure', 'modules', 'plan', 'runbook', 'preflight', 'hosts', 'runs', 'store', 'kubernetes'],
  ],
  [/^lib\/alerts\//, ['plan', 'cluster', 'store', 'auth', 'i18n']],
  [/^lib\/watch\//, ['plan', 'cluster', 'alerts', 'backups', 'operations', 'recovery', 'store']],
  [
    /^lib\/support\//,
    ['plan', 'modules', 'runbook', 'hosts', 'store', 'kubernetes', 'preflight', 'runs', 'cluster', 'watch'],
  ],
  [/^lib\/realtime\//, ['runs', 'preflight', 'cluster', 'store', 'auth']],
  // Operation definitions are shared by browser and server, and import only types from server code.
  [
    /^lib\/operations\/([^/]+\/)?(operation|prepared|registry)\.ts$/,
    ['plan', 'modules', 'runbook', 'runs', 'cluster', 'auth', 'backups/schedule'],
  ],
  [
    /^lib\/operations\//,
    [
      ...[
        'plan',
        'modules',
        'artifacts',
        'runbook',
        'hosts',
        'store',
        'auth',
        'kubernetes',
        'preflight',
        'runs',
        'cluster',
      ],
      'backups/schedule',
      'recovery',
      's3',
      'transfers',
    ],
  ],
];
/** Utilities and messages that any subsystem may import. */
const everywhere = ['text', 'log', 'lib', 'messages', 'package.json'];

/**
 * A file's subsystem: `plan` for `lib/plan/schema`, `components` for `components/run/lanes`, `lib` for `lib/quantity`.
 */
function roomOf(file: string): string {
  const [first = '', second = '', ...deeper] = file.split('/');
  return first === 'lib' && deeper.length > 0 ? second : first;
}

/** Lists the repository files that a source file imports, by `@/` or relative path. */
function importedBy(file: string, text: string): string[] {
  const named = [...text.matchAll(/^(?:import|export)\b[^'";]*?['"]([^'"]+)['"]|\bimport\(\s*['"]([^'"]+)['"]/gm)];
  return named.flatMap(([, from, late]) => {
    const name = from ?? late ?? '';
    if (name.startsWith('@/')) return [name.slice(2)];
    return name.startsWith('.') ? [path.normalize(path.join(path.dirname(file), name))] : [];
  });
}

test('detects static, type and dynamic imports and re-exports', () => {
  const text = `import { a } from '@/lib/plan/a';\nimport type { b } from '../store/b';\nexport * from './c';\nawait import('../../app/d');\nimport 'zod';`;
  expect(importedBy('lib/runs/x.ts', text)).toEqual(['lib/plan/a', 'lib/store/b', 'lib/runs/c', 'app/d']);
});

// Tests may import from any subsystem and from the lab.
const exclude = ['**/generated/**', '**/*.test.*', '**/testing'];
const files = globSync('{app,components,server,cli,lib}/**/*.{ts,tsx}', { exclude });

test('subsystems import only their allowed dependencies', () => {
  const wrong = files.flatMap((file) => {
    const rooms = mayImport.find(([pattern]) => pattern.test(file))?.[1];
    if (!rooms) return [];
    const allowed = [...rooms, ...everywhere, roomOf(file)];
    const isAllowed = (target: string) =>
      allowed.includes(roomOf(target)) ||
      allowed.includes(target.replace('lib/', '')) ||
      (rooms.includes('lib') && target.startsWith('lib/'));
    return importedBy(file, readFileSync(file, 'utf8'))
      .filter((target) => !isAllowed(target))
      .map((target) => `${file} imports ${target}; it may import ${rooms.join(', ') || 'nothing of ours'}`);
  });
  expect(wrong).toEqual([]);
});

test('store, cluster and preflight don’t import operations, which depend on them', () => {
  const below = files.filter((file) => /^lib\/(store|cluster|preflight)\//.test(file));
  const importsOperations = (file: string) =>
    importedBy(file, readFileSync(file, 'utf8')).some((target) => roomOf(target) === 'operations');
  expect(below.filter(importsOperations)).toEqual([]);
});

test('the run engine uses neither the Kubernetes client nor kubectl', () => {
  const engine = files.filter((file) => file.startsWith('lib/runs/'));
  expect(engine.filter((file) => /from '@kubernetes\/|['`]kubectl /.test(readFileSync(file, 'utf8')))).toEqual([]);
});

test('code outside modules checks a module’s traits instead of its name', () => {
  const general = ['none', 'built-in', 'external', 'kubernetes', 'storage-class', 'existing'];
  const slots = [...sections, 'distribution', 'network', 'rainbond'] as const;
  const names = slots.flatMap((slot) => [...choices[slot]]).filter((kind) => !general.includes(kind));
  const asked = new RegExp(`((kind|distribution|cni) [!=]==|case) '(${names.join('|')})'`);
  // Exempt: importers, exporters, remedies that suggest a module, samples and service-specific operations.
  const mayAsk =
    /^lib\/(modules|plan\/(import|export|availability\/remedies)|plan\/samples|operations\/[a-z-]+-(mysql|nfs|longhorn|replicas))[/.]/;
  expect(files.filter((file) => !mayAsk.test(file) && asked.test(readFileSync(file, 'utf8')))).toEqual([]);
});
