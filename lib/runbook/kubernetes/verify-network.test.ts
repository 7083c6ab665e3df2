import { expect, test } from 'vitest';
import { scriptFile } from '@/lib/text/script-file';
import { runWith } from './testing/host';

/** The proof on one node, where `kubectl exec` does this. */
const prove = (exec: string) =>
  runWith(
    {
      sleep: 'true',
      kubectl: `case "$*" in
  *' exec '*) ${exec} ;;
  *containerStatuses*) echo node-1=true ;;
  *podIP*) echo probe-1 10.244.0.2 node-1 ;;
  'apply -f -') cat ;;
esac`,
    },
    scriptFile('lib/runbook/kubernetes/verify-network.act.sh', { domain: 'cluster.local', count: 1 }),
  );

test('a connection to the API that breaks once is made again', () => {
  const { exitCode, said } = prove('[ -e "$0.broke" ] || { touch "$0.broke"; exit 1; }; echo node-1');
  expect(said).toContain('pod on node-1 -> Service probe.slipway-verify.svc.cluster.local (node-1)');
  expect(exitCode).toBe(0);
});

test('the pod network is blamed only for what the pod itself says', () => {
  expect(prove('exit 7')).toMatchObject({ exitCode: 1, said: expect.stringContaining('cannot reach the Service') });
  const { exitCode, said } = prove('exit 1');
  expect(exitCode).toBe(1);
  expect(said).toContain('kubectl exec failed for pod');
  expect(said).not.toContain('cannot reach');
});
