import { describe, expect, it } from 'vitest';
import {
  causes,
  claim,
  cluster,
  condition,
  ended,
  kinds,
  now,
  passwords,
  pod,
  rbdComponent,
  waiting,
} from '../testing/rainbond-fixture';
import { conditionGraceMs, neverTrue } from './conditions';

const with_ = (type: string, reason: string, message: string, since?: number) => ({
  cluster: cluster([condition(type, reason, message, since)]),
});
const database = (message: string, since = 100) => with_('DatabaseRegion', 'DatabaseFailed', message, since);

describe('a database failure', () => {
  it.each([
    ['access-denied', "Error 1045: Access denied for user 'rainbond'@'10.244.0.7' (using password: YES)"],
    ['access-denied', "Error 1045 (28000): Access denied for user 'rainbond'@'10.244.0.7' (using password: YES)"],
    ['no-rights', "Error 1044 (42000): Access denied for user 'rainbond'@'%' to database 'region'"],
    ['unknown-database', "Error 1049 (42000): Unknown database 'region'"],
    ['host-refused', "Error 1130: Host '10.244.0.7' is not allowed to connect to this MySQL server"],
    ['too-many', 'Error 1040: Too many connections'],
    ['unknown-host', 'dial tcp: lookup mysql.example on 10.96.0.10:53: no such host'],
    ['refused', 'dial tcp 10.0.0.9:3306: connect: connection refused'],
    ['unreachable', 'dial tcp 10.0.0.9:3306: i/o timeout'],
    ['unreachable', 'dial tcp 10.0.0.9:3306: connect: no route to host'],
    ['auth-plugin', 'this authentication plugin is not supported'],
    ['broken', 'driver: bad connection'],
    ['other', 'something new'],
  ])('classifies a driver error as %s without a grace period', (variant, message) => {
    expect(causes(database(message))).toMatchObject([
      {
        kind: 'database',
        subject: 'condition DatabaseRegion',
        since: now - 100,
        values: { variant, which: 'region', host: '10.0.0.9', port: 3306, user: 'rainbond', database: 'region' },
      },
    ]);
  });

  it('groups connection errors by server and database-specific errors by database', () => {
    const both = (region: string, console_: string) => ({
      cluster: cluster([
        condition('DatabaseRegion', 'DatabaseFailed', region),
        condition('DatabaseConsole', 'DatabaseFailed', console_),
      ]),
    });
    expect(causes(both('connection refused', 'connection refused'))).toMatchObject([
      { values: { variant: 'refused', database: 'console, region' } },
    ]);
    expect(kinds(both("Error 1049: Unknown database 'region'", "Error 1049: Unknown database 'console'"))).toHaveLength(
      2,
    );
  });

  it('includes the client address that MySQL saw', () => {
    expect(
      causes(database("Error 1045: Access denied for user 'rainbond'@'10.244.0.7' (using password: YES)"))[0]?.values
        .from,
    ).toBe('10.244.0.7');
  });

  it('redacts passwords from the reported cause', () => {
    const said = [
      `invalid DSN rainbond:${passwords.region}@tcp(10.0.0.9:3306)/region, password=${passwords.console}`,
      `default addr for network '${passwords.region.split('/')[1]}' unknown, ${encodeURIComponent(passwords.region)}, pull:${passwords.hub}@registry`,
    ].join(' ');
    const text = JSON.stringify(causes(database(said)));
    for (const secret of Object.values(passwords)) expect(text).not.toContain(secret);
    expect(text).not.toContain(encodeURIComponent(passwords.region));
    // Non-secret text is preserved.
    expect(text).toContain('10.0.0.9:3306');
  });
});

describe('components that crash because of a database', () => {
  const crashing = (name: string) =>
    pod(`${name}-1`, { component: name, container: ended(1, { message: 'no database' }) });

  it('attributes crashes to a database failure only for dependent components', () => {
    const found = causes({ ...database('connection refused'), pods: ['rbd-api', 'rbd-worker', 'minio'].map(crashing) });
    expect(found).toMatchObject([
      { kind: 'database', values: { affected: 'rbd-api, rbd-worker', affectedCount: 2 } },
      { kind: 'crash', component: 'minio' },
    ]);
  });

  it('reports crashes separately when no condition indicates a database failure', () => {
    expect(kinds({ pods: [crashing('rbd-api')] })).toEqual(['crash exit']);
  });

  it('diagnoses a database failure from the termination message if the operator reports nothing', () => {
    const message = "panic: Error 1045: Access denied for user 'rainbond'@'10.0.0.1' (using password: YES)";
    const pods = [pod('rbd-api-1', { container: ended(2, { message }) })];
    expect(causes({ pods })).toMatchObject([
      { kind: 'database', component: 'rbd-api', values: { variant: 'access-denied' } },
    ]);
    expect(causes({ ...database('connection refused'), pods })).toMatchObject([
      { subject: 'condition DatabaseRegion', values: { affected: 'rbd-api' } },
    ]);
  });
});

describe('DNS', () => {
  const unknown = 'lookup registry.example on 10.96.0.10:53: no such host';
  const silent = 'lookup registry.example on 10.96.0.10:53: read udp 10.244.0.7:4711->10.96.0.10:53: i/o timeout';

  it('reports an unknown hostname immediately', () => {
    expect(causes(with_('DNS', 'DNSFailed', unknown, 100))).toMatchObject([
      { kind: 'dns', values: { variant: 'no-such-host', name: 'registry.example' } },
    ]);
  });

  it('ignores lookups in which the operator includes the port in the hostname', () => {
    for (const at of ['', ' on 10.96.0.10:53'])
      for (const name of ['registry.example:5000', '10.0.0.52:5000', '[fd00::52]:5000'])
        expect(kinds(with_('DNS', 'DNSFailed', `lookup ${name}${at}: no such host`))).toEqual([]);
  });

  it('reports a timeout only after the grace period', () => {
    expect(kinds(with_('DNS', 'DNSFailed', silent, conditionGraceMs - 1))).toEqual([]);
    expect(kinds(with_('DNS', 'DNSFailed', silent, conditionGraceMs))).toEqual(['dns no-answer']);
  });
});

describe('storage', () => {
  const unbound = (since: number) => {
    const { cluster: made } = with_('Storage', 'StorageFailed', 'ExternalProvisioning: waiting for a volume', since);
    return { cluster: { ...made, spec: { ...made.spec, rainbondVolumeSpecRWX: { storageClassName: 'shared' } } } };
  };

  it('ignores the condition when the operator has nothing to check, as in 6.x', () => {
    expect(kinds(with_('Storage', 'InProgress', 'precheck for Storage is in progress'))).toEqual([]);
  });

  it('ignores a missing test claim, which releases no longer create', () => {
    const message = 'persistentvolumeclaims "foobar" not found';
    const { cluster: made } = with_('Storage', 'StorageFailed', message);
    const spec = { ...made.spec, rainbondVolumeSpecRWX: { storageClassName: 'shared' } };
    expect(kinds({ cluster: { ...made, spec } })).toEqual([]);
  });

  it('reports an existing test claim that stays unbound', () => {
    expect(kinds(unbound(conditionGraceMs - 1))).toEqual([]);
    expect(causes(unbound(conditionGraceMs))).toMatchObject([
      { kind: 'storage', values: { variant: 'failed', class: 'shared' } },
    ]);
  });

  it('attributes the condition to its claim or a failing provisioner', () => {
    expect(kinds({ ...unbound(60_000), claims: [claim('foobar', { className: 'gone' })] })).toEqual([
      'claim-pending class-missing',
    ]);
    const provisioner = pod('nfs-provisioner-0', {
      component: 'nfs-provisioner',
      container: waiting('ErrImagePull', 'not found'),
    });
    expect(kinds({ ...unbound(60_000), components: [rbdComponent('nfs-provisioner')], pods: [provisioner] })).toEqual([
      'image-pull not-found',
    ]);
  });
});

describe('other conditions', () => {
  it('reports required and available memory', () => {
    const message = 'expected at least 2147483648 memory, but got 1073741824';
    expect(causes(with_('Memory', 'MemoryFailed', message, 100))).toMatchObject([
      { kind: 'memory', values: { variant: 'cluster', wanted: '2.0', found: '1.0' } },
    ]);
  });

  it('reports a registry failure after the grace period, unless rbd-hub itself is failing', () => {
    const failed = (since: number) =>
      with_(
        'ImageRepository',
        'ImageRepoFailed',
        'push image goodrain.me/smallimage:latest err:dial tcp: connection refused',
        since,
      );
    expect(kinds(failed(conditionGraceMs - 1))).toEqual([]);
    expect(kinds(failed(conditionGraceMs))).toEqual(['image-pull registry']);
    const hub = pod('rbd-hub-1', { container: waiting('ErrImagePull', 'not found') });
    expect(kinds({ ...failed(60_000), pods: [hub] })).toEqual(['image-pull not-found']);
  });

  it('ignores the aggregate Running condition and reports unrecognized conditions', () => {
    expect(kinds(with_('Running', 'RbdComponentNotReady', 'RbdComponent(rbd-api) not ready'))).toEqual([]);
    expect(kinds(with_('KubernetesVersion', 'UnsupportedVersion', '1.12'))).toEqual(['operator condition']);
    expect(kinds(with_('KubernetesVersion', 'UnsupportedVersion', '1.12', conditionGraceMs - 1))).toEqual([]);
  });
});

it.each([
  ['nfs-provisioner', { rainbondVolumeSpecRWX: { storageClassName: 'nfs' } }, true],
  ['rbd-hub', { imageHub: { domain: 'registry.example' } }, true],
  ['nfs-provisioner', {}, false],
  ['rbd-hub', { imageHub: { domain: 'goodrain.me' } }, false],
  ['rbd-api', { rainbondVolumeSpecRWX: { storageClassName: 'nfs' } }, false],
])('ignores Running only if it waits for an unused component: %s with %j', (name, spec, ignored) => {
  const running = condition('Running', 'RbdComponentNotReady', `rbdcomponent(${name}) not ready`);
  expect(neverTrue(running, { spec })).toBe(ignored);
});
