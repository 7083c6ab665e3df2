import { expect, test } from 'vitest';
import { emptyBundle } from '@/lib/plan/images/bundle-index';
import { withRelease } from '@/lib/plan/releases/with-release';
import { databaseSchema, type Plan } from '@/lib/plan/schema';
import type { Step } from '@/lib/runbook/runbook';
import { goldenBundle, goldenInput } from '@/lib/runbook/testing';
import { compileRainbondUpgrade } from './compile';

const { plan, facts } = goldenInput('upgrade-rainbond');
const compiled = (change: Partial<Plan> = {}) => compileRainbondUpgrade({ ...plan, ...change }, facts, goldenBundle());

/** IDs of all direct and transitive dependencies of a step. */
function before(steps: Step[], id: string): string[] {
  const needs = steps.find((step) => step.id === id)?.needs ?? [];
  return [...new Set(needs.flatMap((need) => [need, ...before(steps, need)]))];
}

test('imports images, then takes a backup, before changing Rainbond', () => {
  const { steps } = compiled();
  const images = steps.filter(({ action }) => action === 'rainbond-images').map(({ id }) => id);
  expect(images).toHaveLength(3);
  expect(before(steps, 'back-up-mysql/node-1')).toEqual(expect.arrayContaining(['rainbond-look/node-1', ...images]));
  const changes = steps.filter(({ phase }) => phase === 'rainbond' || phase === 'proof');
  expect(changes.length).toBeGreaterThan(10);
  for (const { id } of changes) expect(before(steps, id), id).toContain('back-up-mysql/node-1');
});

test('verification waits until no pod of the old release remains', () => {
  const { steps } = compiled();
  expect(before(steps, 'rainbond-release/node-1')).toContain('rainbond-components/node-1');
  for (const { id } of steps.filter(({ phase }) => phase === 'proof'))
    expect(before(steps, id), id).toContain('rainbond-release/node-1');
});

test('does not back up an external database', () => {
  const { steps, phases } = compiled({ database: databaseSchema.parse({ kind: 'external', host: '10.0.0.51' }) });
  expect(steps.some(({ action }) => action === 'back-up-mysql')).toBe(false);
  expect(phases.map(({ id }) => id)).not.toContain('back-up-mysql');
});

test('records the plan’s new release, and installs no Kubernetes components', () => {
  const upgrade = compileRainbondUpgrade(withRelease(plan, '6.9.8'), facts, goldenBundle());
  expect(upgrade.rainbond).toEqual({ version: '6.9.3', installVersion: 'v6.9.8-release' });
  expect(upgrade.kubernetes).toBeUndefined();
  expect(upgrade.steps.filter(({ action }) => !/^(rainbond-|build-cache$|back-up-(mysql|etcd)$)/.test(action))).toEqual(
    [],
  );
  expect(upgrade.steps.find(({ action }) => action === 'rainbond-release')?.title.values.version).toBe('6.9.8');
});

test('accepts a bundle for the next Kubernetes version', () => {
  const next = goldenBundle('upgrade-kubernetes');
  expect(compileRainbondUpgrade(plan, facts, next).steps.length).toBeGreaterThan(10);
});

test('accesses and watches an existing cluster with its stored kubeconfig', () => {
  const { plan: existing, facts: known } = goldenInput('rainbond-online');
  const { watch, steps, secrets } = compileRainbondUpgrade(existing, known, emptyBundle);
  expect(watch).toMatchObject({ kubeconfigOutput: '', existing: { secret: 'kubeconfig' } });
  expect(secrets.map(({ id }) => id)).toContain('kubeconfig');
  expect(steps[0]?.outputs).toEqual([]);
});

test('on an existing cluster, restarts containerd after the image import and before other changes', () => {
  const existing = goldenInput('existing-vip');
  const { steps, phases } = compileRainbondUpgrade(existing.plan, existing.facts, goldenBundle());
  expect(before(steps, 'registry-folder/node-3')).toContain('rainbond-images/node-3');
  expect(before(steps, 'rainbond-namespace/node-2')).toContain('registry-folder/node-3');
  expect(phases.map(({ id }) => id)).toEqual([...new Set(steps.map(({ phase }) => phase))]);
});
