import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { longhornApi } from '@/lib/modules/storage/longhorn/inventory';
import { apiForKubectl, hasKubectl, runWithKubectl } from '@/lib/runbook/rainbond/testing/kubectl';
import { scriptFile } from '@/lib/text/script-file';
import { engineImage, sampleVolume, unfitVolumes } from './testing';

const [older, version] = ['1.11.3', '1.12.1'];
const detached = { state: 'detached', robustness: 'unknown' };

describe.skipIf(!hasKubectl)('the scripts of a Longhorn upgrade', { timeout: 300_000 }, () => {
  let api: Awaited<ReturnType<typeof apiForKubectl>>;
  beforeAll(async () => {
    api = await apiForKubectl();
  });
  afterAll(() => api.close());

  const script = (name: string) => scriptFile(`lib/operations/upgrade-longhorn/${name}.sh`, { version });
  const run = (command: string, manager = older) =>
    runWithKubectl(
      api,
      `${script('managers')}\n${script('engines')}
running_release() { echo v${manager}; }; longhorn_runs() { :; }; last_warning() { :; }; under_pressure() { :; }
${command}`,
    );
  const serve = (
    kind: string,
    objects: Record<string, Record<string, string | object>>,
    apiVersion = 'longhorn.io/v1beta2',
  ) =>
    api.relist(
      `/apis/${apiVersion}/namespaces/longhorn-system/${kind.toLowerCase()}s`,
      Object.entries(objects).map(([name, { annotations, ...rest }]) => ({
        ...{ apiVersion, kind, metadata: { name, generation: 2, annotations } },
        ...rest,
      })),
    );
  function serveRelease(release: string, volumes: object[] = []) {
    api.relist(`${longhornApi}/volumes`, volumes);
    serve('Setting', {
      'current-longhorn-version': { value: `v${release}` },
      'default-engine-image': { value: engineImage(release) },
      'default-instance-manager-image': { value: release },
    });
  }

  test.each([
    [older, older, 'healthy', 0, ''],
    [older, older, 'degraded', 1, 'volume data (claim shop/db) is degraded'],
    [`${version}-hotfix-1`, older, 'degraded', 0, ''],
    [older, '1.10.2', 'healthy', 1, 'must be upgraded to 1.11 before'],
    ['1.12.10', older, 'healthy', 1, '1.12.10 cannot be downgraded'],
  ])('with manager %s and engine %s, %s, the check exits with %i', async (manager, engine, robustness, code, text) => {
    serveRelease(older, [sampleVolume(engine, { status: { robustness } })]);
    expect(await run('may_upgrade 0', manager)).toEqual({ code, out: expect.stringContaining(text) });
  });

  test('reports the same volumes as the review', async () => {
    const unfit = unfitVolumes.map(([, change], index) => sampleVolume(older, { ...change, name: `v${index}` }));
    serveRelease(older, [
      ...unfit,
      sampleVolume(older, { spec: { dataEngine: 'v2' }, status: detached }),
      sampleVolume(older, { name: 'slipway-backup-1', status: { robustness: 'degraded' } }),
    ]);
    const { out } = await run('is_healthy');
    expect(out.match(/(?<=^volume )\S+/gm)).toEqual(unfit.map(({ metadata }) => metadata.name));
  });

  const done = { migrated: version, observedGeneration: 2, csi: version, engine: 'deployed', instance: 'running' };
  test.each<[Partial<typeof done>, string]>([
    [{}, 'upgraded'],
    [{ migrated: older }, 'still at v1.11.3'],
    [{ observedGeneration: 1 }, 'longhorn-manager is not rolled out'],
    [{ csi: older }, 'csi-attacher is not rolled out'],
    [{ engine: 'deploying' }, 'not deployed on every node'],
    [{ instance: 'error' }, 'not running on n0'],
  ])('after the manifest, %j is reported as %s', async (change, text) => {
    const { migrated, observedGeneration, csi, engine, instance } = { ...done, ...change };
    serveRelease(migrated);
    const pods = { observedGeneration, desiredNumberScheduled: 3, updatedNumberScheduled: 3, numberReady: 3 };
    serve('DaemonSet', { 'longhorn-manager': { annotations: { other: 'a' }, status: pods } }, 'apps/v1');
    const status = { observedGeneration: 2, replicas: 3, updatedReplicas: 3, readyReplicas: 3 };
    const annotations = { 'driver.longhorn.io/version': `v${csi}` };
    serve('Deployment', { 'csi-attacher': { annotations, status } }, 'apps/v1');
    serve('EngineImage', { new: { spec: { image: engineImage(version) }, status: { state: engine } } });
    serve('InstanceManager', {
      old: { spec: { nodeID: 'n0', image: older }, status: { currentState: 'running' } },
      new: { spec: { nodeID: 'n0', image: version }, status: { currentState: instance } },
    });
    expect((await run('is_upgraded && echo upgraded')).out).toContain(text);
  });

  test.each<[string, object, number, string[]]>([
    ['all succeed', {}, 0, ['started', 'idle']],
    ['one keeps its old engine', { currentImage: engineImage(older) }, 1, ['started']],
    ['one loses a replica', { robustness: 'degraded' }, 1, ['started']],
  ])('engines are upgraded in turn until the first failure: %s', async (_title, status, code, expected) => {
    const volumes = [
      sampleVolume(version, { name: 'new' }),
      sampleVolume(older, { name: 'v2', spec: { dataEngine: 'v2' }, status: detached }),
      sampleVolume(older, { name: 'idle', status: detached }),
      sampleVolume(older, { name: 'started', spec: { image: engineImage(version) } }),
    ];
    serveRelease(version, volumes);
    const patches: unknown[] = [];
    for (const volume of volumes) {
      const { name } = volume.metadata;
      api.answer(`${longhornApi}/volumes/${name}`, ({ method, body }) => {
        if (method !== 'PATCH') return volume;
        patches.push([name, body]);
        api.show(`${longhornApi}/volumes`, sampleVolume(version, { name, status }));
        return volume;
      });
    }
    const result = await run('upgrade_engines 0\nengines_upgraded');
    expect(result.code, result.out).toBe(code);
    expect(patches).toEqual(expected.map((name) => [name, { spec: { image: engineImage(version) } }]));
  });
});
