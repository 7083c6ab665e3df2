import { expect } from '@playwright/test';
import { prepareVolumesPolicy } from '@/lib/runbook/rainbond/volumes/prepare-volumes';
import { lab } from './lab';
import { livePods } from './placement';
import { bundledImage } from './rainbond';
import { slowPollOptions } from './volume-writer';

/** A non-root StatefulSet that needs an empty volume, like a database. It logs each record after saving it. */

const script = `[ -f records ] || [ -z "$(ls -A)" ]
while sleep 2; do now=$(date +%s); echo $now >> records; sync records .; echo saved $now; done`;

/** Slipway installs this policy only with Rainbond, which these clusters lack. */
const policy = () => `apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: ledger, labels: {app: ledger}}
spec: ${JSON.stringify(prepareVolumesPolicy(bundledImage, { key: 'slipway.io/local-volumes', operator: 'DoesNotExist' }))}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: ledger, labels: {app: ledger}}
spec: {policyName: ledger, matchResources: {objectSelector: {matchLabels: {app: ledger}}}}`;

const statefulSet = (storageClass: string, nodes: string[]) => `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ledger, labels: {app: ledger}}
spec:
  selector: {matchLabels: {app: ledger}}
  template:
    metadata: {labels: {app: ledger}}
    spec:
      terminationGracePeriodSeconds: 10
      securityContext: {runAsUser: 999, runAsGroup: 999, runAsNonRoot: true}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [${nodes}]}]}]
      containers:
      - name: main
        image: ${bundledImage}
        workingDir: /data
        command: [sh, -ec, ${JSON.stringify(script)}]
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {storageClassName: ${storageClass}, accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Mi}}}`;

const kubectl = (args: string) => lab.kubectl('node1', args);
const acknowledged = async (): Promise<string[]> =>
  (await kubectl('logs ledger-0 -c main')).match(/(?<=^saved )\d+$/gm) ?? [];

async function writesOn(host: string): Promise<void> {
  await expect(async () => {
    expect(await livePods('node1', 'app=ledger')).toMatchObject([{ host, ready: true }]);
    expect(await acknowledged()).not.toEqual([]);
  }).toPass(slowPollOptions);
}

export const statefulWriter = {
  claim: 'data-ledger-0',
  acknowledged,
  writesOn,
  /** Applies the admission policy. Call it well before `start`, because the API server loads policies with a delay. */
  prepare: () => lab.apply('node1', policy()),
  /** Starts the StatefulSet on `host`. Its pod can be rescheduled only to `spare`. */
  async start(storageClass: string, host: string, spare: string): Promise<void> {
    // Unlike a cordon, this taint doesn't keep Longhorn from placing a replica there.
    await kubectl(`taint node ${spare} ledger:NoSchedule`);
    await lab.apply('node1', statefulSet(storageClass, [host, spare]));
    await expect.poll(() => livePods('node1', 'app=ledger'), slowPollOptions).toMatchObject([{ host }]);
    await kubectl(`taint node ${spare} ledger:NoSchedule-`);
    await writesOn(host);
  },
  stored: async () => (await kubectl('exec ledger-0 -c main -- cat /data/records')).match(/\d+/g),
  remove: () =>
    kubectl('delete statefulsets,pvc,mutatingadmissionpolicybindings,mutatingadmissionpolicies -l app=ledger'),
};
