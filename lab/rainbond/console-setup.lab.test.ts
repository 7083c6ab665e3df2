import { execFile } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { notEmptyCode } from '@/lib/runbook/rainbond/verify/test-server';
import { scriptFile } from '@/lib/text/script-file';
import { LoopbackConsole } from './testing';

/** Tests the Rainbond console setup scripts against the stub console and a real database. */

const rainbond = new LoopbackConsole();
const maps = path.join(rainbond.folder, 'configmaps');
beforeAll(() => rainbond.open(), 300_000);
afterAll(() => rainbond.close());
beforeEach(() => {
  rmSync(maps, { recursive: true, force: true });
  mkdirSync(maps);
  writeFileSync(path.join(rainbond.folder, 'ours'), 'Abcdefgh12345678');
  writeFileSync(path.join(rainbond.folder, 'theirs'), 'password-of-a-user');
});

const kubectl = `kubectl() {
  case "$*" in
    *' exec '*) while [ "$1" != -- ]; do shift; done; shift; chroot console "$@" ;;
    *region-config*) for name in ca.pem client.pem client.key.pem; do base64 -w 0 "console/app/region/ssl/$name"; echo; done | xargs ;;
    *'get configmap'*) cat "configmaps/$5" 2> /dev/null || true ;;
    *'create configmap'*) printf %s "\${6##*=}" > "configmaps/$5" ;;
    'apply -f -') cat ;;
    *) echo "unexpected: kubectl $*" >&2; return 9 ;;
  esac
}`;

function run(file: string, parameters: Record<string, string | number>, commands: string) {
  const script = `set -Eeuo pipefail\n${kubectl}\n${scriptFile(`lib/runbook/rainbond/${file}.sh`, parameters)}\n${commands}`;
  const options = { cwd: rainbond.folder, env: { ...process.env, ...rainbond.env } };
  return new Promise<{ code: number; out: string }>((resolve) =>
    execFile('bash', ['-c', script], options, (error, stdout, stderr) =>
      resolve({ code: Number(error?.code ?? 0), out: stdout + stderr }),
    ),
  );
}
const region = (commands: string, entry = '10.0.0.101', suffix = 'apps.lab.test') =>
  run('console/register-region', { entry, suffix }, commands);
const accounts = (commands: string) =>
  run('console/administrator', { console_url: rainbond.url, administrator: 'admin' }, commands);
const repair = 'region_registered || register_region; record_region; region_registered';

describe('the Rainbond region', () => {
  test('registers the region after an interrupted first start, without printing its key', async () => {
    await rainbond.startFresh(true);
    expect((await region('region_registered')).code).toBe(3);
    const { code, out } = await region(repair);
    expect(code).toBe(0);
    expect(out).not.toContain('client.key.pem');
    expect(rainbond.sql('SELECT region_name, key_file FROM region_info')).toBe('rainbond\tfirst client.key.pem\\n');
  });

  test('updates the region’s address, domain and certificate even if the region has a different name', async () => {
    await rainbond.startFresh();
    rainbond.sql(
      "UPDATE region_info SET region_name = 'moved', url = 'https://10.0.0.101:8443', wsurl = 'ws://10.0.0.101:6060'",
    );
    expect((await region(repair)).code).toBe(0);
    rainbond.issue('second');
    const { code, out } = await region(repair, '10.0.0.10', 'b.example');
    expect(out).toContain('domain apps.lab.test, address 10.0.0.101, certificates');
    expect(code).toBe(0);
    expect(rainbond.sql('SELECT url, wsurl, httpdomain, tcpdomain, cert_file FROM region_info').split('\t')).toEqual([
      ...['https://10.0.0.10:8443', 'ws://10.0.0.10:6060', 'b.example', '10.0.0.10', 'second client.pem\\n'],
    ]);
  });

  test.each([
    ['10.0.0.101.nip.io', '10.0.0.102.nip.io'],
    ['set-in-the-console.example', 'set-in-the-console.example'],
  ])('the region’s domain %s becomes %s if the plan has no domain', async (before, after) => {
    await rainbond.startFresh();
    rainbond.sql(`UPDATE region_info SET httpdomain = '${before}'`);
    expect((await region(repair, '10.0.0.102', '')).code).toBe(0);
    expect(rainbond.sql('SELECT httpdomain FROM region_info')).toBe(after);
  });

  test('doesn’t modify a region that belongs to another cluster', async () => {
    await rainbond.startFresh();
    rainbond.sql("UPDATE region_info SET url = 'https://10.9.9.9:8443', tcpdomain = '10.9.9.9', cert_file = 'other'");
    expect((await region(repair)).code).toBe(3);
    expect(rainbond.sql('SELECT tcpdomain, cert_file FROM region_info')).toBe('10.9.9.9\tother');
  });

  test('an SQL error is shown without the statement', async () => {
    await rainbond.startFresh();
    rainbond.sql('DROP TABLE region_info');
    const { out } = await region('region_registered');
    expect(out).toMatch(/^Can't query the console's database: ERROR 1146.*region_info' doesn't exist\n$/);
  });
});

describe('the administrator account', () => {
  const setUp = 'set_up_accounts ours; accounts_settled; report_accounts';
  const done = 'Slipway created the administrator admin\nRegistration is closed\n';

  test('creates the administrator account and disables registration', async () => {
    await rainbond.startFresh();
    expect((await accounts('accounts_settled')).code).toBe(1);
    expect(await accounts(setUp)).toEqual({ code: 0, out: done });
  });

  test.each(['the region is down', 'the region is missing', 'only the account was written'])(
    'completes the administrator setup after a registration in which %s',
    async (fault) => {
      await rainbond.startFresh(fault === 'the region is missing');
      rainbond.region = 'down';
      expect((await accounts('set_up_accounts ours')).out).toContain('returned 500 for POST /console/users/register');
      rainbond.region = 'up';
      if (fault === 'only the account was written')
        rainbond.sql('DELETE FROM tenant_enterprise; DELETE FROM tenant_info; DELETE FROM enterprise_user_perm');
      expect((await region(repair)).code).toBe(0);
      expect((await accounts(`set_up_accounts ours || true; ${setUp}`)).out).toContain(done);
      expect(rainbond.sql('SELECT COUNT(*) FROM user_info; SELECT region_name FROM tenant_region')).toBe('1\nrainbond');
    },
  );

  test('creates no administrator if the Rainbond console already has accounts', async () => {
    await rainbond.startFresh();
    await accounts('set_up_accounts theirs');
    rainbond.sql('DELETE FROM console_sys_config');
    const before = rainbond.sql('SELECT * FROM user_info');
    const { code, out } = await accounts(setUp);
    expect(code).toBe(0);
    expect(out).toMatch(/already had accounts.*\nWarning: registration is open/);
    expect(rainbond.sql('SELECT * FROM user_info')).toBe(before);
  });

  test('recreates the administrator account after the database is emptied', async () => {
    await rainbond.startFresh();
    await accounts(setUp);
    await rainbond.startFresh();
    expect(readdirSync(maps)).toEqual(['slipway-rainbond-accounts']);
    expect(await accounts('accounts_settled')).toEqual({ code: 1, out: 'The Rainbond console has no accounts\n' });
  });
});

describe('the test application', () => {
  const deploy = (commands: string, password_file = 'ours') =>
    run(
      'verify/deploy-application',
      {
        ...{ console_url: rainbond.url, entry_url: '', image: 'goodrain.me/a/b', repository: 'a/b', folder: '.' },
        ...{ administrator: 'admin', password_file, port: 8080, not_empty: notEmptyCode, storage_class: 'shared' },
      },
      commands,
    );
  beforeEach(async () => {
    await rainbond.startFresh();
    await accounts('set_up_accounts ours');
  });

  test('replaces a leftover test application without affecting user applications', async () => {
    rainbond.sql(`INSERT INTO service_group (group_name, k8s_app, note) VALUES ('slipway-proof', 'shop', 'of a user')`);
    rainbond.region = 'without-queue';
    expect((await deploy('can_deploy; create_application amd64')).out).toMatch(/returned 507 for POST .*\/deploy/);
    rainbond.region = 'up';
    expect(await deploy('can_deploy; create_application amd64; application_runs "$(cat component-alias)"')).toEqual({
      code: 0,
      out: '',
    });
    expect(rainbond.sql('SELECT COUNT(*) FROM tenant_service')).toBe('1');
    expect((await deploy('can_deploy; remove_application')).code).toBe(0);
    expect(rainbond.sql('SELECT k8s_app FROM service_group')).toBe('shop');
  });

  test('skips the test application with a warning if the administrator password has changed', async () => {
    expect((await deploy('can_deploy || echo skipped', 'theirs')).out).toMatch(
      /Warning: Slipway can't sign in.*\nskipped\n/,
    );
  });

  test.each(['local-path Bound', 'shared Pending', ''])(
    'rejects a test application volume that is “%s”',
    async (claim) => {
      const { code, out } = await deploy(`kubectl() { printf %s '${claim}'; }; volume_has_class gr1`);
      expect(out).toContain(`should be Bound on StorageClass shared. Found: ${claim || 'no claim'}`);
      expect(code).toBe(1);
    },
  );
});
