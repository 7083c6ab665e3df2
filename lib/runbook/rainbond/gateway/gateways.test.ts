import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { scriptFile } from '@/lib/text/script-file';
import { apiForKubectl, hasKubectl, runWithKubectl } from '../testing/kubectl';

describe.skipIf(!hasKubectl)('gateway placement', () => {
  let api: Awaited<ReturnType<typeof apiForKubectl>>;
  beforeAll(async () => {
    api = await apiForKubectl();
  });
  afterAll(() => api.close());

  const pod = (name: string, nodeName: string | undefined, ready: string, minute = 0, metadata = {}) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { name: 'rbd-gateway' }, creationTimestamp: `2026-11-01T00:0${minute}:00Z`, ...metadata },
    spec: { nodeName },
    status: { conditions: [{ type: 'Ready', status: ready }] },
  });
  const terminating = { deletionTimestamp: '2026-11-01T01:00:00Z' };
  const two = [pod('a', 'web-1', 'True', 5), pod('b', 'web-10', 'True', 5)];

  // Use the real kubectl for reads, and print deletions instead of running them.
  const script = `${scriptFile('lib/runbook/rainbond/gateway/gateways.sh')}
eval "real_$(declare -f kubectl)"
kubectl() { if [ "$3" = delete ]; then echo "\${*:3}" | sed 's/ --.*//'; else real_kubectl "$@"; fi; }
separate_gateways
gateways_ready`;

  test.each([
    ['each host has its pod', [...two, pod('c', 'web', 'True')], [], ''],
    ['a pod crashes beside a ready one', [...two, pod('c', 'web-1', 'False', 9)], ['c'], 'web'],
    ['the crashing pod is the older one', [...two, pod('0', 'web-1', 'False', 0)], ['0'], 'web'],
    ['both pods on a host are ready', [...two, pod('0', 'web-1', 'True', 9)], ['0'], 'web'],
    [
      'all pods are on one host, and none is ready',
      [pod('a', 'web', 'False', 3), pod('b', 'web', 'False', 1), pod('c', 'web', 'Unknown', 2)],
      ['c', 'a'],
      'web-1 web-10 web',
    ],
    ['a pod is starting on its own host', [...two, pod('c', 'web', 'False')], [], 'web'],
    ['two pods are not scheduled', [...two, pod('c', undefined, 'False'), pod('d', undefined, 'False')], [], 'web'],
    [
      'a terminating pod is being replaced',
      [...two, pod('c', 'web', 'True', 0, terminating), pod('d', 'web', 'False')],
      [],
      'web',
    ],
    ['there are no pods yet', [], [], 'web-1 web-10 web'],
  ])('%s', async (_name, pods, deleted, missing) => {
    const nodesForGateway = ['web-1', 'web-10', 'web'].map((name) => ({ name }));
    api.relist('/apis/rainbond.io/v1alpha1/namespaces/rbd-system/rainbondclusters', [
      {
        apiVersion: 'rainbond.io/v1alpha1',
        kind: 'RainbondCluster',
        metadata: { name: 'it' },
        spec: { nodesForGateway },
      },
    ]);
    api.relist('/api/v1/namespaces/rbd-system/pods', pods);
    const deletion = deleted.length > 0 ? `delete pod ${deleted.join(' ')}\n` : '';
    expect(await runWithKubectl(api, script)).toEqual(
      missing ? { code: 1, out: `${deletion}no ready rbd-gateway pod on: ${missing}\n` } : { code: 0, out: '' },
    );
  });
});
