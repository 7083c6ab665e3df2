import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import fc from 'fast-check';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { rainbondSchema } from '@/lib/plan/schema';
import { CompileError } from '../../compile-error';
import { render } from '../../render';
import type { Runbook, Step } from '../../runbook';
import { choices, planWith, targetOf } from '../testing';
import { compileConsoleMigration, compileConsoleRollback, dockerConsoleDefaults } from './migrate-console';

const rainbond = rainbondSchema.parse({ kind: '5.17' });
const external = choices.database.find(({ kind }) => kind === 'external');
const plan = planWith({ database: external, rainbond });
const old = { ...dockerConsoleDefaults, host: plan.hosts[1]?.name ?? '' };
const values = {
  secrets: { 'database-password': 'lab\'s "$pw"\\' },
  outputs: {
    'migration-kubeconfig': 'apiVersion: v1\n',
    'console-image': 'registry.example/goodrain/rainbond:v5.17.3-release-allinone',
  },
};

test('refuses to migrate the Rainbond console to the built-in database', () => {
  const builtIn = planWith({ database: choices.database[0], rainbond });
  expect(() => compileConsoleMigration(targetOf(builtIn), old)).toThrow(CompileError);
});

test('writes the database password only to temporary root-only files', () => {
  const { steps, secrets } = compileConsoleMigration(targetOf(plan), old);
  const naming = steps.filter((step) => JSON.stringify(step).includes('secret:database-password'));
  expect(naming.map(({ action }) => action)).toEqual(['console-component']);
  for (const { files, observe, act, verify } of naming) {
    expect(files.every(({ path: at, mode }) => at.startsWith('/run/slipway/') && mode === '0600')).toBe(true);
    expect(observe + act + verify).not.toContain('@{secret');
  }
  expect(secrets.map(({ id }) => id)).toEqual(['database-password']);
});

test('migration and rollback need the stored kubeconfig, and only migration needs the password', () => {
  const target = targetOf(plan, { runner: { host: 'node-1', kubeconfig: 'secret', zstd: false } });
  const ids = (compile: typeof compileConsoleMigration) => compile(target, old).secrets.map(({ id }) => id);
  expect(ids(compileConsoleMigration)).toEqual(['database-password', 'kubeconfig']);
  expect(ids(compileConsoleRollback)).toEqual(['kubeconfig']);
});

/** Docker and kubectl stubs. They store their state in files, and `exec` runs the command with a folder as /app. */
const docker = `#!/usr/bin/env bash
cd "$LAB/docker"
case $1 in
  container) case $4 in
    *Running*) cat running ;;
    *RestartPolicy*) sed '/:/!s/$/:0/' restart ;;
    *AutoRemove*) cat temporary ;;
    *Mounts*) cat mounted ;;
  esac ;;
  exec) shift 2
    PATH=$PWD:$PATH RELEASE_DESC=$(cat release) HOME_DIR=$PWD exec "\${@//\\/app/$PWD}" ;;
  update) echo "\${2#--restart=}" > restart ;;
  stop) [ ! -e stuck ] && echo false > running ;;
  start) echo true > running ;;
esac`;
const kubectl = `#!/usr/bin/env bash
cd "$LAB/cluster"
shift "$([ "$1" = -n ] && echo 2 || echo 0)"
case $1 in
  apply) cp "$3" component.yaml ;;
  create) [ ! -e component.yaml ] && cat > claim.yaml ;;
  patch) cp "\${@: -1}" patch.json ;;
  annotate) echo "\${5#*=}" > state ;;
  delete) rm -f component.yaml state ;;
  get) case "$*" in
    *uiDatabase*) [ ! -f patch.json ] || echo 10.0.0.51 ;;
    *rainbondclusters*) [ -f rainbond ] ;;
    *console-move*) [ ! -f state ] || cat state ;;
    *rbdcomponents*) cat mark 2>/dev/null || [ ! -f component.yaml ] || echo true ;;
    *storageclass*) echo "$3" ;;
    *persistentvolumeclaims*) [ ! -f claim.yaml ] || echo "$3" ;;
    *readyReplicas*) echo 1 ;;
  esac ;;
  exec) shift 6
    [ ! -e lines ] || exec < <(sed -n "1,$(cat lines)p")
    HOME_DIR=$PWD exec "\${@//\\/app/$PWD}" ;;
esac`;

describe('on a host with Docker and a cluster', { timeout: 300_000 }, () => {
  let lab: string;
  let server: Server;
  let port: number;
  /** The number of copies during which a user is added to the old console. */
  let busyCopies: number;
  let requests: string[];
  const saved = 'lib/slipway/console-migration';
  const write = (name: string, text: string) => writeFileSync(path.join(lab, name), text, { mode: 0o755 });
  const read = (name: string) => readFileSync(path.join(lab, name), 'utf8').trim();
  const exists = (name: string) => existsSync(path.join(lab, name));
  function sql(side: string, statement: string, ...parameters: (string | Uint8Array | null)[]) {
    const database = new DatabaseSync(path.join(lab, side, 'data/db.sqlite3'));
    database.exec('PRAGMA synchronous = OFF');
    const rows = database.prepare(statement).all(...parameters);
    database.close();
    return rows;
  }
  const addUser = (side: string, name: string) => sql(side, 'INSERT INTO user_info (name) VALUES (?)', name);
  const users = (side: string) => sql(side, 'SELECT name FROM user_info ORDER BY ID').map(({ name }) => name);

  beforeAll(async () => {
    server = createServer(async (request, response) => {
      requests.push(`${request.url} ${Buffer.concat(await request.toArray())}`);
      if (exists(`${saved}/database.jsonl`) && busyCopies > 0) addUser('docker', `late-${busyCopies--}`);
      response.end(`response to ${request.url}`);
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    port = (server.address() as AddressInfo).port;
  });
  afterAll(() => void server.close());
  beforeEach(() => {
    lab = mkdtempSync(path.join(tmpdir(), 'slipway-console-'));
    busyCopies = 0;
    requests = [];
    for (const [name, text] of Object.entries({
      'bin/docker': docker,
      'bin/kubectl': kubectl,
      'docker/running': 'true',
      'docker/restart': 'always',
      'docker/temporary': 'false',
      'docker/mounted': `${lab}/docker/data`,
      'docker/release': 'v5.17.3-release',
      'docker/ui/manage.py': '',
      'docker/data/media/logo.png': 'logo',
      'cluster/rainbond': '',
      'cluster/data/db.sqlite3': '',
      'cluster/region/ssl/ca.pem': 'this CA\n',
    })) {
      mkdirSync(path.dirname(path.join(lab, name)), { recursive: true });
      write(name, text);
    }
    mkdirSync(path.join(lab, 'run'));
    for (const side of ['docker', 'cluster']) {
      sql(side, 'CREATE TABLE user_info (ID integer PRIMARY KEY, name, note)');
      sql(side, 'CREATE TABLE region_info (ID integer PRIMARY KEY, region_name, url, ssl_ca_cert)');
    }
    sql('cluster', 'CREATE UNIQUE INDEX names ON user_info (name)');
    addUser('docker', 'wei');
    for (const name of ['stranger', 'wei']) addUser('cluster', name);
  });
  afterEach(() => rmSync(lab, { recursive: true, force: true }));

  const runbook = (compile: typeof compileConsoleMigration): Runbook =>
    compile(targetOf(plan, { entryAddress: '127.0.0.1' }), { ...old, dataFolder: `${lab}/docker/data`, port });

  /** Runs a step's script with the test folder as the host's file system. */
  function run(step: Step, part: 'observe' | 'act' | 'verify'): Promise<{ code: number; out: string }> {
    const rendered = render(step, values);
    const local = (text: string) =>
      text
        .replaceAll('/run/slipway', `${lab}/run/slipway`)
        .replaceAll('/var/lib/slipway', `${lab}/lib/slipway`)
        .replaceAll(':8080/', `:${port}/`)
        .replace(/export PATH=\S+/, `export PATH=${lab}/bin:/usr/bin:$PATH`);
    for (const { path: at, content } of rendered.files) {
      mkdirSync(path.dirname(local(at)), { recursive: true });
      writeFileSync(local(at), content);
    }
    // Asynchronous, because the fake Rainbond console runs in this process.
    return new Promise((resolve) => {
      execFile(
        'bash',
        ['-c', `set -Eeuo pipefail\n${local(rendered[part])}`],
        { env: { ...process.env, LAB: lab, PORT: String(port), REGION_URL: `https://127.0.0.1:${port}` } },
        (error, stdout, stderr) => resolve({ code: error ? Number(error.code ?? -1) : 0, out: stdout + stderr }),
      );
    });
  }

  /** Runs steps like the engine: skips those that are up to date and stops at the first failure. */
  async function carryOut({ steps }: Runbook): Promise<{ action: string; out: string } | null> {
    for (const step of steps) {
      const asked = await run(step, 'observe');
      if (asked.code === 0) continue;
      if (asked.code !== 1) return { action: step.action, out: asked.out };
      for (const part of ['act', 'verify'] as const) {
        const did = await run(step, part);
        if (did.code !== 0) return { action: step.action, out: did.out };
      }
    }
    return null;
  }

  const move = () => carryOut(runbook(compileConsoleMigration));
  const rollBack = () => carryOut(runbook(compileConsoleRollback));

  test('saves and replaces existing rows, copies files, then stops the old container and disables its restart', async () => {
    expect(await move()).toBeNull();
    expect(users('cluster')).toEqual(['wei']);
    expect(
      read(`${saved}/${readdirSync(path.join(lab, saved)).find((name) => name.startsWith('replaced-'))}`),
    ).toContain('stranger');
    expect(read('cluster/data/media/logo.png')).toBe('logo');
    expect([read('docker/running'), read('docker/restart')]).toEqual(['false', 'no']);
    const component = read('cluster/component.yaml');
    expect(component).toContain('image: "registry.example/goodrain/rainbond:v5.17.3-release-allinone"');
    expect(component).toContain('slipway.io/console-move-begin: started');
    expect(component).toContain(String.raw`value: "lab's \"$pw\"\\"`);
    expect(JSON.parse(read('cluster/patch.json'))).toMatchObject({
      spec: { uiDatabase: { host: '10.0.0.51', password: 'lab\'s "$pw"\\' } },
    });
  });

  test('creates a shared claim before a 6.x console, and keeps it on a retry', async () => {
    const six = planWith({
      database: external,
      rainbond: rainbondSchema.parse({ kind: '6.x', console: false, sharedVolumes: true }),
    });
    const step =
      compileConsoleMigration(targetOf(six), old).steps.find(({ action }) => action === 'console-component') ??
      expect.fail('no step');
    expect([await run(step, 'act'), await run(step, 'act')]).toMatchObject([{ code: 0 }, { code: 0 }]);
    expect(read('cluster/claim.yaml')).toMatch(/rbd-app-ui-data.*migrated-console.*ReadWriteMany/s);
  });

  test('copies any value unchanged, and skips tables and columns of earlier releases', async () => {
    const value = fc.option(fc.oneof(fc.string({ unit: 'grapheme' }), fc.uint8Array({ minLength: 1 })));
    for (const note of ['"end"\n', '%s ?', ...fc.sample(value, { numRuns: 40, seed: 7 })])
      sql('docker', 'INSERT INTO user_info (note) VALUES (?)', note);
    const rows = sql('docker', 'SELECT * FROM user_info');
    sql('docker', 'ALTER TABLE user_info ADD obsolete');
    sql('docker', 'CREATE TABLE obsolete AS SELECT 1');
    expect(await move()).toBeNull();
    expect(sql('cluster', 'SELECT * FROM user_info')).toEqual(rows);
  });

  test('changes only this cluster’s region to the Service address', async () => {
    const entry = `http://127.0.0.1:${port}`;
    for (const ca of ['other CA', 'this CA'])
      sql('docker', "INSERT INTO region_info VALUES (NULL, 'r', ?, ?)", entry, ca);
    expect(await move()).toBeNull();
    expect(sql('cluster', 'SELECT url FROM region_info')).toEqual([
      { url: entry },
      { url: `https://127.0.0.1:${port}` },
    ]);
  });

  test('sends the cloud adaptor’s backup to the new console', async () => {
    write('docker/cloudadaptor', '');
    expect(await move()).toBeNull();
    expect(requests).toContainEqual(expect.stringMatching(/\/recover .*name="file".*response to \S+\/backup/s));
  });

  test('repeats the copy while the old database changes, at most three times', async () => {
    busyCopies = 4;
    expect((await move())?.out).toContain('changed during each of 3 copies');
    expect(read('docker/running')).toBe('true');
    rmSync(path.join(lab, saved, 'database.jsonl'));
    expect(await move()).toBeNull();
    expect(users('cluster')).toEqual(['wei', 'late-4', 'late-3', 'late-2', 'late-1']);
  });

  test.each([
    ['table user_info, ID 2', () => addUser('docker', 'wei')],
    ['export is incomplete', () => write('cluster/lines', '4')],
  ])('a failed import changes nothing: %s', async (message, prepare) => {
    prepare();
    expect((await move())?.out).toContain(message);
    expect(users('cluster')).toEqual(['stranger', 'wei']);
    expect(read('docker/running')).toBe('true');
  });

  test('after an interruption, copies later changes and remembers the restart policy', async () => {
    write('docker/restart', 'on-failure:5');
    write('docker/stuck', '');
    expect(await move()).toMatchObject({ action: 'console-switch' });
    rmSync(path.join(lab, 'docker/stuck'));
    addUser('docker', 'li');
    expect(await move()).toBeNull();
    expect(users('cluster')).toEqual(['wei', 'li']);
    expect(await rollBack()).toBeNull();
    expect(read('docker/restart')).toBe('on-failure:5');
  });

  test('rollback restores the restart policy of a container that was never stopped', async () => {
    write('docker/stuck', '');
    await move();
    expect(read('docker/restart')).toBe('no');
    expect(await rollBack()).toBeNull();
    expect(read('docker/restart')).toBe('always');
  });

  test('a container that stopped after an interrupted move does not count as moved', async () => {
    write('docker/stuck', '');
    await move();
    write('docker/running', 'false');
    const book = runbook(compileConsoleMigration);
    expect((await carryOut({ ...book, steps: book.steps.slice(-1) }))?.out).toContain('may have newer data');
  });

  test('a repeated migration never overwrites the moved console', async () => {
    await move();
    addUser('cluster', 'li');
    expect(await move()).toBeNull();
    write('docker/running', 'true');
    expect((await move())?.out).toContain('already moved');
    expect(users('cluster')).toEqual(['wei', 'li']);
  });

  test.each([
    ['a platform restore removed the new console', () => rmSync(path.join(lab, 'cluster/component.yaml'))],
    [
      'an earlier release moved the console',
      () => {
        rmSync(path.join(lab, saved, `moved-${old.container}`));
        for (const name of ['rows.new', 'restart-policy']) write(`${saved}/${name}`, 'no');
      },
    ],
  ])('refuses another copy until a rollback, after %s', async (_, prepare) => {
    write('docker/restart', 'no');
    await move();
    addUser('cluster', 'li');
    rmSync(path.join(lab, 'cluster/state'));
    prepare();
    for (const running of ['false', 'true']) {
      write('docker/running', running);
      expect(await move()).toEqual({ action: 'console-inspect', out: expect.stringContaining('already moved') });
    }
    expect(users('cluster')).toEqual(['wei', 'li']);
    expect(await rollBack()).toBeNull();
    expect(await move()).toBeNull();
    expect(users('cluster')).toEqual(['wei']);
  });

  test('keeps the rows of tables that the old console does not have', async () => {
    sql('cluster', 'CREATE TABLE wp_posts AS SELECT 7 AS id');
    expect(await move()).toBeNull();
    expect(sql('cluster', 'SELECT id FROM wp_posts')).toEqual([{ id: 7 }]);
  });

  test.each([
    ['is not running', 'running', 'false'],
    ['was started with --rm', 'temporary', 'true'],
    ['is a Rainbond quick install', 'k3s', ''],
    ['runs Rainbond v6.9.3', 'release', 'v6.9.3'],
    ['stores its data in /srv/other', 'mounted', '/srv/other'],
  ])('refuses a container that %s', async (message, name, text) => {
    write(`docker/${name}`, text);
    expect(await move()).toEqual({ action: 'console-inspect', out: expect.stringContaining(message) });
  });

  test('refuses to replace an existing Rainbond console in the cluster', async () => {
    write('cluster/mark', 'false');
    const failed = await carryOut(runbook(compileConsoleMigration));
    expect(failed).toMatchObject({ action: 'console-component' });
    expect(failed?.out).toContain('already has a Rainbond console');
  });

  test('fails on a cluster without Rainbond', async () => {
    rmSync(path.join(lab, 'cluster/rainbond'));
    const failed = await carryOut(runbook(compileConsoleMigration));
    expect(failed).toMatchObject({ action: 'console-access' });
  });

  test('rollback starts the old container with its restart policy and removes the new component', async () => {
    expect(await carryOut(runbook(compileConsoleMigration))).toBeNull();
    expect(await carryOut(runbook(compileConsoleRollback))).toBeNull();
    expect(read('docker/running')).toBe('true');
    expect(read('docker/restart')).toBe('always');
    expect(existsSync(path.join(lab, 'cluster/component.yaml'))).toBe(false);
    // A second rollback makes no changes.
    for (const step of runbook(compileConsoleRollback).steps) expect((await run(step, 'observe')).code).toBe(0);
  });
});
