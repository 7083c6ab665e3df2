import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { FakeApi } from '@/lib/kubernetes/testing/fake-api';
import { apiForKubectl, hasKubectl, runWithKubectl } from '@/lib/runbook/rainbond/testing/kubectl';
import { scriptFile } from '@/lib/text/script-file';

let api: FakeApi;
beforeEach(async () => {
  api = await apiForKubectl();
});
afterEach(() => api.close());

const images = ['rbd-api', 'rainbond'].map((name) => `r.example:5000/rainbond/${name}:v6.9.8-release`).join(' ');
const script = (name: string) => scriptFile(`lib/operations/upgrade-rainbond/${name}.sh`, { images });

const pod = (image: string, phase = 'Running', deletionTimestamp?: string) => ({
  ...{ apiVersion: 'v1', kind: 'Pod' },
  metadata: { name: image, namespace: 'rbd-system', ...(deletionTimestamp && { deletionTimestamp }) },
  spec: { containers: [{ name: 'main', image: `r.example:5000/rainbond/${image}` }] },
  status: { phase },
});
const pods = (...all: object[]) => api.list('/api/v1/namespaces/rbd-system/pods', ...all);
const [newApi, oldApi, newConsole] = ['rbd-api:v6.9.8-release', 'rbd-api:v6.9.3-release', 'rainbond:v6.9.8-release'];

describe.skipIf(!hasKubectl)('has_release', () => {
  const has = () => runWithKubectl(api, `${script('release')}\nhas_release`);

  test('succeeds when every component runs the release and no old pod is active', async () => {
    const gone = pod(oldApi, 'Running', '2026-12-24T00:00:00Z');
    pods(pod(newApi), pod(newApi), pod(newConsole), pod(oldApi, 'Failed'), gone, pod('rbd-monitor:v2.20.0'));
    expect(await has()).toEqual({ code: 0, out: '' });
  });

  test('fails while an old pod runs alongside the new one', async () => {
    pods(pod(newApi), pod(oldApi), pod(newConsole));
    expect(await has()).toMatchObject({ code: 1, out: expect.stringContaining('rbd-api:v6.9.3-release') });
  });

  test('fails while a component has no pod', async () => {
    pods(pod(newApi));
    expect(await has()).toMatchObject({
      code: 1,
      out: 'expected only rainbond:v6.9.8-release to be running, found: no pods\n',
    });
  });
});

describe.skipIf(!hasKubectl)('the pre-upgrade check', () => {
  const look = () => runWithKubectl(api, script('inspect'));

  test('accepts an older or partly upgraded release', async () => {
    pods(pod(newApi), pod(oldApi), pod('rainbond:v6.9.3-release'));
    expect(await look()).toMatchObject({ code: 0, out: expect.stringContaining('rainbond:v6.9.3-release') });
  });

  test('fails if a component is newer than the target', async () => {
    pods(pod('rbd-api:v6.9.10-release'));
    expect(await look()).toMatchObject({
      code: 1,
      out: expect.stringContaining('rbd-api:v6.9.10-release is newer than v6.9.8-release'),
    });
  });
});
