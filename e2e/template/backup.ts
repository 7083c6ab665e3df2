import { expect } from '@playwright/test';
import type { TemplateCluster } from './cluster';

/** Expects a complete backup that read these claims from snapshots, and returns its ID. */
export async function backUpFromSnapshots({ api }: TemplateCluster, claims: string[]): Promise<string> {
  await api.idle();
  const began = Date.now();
  const run = await api.start('back-up-platform');
  await run.endsAs('succeeded');
  console.log(`backup: ${Math.round((Date.now() - began) / 1000)} s`);
  const log = await run.log();
  const [newest] = (await api.send<{ backups: { id: string }[] }>('GET', 'backups')).backups;
  expect(newest, log).toMatchObject({ id: (await run.read()).id });
  const { volumes } = await api.send<{ volumes: { claim: string }[] }>('GET', 'backups/volumes');
  expect(
    claims.map((name) => volumes.find(({ claim }) => claim === name)),
    log,
  ).toMatchObject(claims.map((claim) => ({ claim, last: { method: 'snapshot' } })));
  return newest?.id ?? '';
}
