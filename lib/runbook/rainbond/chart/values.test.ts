import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { storageClassOf } from '@/lib/plan/kubernetes/storage-class';
import { type Plan, type Rainbond, rainbondSchema, registrySchema, storageSchema } from '@/lib/plan/schema';
import { CompileError } from '../../compile-error';
import { isMap, type Value } from '../../document-lines';
import { encodePlaceholderValue, placeholder } from '../../render';
import { everyTarget, planWith, targetOf } from '../testing';
import { chartValues, valuesFile } from './values';

/** The documented chart keys, which are the only ones allowed. `[]` denotes a list item. */
const database = ['enable', 'host', 'name', 'password', 'port', 'username'];
const imageHub = ['enable', 'domain', 'namespace', 'username', 'password'].map((key) => `Cluster.imageHub.${key}`);
const common = [
  ...imageHub,
  ...database.flatMap((key) => [`Cluster.regionDatabase.${key}`, `Cluster.uiDatabase.${key}`]),
  'Cluster.gatewayIngressIPs',
  'Cluster.nodesForChaos[].name',
  ...['name', 'internalIP', 'externalIP'].map((key) => `Cluster.nodesForGateway[].${key}`),
  'Cluster.rainbondImageRepository',
  'Cluster.installVersion',
  'Cluster.imagePullPolicy',
  'Cluster.replicas',
  'Component.rbd_app_ui.enable',
  'operator.env[].name',
  'operator.env[].value',
];
const allowed = {
  '5.17': new Set([
    ...common,
    'useK3sContainerd',
    'operator.image.name',
    'operator.image.tag',
    'Cluster.enableHA',
    'Cluster.enableEnvCheck',
    'Cluster.etcd.enable',
    'Cluster.etcd.endpoints[]',
    'Cluster.etcd.secretName',
    'Cluster.RWX.enable',
    'Cluster.RWX.type',
    'Cluster.RWX.config.storageClassName',
    'Cluster.RWO.enable',
    'Cluster.RWO.storageClassName',
  ]),
  '6.x': new Set([
    ...common,
    'Cluster.containerdRuntimePath',
    'Component.rbd_app_ui.env[].name',
    'Component.rbd_app_ui.env[].value',
    ...['name', 'key', 'optional'].map((key) => `operator.env[].valueFrom.secretKeyRef.${key}`),
  ]),
};

function keysOf(value: Value, path = ''): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => keysOf(item, `${path}[]`));
  if (!isMap(value)) return [path];
  return Object.entries(value).flatMap(([key, member]) => keysOf(member, path === '' ? key : `${path}.${key}`));
}

const at = (value: Value | undefined, ...path: string[]): Value | undefined =>
  path.reduce<Value | undefined>((now, key) => (isMap(now) ? now[key] : undefined), value);

const targets = { '5.17': everyTarget('5.17'), '6.x': everyTarget('6.x') };
const first5 = targets['5.17'][0]?.target ?? expect.fail('no target');

describe.each(['5.17', '6.x'] as const)('Helm values for Rainbond %s in every configuration', (kind) => {
  const every = targets[kind].map(({ title, target }) => ({ title, target, values: chartValues(target) }));

  test('the test matrix covers every combination of plan options', () => {
    expect(every).toHaveLength(kind === '5.17' ? 2 * 3 * 3 * 7 * 3 * 4 : 2 * 3 * 7 * 3 * 4);
  });

  test('sets only keys that the chart supports', () => {
    for (const { title, values } of every)
      expect(
        keysOf(values).filter((key) => !allowed[kind].has(key)),
        title,
      ).toEqual([]);
  });

  test('configures either both databases as external or neither', () => {
    for (const { title, target, values } of every) {
      const external = target.plan.database.kind === 'external';
      expect(
        [at(values, 'Cluster', 'regionDatabase', 'enable'), at(values, 'Cluster', 'uiDatabase', 'enable')],
        title,
      ).toEqual([external, external]);
    }
  });

  test('sets the ingress IP to the endpoint address, or the first gateway without an endpoint', () => {
    for (const { title, target, values } of every) {
      const { application } = target.plan.entry;
      const needed = application.kind === 'none' ? '10.0.0.11' : application.address;
      expect(at(values, 'Cluster', 'gatewayIngressIPs'), title).toBe(needed);
    }
  });

  test('resolves goodrain.me to the virtual IP, falling back to the first gateway', () => {
    for (const { title, target, values } of every) {
      const { application } = target.plan.entry;
      const nodes = at(values, 'Cluster', 'nodesForGateway');
      const found = Array.isArray(nodes) ? nodes.map((node) => at(node, 'internalIP')) : [];
      const first = application.kind === 'keepalived' ? application.address : '10.0.0.11';
      expect(found, title).toEqual([first, '10.0.0.12', '10.0.0.13']);
    }
  });

  test('the values file matches the merged values and quotes secrets safely', () => {
    const secret = 'a"b\\c: {d}\n#';
    // YAML parsing is slow, so skip cases that differ only by an address or a flag.
    const some = every.filter(
      ({ target: { plan, rainbond } }) => plan.entry.application.kind === 'none' && rainbond.console,
    );
    for (const { title, target, values } of some) {
      const { content } = valuesFile(target);
      const filled = content.replace(placeholder, (_, __, ___, form) => encodePlaceholderValue(secret, form));
      const wanted = JSON.parse(
        JSON.stringify(values).replace(placeholder, (_, __, ___, form) => encodePlaceholderValue(secret, form)),
      );
      expect(parse(filled), title).toEqual(wanted);
      expect(content.includes('@{secret:database-password|json}'), title).toBe(
        target.plan.database.kind === 'external',
      );
    }
  });

  test('every allowed key is used by some combination', () => {
    const sent = new Set(every.flatMap(({ values }) => keysOf(values)));
    expect([...allowed[kind]].filter((key) => !sent.has(key))).toEqual([]);
  });
});

describe('operator telemetry', () => {
  const online = { kind: 'online' as const, mirror: '' };
  const sends = (plan: Partial<Plan>, kind: '5.17' | '6.x', reportsToMakers?: boolean) => {
    const rainbond = {
      ...(rainbondSchema.parse({ kind }) as Rainbond),
      ...(reportsToMakers === undefined ? {} : { reportsToMakers }),
    };
    const env = at(chartValues(targetOf(planWith({ ...plan, rainbond }))), 'operator', 'env');
    return !JSON.stringify(env ?? []).includes('{"name":"DISABLE_LOG","value":"true"}');
  };
  test.each(['5.17', '6.x'] as const)(
    'Rainbond %s: enables telemetry only for existing online clusters unless the plan overrides it',
    (kind) => {
      const existing = { ...planWith({}).kubernetes, distribution: 'existing' as const };
      expect(sends({}, kind)).toBe(false);
      expect(sends({}, kind, true)).toBe(true);
      expect(sends({ artifacts: online }, kind)).toBe(false);
      expect(sends({ artifacts: online, kubernetes: existing }, kind)).toBe(true);
      expect(sends({ artifacts: online, kubernetes: existing }, kind, false)).toBe(false);
    },
  );
});

describe('Rainbond 5.17', () => {
  test('enableHA requires an external database and etcd, and shared storage', () => {
    for (const { title, target } of targets['5.17']) {
      const { plan, rainbond } = target;
      const there =
        plan.database.kind === 'external' && plan.etcd.kind !== 'built-in' && (storageClassOf(plan)?.shared ?? false);
      const wanted = rainbond.kind === '5.17' && rainbond.enableHA && there;
      expect(at(chartValues(target), 'Cluster', 'enableHA'), title).toBe(wanted);
    }
  });

  test('uses an unshared StorageClass only for RWO', () => {
    const storage = storageSchema.parse({ kind: 'storage-class', name: 'block', shared: false });
    const values = chartValues(targetOf(planWith({ storage, rainbond: first5.rainbond })));
    expect(at(values, 'Cluster', 'RWX')).toEqual({ enable: false });
    expect(at(values, 'Cluster', 'RWO')).toEqual({ enable: true, storageClassName: 'block' });
  });

  test('passes etcd endpoints without a scheme, and the Secret name', () => {
    const external = targets['5.17'].find(({ target }) => target.plan.etcd.kind === 'external');
    expect(external && at(chartValues(external.target), 'Cluster', 'etcd')).toEqual({
      enable: true,
      endpoints: ['10.0.0.61:2379', '10.0.0.62:2379'],
      secretName: 'rbd-etcd-secret',
    });
  });

  test('disables the chart’s environment check, which requires Internet access', () => {
    for (const { target } of targets['5.17']) expect(at(chartValues(target), 'Cluster', 'enableEnvCheck')).toBe(false);
  });

  test('sets useK3sContainerd for a K3s socket path', () => {
    const target = { ...first5, containerdRuntimePath: '/var/run/k3s/containerd' };
    expect(chartValues(target).useK3sContainerd).toBe(true);
    expect(chartValues(first5).useK3sContainerd).toBe(false);
  });
});

describe('Rainbond 6.x', () => {
  test('sets STORAGE_CLASS_NAME when shared volumes are enabled and a StorageClass is configured', () => {
    for (const { title, target } of targets['6.x']) {
      const name = storageClassOf(target.plan)?.name;
      const shared = target.rainbond.kind === '6.x' && target.rainbond.sharedVolumes && name;
      const env = at(chartValues(target), 'operator', 'env');
      const found = Array.isArray(env) ? env.filter((each) => at(each, 'name') === 'STORAGE_CLASS_NAME') : [];
      expect(found, title).toEqual(shared ? [{ name: 'STORAGE_CLASS_NAME', value: name }] : []);
    }
  });

  test('references the built-in registry password from a Secret instead of embedding it', () => {
    const variable = {
      name: 'RBD_HUB_PASSWORD',
      valueFrom: { secretKeyRef: { name: 'slipway-hub', key: 'password', optional: true } },
    };
    for (const { title, target } of targets['6.x']) {
      const env = JSON.stringify(at(chartValues(target), 'operator', 'env') ?? []);
      expect(env.includes(JSON.stringify(variable)), title).toBe(target.plan.registry.kind === 'built-in');
    }
  });

  test('preserves a registry password from the raw values', () => {
    const { rainbond } = targetOf(planWith());
    const variable = { name: 'RBD_HUB_PASSWORD', value: 'own' };
    const values = `operator: {env: [${JSON.stringify(variable)}]}`;
    const plan = planWith({ registry: { kind: 'built-in' }, rainbond: { ...rainbond, values } });
    expect(parse(valuesFile(targetOf(plan)).content).operator.env).toContainEqual(variable);
  });

  test('disables the Rainbond console’s app store offline', () => {
    const env = [{ name: 'DISABLE_DEFAULT_APP_MARKET', value: 'true' }];
    const online = { kind: 'online' as const, mirror: '' };
    expect(at(chartValues(targetOf(planWith())), 'Component', 'rbd_app_ui')).toEqual({ enable: true, env });
    const values = chartValues(targetOf(planWith({ artifacts: online })));
    expect(at(values, 'Component', 'rbd_app_ui')).toEqual({ enable: true });
  });

  test('passes the hosts’ containerd socket folder', () => {
    const target = targetOf(planWith(), { containerdRuntimePath: '/var/run/k3s/containerd' });
    expect(at(chartValues(target), 'Cluster', 'containerdRuntimePath')).toBe('/var/run/k3s/containerd');
  });

  test('uses the release’s image tag unless the plan overrides it', () => {
    const { rainbond } = targetOf(planWith());
    expect(at(chartValues(targetOf(planWith())), 'Cluster', 'installVersion')).toBe('v6.9.3-release');
    const named = targetOf(planWith({ rainbond: { ...rainbond, installVersion: 'v6.9.3-arm' } }));
    expect(at(chartValues(named), 'Cluster', 'installVersion')).toBe('v6.9.3-arm');
  });

  test('merges raw values last and records their lines', () => {
    const { rainbond } = targetOf(planWith());
    const values = 'Cluster:\n  replicas: 7\n  more: {here: yes}\n';
    const file = valuesFile(targetOf(planWith({ rainbond: { ...rainbond, values } })));
    expect(parse(file.content).Cluster).toMatchObject({ replicas: 7, more: { here: 'yes' } });
    expect(file.overrides).toBe(values);
    expect(parse(file.generated ?? '').Cluster.replicas).toBe(3);
    expect(file.origins.map(({ kind, source }) => `${kind} ${source}`)).toEqual([
      'replaced rainbond.values.Cluster.replicas',
      'override rainbond.values.Cluster.replicas',
      'override rainbond.values.Cluster.more',
      'override rainbond.values.Cluster.more',
    ]);
  });

  test('rejects raw values that are not a map', () => {
    const { rainbond } = targetOf(planWith());
    const broken = targetOf(planWith({ rainbond: { ...rainbond, values: '- a list' } }));
    expect(() => valuesFile(broken)).toThrow(CompileError);
  });

  test('references no secret for a registry without credentials', () => {
    const registry = registrySchema.parse({ kind: 'external', address: 'r.example' });
    const { content } = valuesFile(targetOf(planWith({ registry })));
    expect(content).not.toContain('@{secret:registry');
    expect(parse(content).Cluster.imageHub).toMatchObject({ enable: true, domain: 'r.example', password: '' });
  });
});
