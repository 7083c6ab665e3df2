import { expect, test } from '@playwright/test';
import { ofVolume, volumeOf } from '../testing/longhorn';
import { bundledImage } from '../testing/rainbond';
import { expectStorageStatus, slowPollOptions } from '../testing/volume-writer';
import { backUpFromSnapshots } from './backup';
import type { TemplateCluster } from './cluster';
import { kubectl, waitUntilWhole } from './hosts';

const claims = Array.from({ length: 10 }, (_none, index) => `ten-${index}`);

/** An application with a volume of Rainbond's default size. */
const application = (name: string) => `---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ${name}, labels: {test: ten-volumes}}
spec: {storageClassName: longhorn, accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}, labels: {test: ten-volumes}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - {name: main, image: '${bundledImage}', command: [sleep, '86400'], volumeMounts: [{name: data, mountPath: /data}]}
      volumes: [{name: data, persistentVolumeClaim: {claimName: ${name}}}]
`;

const write = (name: string, text: string) =>
  kubectl(`exec deployment/${name} -c main -- sh -ec 'echo ${text} > /data/note; sync /data/note /data'`);

async function start(name: string): Promise<void> {
  await kubectl(`apply -f - <<'YAML'\n${application(name)}YAML`);
  await kubectl(`wait pvc/${name} --for=jsonpath={.status.phase}=Bound --timeout=10m`);
  const volume = await volumeOf(name);
  const scheduled = () => ofVolume(volume, '.status.conditions[?(@.type=="Scheduled")].status');
  await expect.poll(scheduled, `room for all replicas of ${name}`).toBe('True');
  await kubectl(`rollout status deployment/${name} --timeout=10m`);
  await write(name, name);
}

export function testTenVolumes(cluster: TemplateCluster): void {
  test('ten default volumes fit, with a backup’s clones and a restore’s copy', { tag: '@ten-volumes' }, async () => {
    const { api, facts, page, plan } = cluster;
    try {
      for (const name of claims) await start(name);
      await waitUntilWhole(facts);
      await backUpFromSnapshots(cluster, claims);

      await write('ten-0', 'later');
      await (await api.start('restore-volume', { volume: 'default/ten-0' })).endsAs('succeeded');
      const note = () => kubectl('exec deployment/ten-0 -c main -- cat /data/note').catch(String);
      await expect.poll(note, slowPollOptions).toBe('ten-0\n');
      await (await api.start('finish-volume-restore')).endsAs('succeeded');
      await expectStorageStatus(page, plan, 'Up');
    } finally {
      await kubectl('delete deployments,pvc -l test=ten-volumes --timeout=10m');
    }
    await waitUntilWhole(facts);
  });
}
