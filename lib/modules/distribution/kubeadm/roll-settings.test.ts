import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { compile } from '@/lib/runbook/compile';
import { goldenBundle, goldenInput } from '@/lib/runbook/testing';

const name = 'rainbond-three-hosts';
const { plan, facts } = goldenInput(name);
const { steps } = compile(plan, facts, goldenBundle(name), 'id', plan);
const observeOf = (id: string) => steps.find((step) => step.id === id)?.observe ?? '';

test.each(['configure-kubelet/node-2', 'configure-config-maps/node-1'])(
  'with Longhorn and an unchanged plan, %s is pending only while eviction thresholds are missing',
  (id) => {
    const statusWith = (config: string) => {
      const host = `cat() { [[ $1 == */config.yaml ]] && echo '${config}'; }\nkubectl() { echo '${config}'; }`;
      return spawnSync('bash', ['-c', `${host}\n${observeOf(id)}`]).status;
    };
    expect(['evictionPressureTransitionPeriod: 0s', 'evictionHard:'].map(statusWith)).toEqual([1, 0]);
  },
);

test('the kubelet’s health gate doesn’t wait for replicas that only later steps repair', () => {
  expect(observeOf('health-gate/node-2')).toContain('  storage_is_settled\n}');
});
