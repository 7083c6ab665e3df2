import { expect, test } from 'vitest';
import { dockerConsoleDefaults } from '@/lib/runbook/rainbond/console-move/migrate-console';
import type { Runbook } from '@/lib/runbook/runbook';
import { goldenRunbook } from '@/lib/runbook/testing';
import { migrateConsole } from './operation';

/** The outcome that the run page shows once this runbook succeeds. */
function outcomeOf({ hosts, steps }: Runbook) {
  const done = steps.map((step) => ({ ...step, state: 'succeeded' as const, attempts: [], uploadBytes: 0 }));
  return migrateConsole.outcome({ planId: 'p', hosts, steps: done });
}

test('a migration shows the gateway URL with the selected port, and links to rollback', () => {
  expect(outcomeOf(goldenRunbook('migrate-console'))).toEqual({
    values: {
      ...{ to: 'move', host: 'node-2', container: 'rainbond-allinone', folder: '/root/rainbonddata' },
      url: 'http://10.0.0.11:7071',
    },
    next: '/plans/p/console?host=node-2&to=back',
  });
});

test('a rollback shows the original host’s URL, and links to migration', () => {
  const { values, next } = outcomeOf(goldenRunbook('migrate-console-back'));
  expect(values).toMatchObject({ to: 'back', url: 'http://10.0.0.12:7070' });
  expect(next).toBe('/plans/p/console?host=node-2');
});

test('the form’s defaults match the runbook’s', () => {
  const { container, dataFolder, port } = dockerConsoleDefaults;
  expect(migrateConsole.form.parse({})).toMatchObject({ container, data: dataFolder, port: String(port) });
});
