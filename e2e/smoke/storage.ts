import { readFile } from 'node:fs/promises';
import { expect } from '@playwright/test';
import { lab } from '../testing/lab';

/**
 * Lowers CPU requests so that Rainbond fits on two lab hosts. Call it after the API is ready and before Rainbond's pods
 * are created.
 */
export async function lowerCpuRequests(node = 'node1'): Promise<void> {
  await lab.apply(node, await readFile('lab/rainbond/small-requests.yaml', 'utf8'));
}

async function claims(node: string, scope: string): Promise<string[]> {
  const fields =
    '{.metadata.name} {.status.phase} {.spec.storageClassName} {.spec.accessModes[*]} {.spec.resources.requests.storage}';
  const listed = await lab.kubectl(node, `get pvc ${scope} -o 'jsonpath={range .items[*]}${fields}{"\\n"}{end}'`);
  return listed.split('\n').filter(Boolean).sort();
}

/** Needs a deployed application with a volume. A Deployment's claim is shared by its pods; a StatefulSet's isn't. */
export async function expectApplicationsOnPlanStorage(node = 'node1'): Promise<void> {
  const found = await claims(node, '--all-namespaces -l service_id');
  expect(found).not.toEqual([]);
  for (const claim of found)
    expect(claim).toMatch(/^manual\d+( Bound lab-shared ReadWriteMany|-\S+-0 Bound lab-shared ReadWriteOnce) /);
}

/**
 * Compares the full list, to catch a component that uses a differently named claim. The StorageClass has no known
 * capacity, so the sizes are the upstream defaults.
 */
export async function expectRainbondClaims(node = 'node1'): Promise<void> {
  expect(await claims(node, '-n rbd-system')).toEqual([
    'data-rbd-monitor-0 Bound lab-shared ReadWriteOnce 100Gi',
    'minio-data-minio-0 Bound lab-shared ReadWriteOnce 100Gi',
    'rbd-app-ui-data Bound lab-shared ReadWriteMany 5Gi',
    'rbd-hub Bound lab-shared ReadWriteMany 200Gi',
    'rbd-packages Bound lab-shared ReadWriteMany 20Gi',
  ]);
}

/** Expects the image of every platform pod to be pinned on every host. */
export async function expectPinnedImages(nodes: string[]): Promise<void> {
  const images = `get pods -A -o 'jsonpath={range .items[*]}{.metadata.namespace} {.spec.containers[*].image}{"\\n"}{end}'`;
  const used = (await lab.kubectl(nodes[0] ?? 'node1', images))
    .split('\n')
    .filter((line) => /^(kube-system|kube-flannel|rbd-system) /.test(line))
    .flatMap((line) => line.split(' ').slice(1));
  expect(used).toContainEqual(expect.stringContaining('/rbd-api:'));
  for (const node of nodes) {
    const pinned = await lab.ssh(node, `ctr -n k8s.io images ls -q 'labels."io.cri-containerd.pinned"==pinned'`);
    expect(
      used.filter((image) => !pinned.split('\n').includes(image)),
      `images that aren't pinned on ${node}`,
    ).toEqual([]);
  }
}
