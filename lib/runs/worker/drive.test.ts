import { spawnSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type TestDatabase, testDatabase } from '@/lib/store/testing';
import { HostFailure, withStrictMode } from '../ports/hosts-port';
import { requestRunCancel } from '../run-requests';
import { TestRun } from '../testing';
import { fakeRunbook } from '../testing/fake-runbook';
import { attemptsOf } from './attempt-row';

let database: TestDatabase;
beforeAll(async () => {
  database = await testDatabase();
}, 120_000);
afterAll(() => database.close());

const newRun = () => new TestRun(database.pool);

describe('drive', () => {
  it('runs observe, act and verify for each step in dependency order', async () => {
    const run = await newRun().create(fakeRunbook([{ id: 'b', needs: ['a'] }, { id: 'a' }]));
    const order: string[] = [];
    run.hosts.on = (point, _host, what) => void (point === 'start' && order.push(what));
    expect(await run.drive()).toEqual({ kind: 'finished', state: 'succeeded' });
    expect(order).toEqual(['a', 'b']);
    expect(await run.states()).toEqual({ 'a#1': 'succeeded', 'b#1': 'succeeded' });
  });

  it('skips the act script of a step that is up to date', async () => {
    const run = await newRun().create(fakeRunbook([{ id: 'a' }]));
    run.hosts.done.add('a');
    expect(await run.drive()).toMatchObject({ state: 'succeeded' });
    expect(await run.states()).toEqual({ 'a#1': 'satisfied' });
    expect(run.hosts.ran.size).toBe(0);
  });

  it('fails a step whose act script exits 0 but whose verification fails', async () => {
    const run = await newRun().create(fakeRunbook([{ id: 'a' }]));
    run.hosts.scripts.set('verify a', { exitCode: 1, stdout: 'port 6443 is closed\n' });
    expect(await run.drive()).toMatchObject({ state: 'failed' });
    const [attempt] = await attemptsOf(database.pool, run.runId);
    expect(attempt?.error).toMatchObject({ part: 'verify', code: 'exit', exitCode: 1, message: 'port 6443 is closed' });
  });

  it('verifies across a reboot that kills the script and refuses a login, until the deadline', async () => {
    const deadlineSeconds = { observe: 10, act: 10, verify: 0 };
    const run = await newRun().create(
      fakeRunbook([
        { id: 'a', reboots: true },
        { id: 'lost', reboots: true, deadlineSeconds },
      ]),
    );
    run.hosts.scripts.set('verify lost', { exitCode: 1 });
    run.hosts.scripts.set('verify a', (count) => {
      if (count === 2) throw new HostFailure('protocol', false, 'System is booting up');
      return { exitCode: count === 1 ? -1 : 0 };
    });
    await run.drive();
    expect(await run.states()).toEqual({ 'a#1': 'succeeded', 'lost#1': 'failed' });
    expect(run.hosts.ran.get('a')).toBe(1);
  });

  it('a step error includes the failed command, its line number, its output and a log link', async () => {
    const run = await newRun().create(fakeRunbook([{ id: 'a' }, { id: 'after', needs: ['a'] }, { id: 'free' }]));
    run.hosts.behaviours.set('a', {
      exitCode: 100,
      output: 'Reading package lists\nE: no such package\n',
      failed: { command: 'apt-get install -y keepalived', line: 7 },
    });
    expect(await run.drive()).toMatchObject({ state: 'failed' });
    const attempts = await attemptsOf(database.pool, run.runId);
    const error = attempts.find((attempt) => attempt.stepId === 'a')?.error;
    expect(error).toMatchObject({
      part: 'act',
      code: 'exit',
      exitCode: 100,
      command: 'apt-get install -y keepalived',
      line: 7,
    });
    expect(error?.message).toBe('Reading package lists\nE: no such package');
    const linked = (await run.lines()).find((line) => line.seq === error?.seq);
    expect(linked?.text).toBe('Reading package lists');
    expect(await run.states()).toMatchObject({ 'after#1': 'waiting', 'free#1': 'succeeded' });
  });

  it('fails verification if any command fails, not only the last', async () => {
    const run = await newRun().create(fakeRunbook([{ id: 'a' }]));
    await run.drive();
    expect([...run.hosts.strict]).toEqual(['verify a']);
    expect(spawnSync('bash', ['-c', withStrictMode("false | cat\necho 'All is well'")]).status).toBe(1);
  });

  it('reports the whole failed pipeline, not only its last command', async () => {
    const act = "set -e\nkubeadm init 2>&1 | sed -u 's/colour//'";
    const run = await newRun().create(fakeRunbook([{ id: 'a', act }]));
    run.hosts.behaviours.set('a', { exitCode: 1, failed: { command: "sed -u 's/colour//'", line: 2 } });
    await run.drive();
    const [attempt] = await attemptsOf(database.pool, run.runId);
    expect(attempt?.error).toMatchObject({ command: "kubeadm init 2>&1 | sed -u 's/colour//'", line: 2 });
  });

  it('redacts secrets in the failed command', async () => {
    const run = await newRun().create(
      fakeRunbook([{ id: 'a', act: 'join @{secret:token}' }], {
        secrets: [{ id: 'token', scope: 'run', kind: 'hex-32' }],
      }),
    );
    run.hosts.on = (point) => {
      const act = [...run.hosts.acts.values()][0];
      if (point !== 'started' || !act) return;
      act.end = { kind: 'exited', exitCode: 1, bytes: 0, failed: { command: act.start.script, line: 1, exitCode: 1 } };
    };
    expect(await run.drive()).toMatchObject({ state: 'failed' });
    const [attempt] = await attemptsOf(database.pool, run.runId);
    expect(attempt?.error?.command).toBe('join [redacted]');
  });

  it('fails after three observe errors, without running the act script', async () => {
    const run = await newRun().create(fakeRunbook([{ id: 'a' }]));
    run.hosts.scripts.set('observe a', { exitCode: 127, stdout: 'kubectl: not found\n' });
    expect(await run.drive()).toMatchObject({ state: 'failed' });
    const [attempt] = await attemptsOf(database.pool, run.runId);
    expect(attempt?.error).toMatchObject({
      part: 'observe',
      code: 'could-not-ask',
      exitCode: 127,
      message: 'kubectl: not found',
    });
    expect(run.hosts.scriptRuns.get('observe a')).toBe(3);
    expect(run.hosts.ran.size).toBe(0);
  });

  it('passes a step’s outputs to later steps, and stores them encrypted', async () => {
    const run = await newRun().create(
      fakeRunbook(
        [
          { id: 'a', outputs: [{ id: 'hash', read: 'read hash', secret: true }] },
          { id: 'b', needs: ['a'], act: 'join @{output:hash} @{secret:token}' },
        ],
        { secrets: [{ id: 'token', scope: 'run', kind: 'bootstrap-token' }] },
      ),
    );
    run.hosts.scripts.set('read hash', { stdout: 'sha256:abcdef0123\n' });
    expect(await run.drive()).toMatchObject({ state: 'succeeded' });
    const script = [...run.hosts.acts.values()].map((act) => act.start.script).find((text) => text.startsWith('join'));
    expect(script).toMatch(/^join sha256:abcdef0123 [a-z0-9]{6}\.[a-z0-9]{16}$/);
    const { rows } = await database.pool.query<{ sealed: string }>('SELECT sealed FROM run_value WHERE run_id = $1', [
      run.runId,
    ]);
    expect(rows).toHaveLength(2);
    for (const { sealed } of rows) expect(sealed).toMatch(/^sealed:/);
  });

  it('fails a step with an unresolved placeholder, and names it', async () => {
    const run = await newRun().create(fakeRunbook([{ id: 'a', act: 'join @{output:nowhere}' }]));
    expect(await run.drive()).toMatchObject({ state: 'failed' });
    const [attempt] = await attemptsOf(database.pool, run.runId);
    expect(attempt?.error).toMatchObject({ part: 'engine', code: 'not-rendered' });
    expect(attempt?.error?.message).toContain('output:nowhere');
  });

  it('uploads files before the act script, and records the byte count', async () => {
    const upload = { artifact: 'images/a.tar', path: '/tmp/a', sha256: '0', sizeBytes: 4096, decompress: false };
    const run = await newRun().create(fakeRunbook([{ id: 'a', uploads: [upload] }]));
    expect(await run.drive()).toMatchObject({ state: 'succeeded' });
    expect(run.hosts.uploads).toEqual([{ host: 'n1', artifact: 'images/a.tar' }]);
    expect((await attemptsOf(database.pool, run.runId))[0]?.uploadedBytes).toBe(4096);
  });

  it('serializes uploads of the same file to a host', async () => {
    const uploads = ['a.deb', 'b.deb'].map((artifact) => ({
      ...{ artifact, path: `/tmp/${artifact}` },
      ...{ sha256: '0', sizeBytes: 1, decompress: false },
    }));
    const run = await newRun().create(fakeRunbook(['a', 'b', 'c'].map((id) => ({ id, uploads }))));
    const writing = new Set<string>();
    run.hosts.on = async (point, _host, file) => {
      if (point !== 'upload') return;
      // On a real host, the second upload deletes the first one's temporary file.
      if (writing.has(file)) throw new HostFailure('command-failed', false, 'No such file or directory');
      writing.add(file);
      await sleep(100);
      writing.delete(file);
    };
    expect(await run.drive()).toMatchObject({ state: 'succeeded' });
    expect(run.hosts.ran.size).toBe(3);
  });

  it('refuses an upload from outside the bundle', async () => {
    const upload = { artifact: '../../etc/shadow', path: '/tmp/a', sha256: '0', sizeBytes: 1, decompress: false };
    const run = await newRun().create(fakeRunbook([{ id: 'a', uploads: [upload] }]));
    expect(await run.drive()).toMatchObject({ state: 'failed' });
    expect((await attemptsOf(database.pool, run.runId))[0]?.error).toMatchObject({
      part: 'upload',
      code: 'outside-bundle',
    });
    expect(run.hosts.uploads).toEqual([]);
  });

  it('runs at most four steps at once on a host', async () => {
    const run = await newRun().create(fakeRunbook(Array.from({ length: 9 }, (_, index) => ({ id: `s${index}` }))));
    expect(await run.drive()).toMatchObject({ state: 'succeeded' });
    expect(run.hosts.mostAtOnce).toBeLessThanOrEqual(4);
    expect(run.hosts.ran.size).toBe(9);
  });

  it('logs a lost and restored connection once, and runs the act script once', async () => {
    const run = await newRun().create(fakeRunbook([{ id: 'a' }]));
    let ended = () => {};
    run.hosts.behaviours.set('a', { output: 'one\ntwo\n', until: new Promise((resolve) => (ended = resolve)) });
    let dropped = 0;
    run.hosts.on = (point) => {
      if (point !== 'data' || dropped > 0) return;
      dropped += 1;
      run.hosts.away.add('n1');
      setTimeout(() => run.hosts.away.delete('n1'), 60);
      setTimeout(() => ended(), 120);
      throw new HostFailure('connection-lost', true, 'gone');
    };
    expect(await run.drive()).toMatchObject({ state: 'succeeded' });
    expect(run.hosts.ran.get('a')).toBe(1);
    expect(await run.output('a')).toEqual(['one', 'two']);
    const said = (await run.lines()).filter((line) => line.text.includes('connection to n1')).map((line) => line.text);
    expect(said).toEqual([
      'connection to n1 lost (connection-lost); trying again',
      expect.stringMatching(/^connection to n1 restored after \d\.\d s$/),
    ]);
  });

  it('gives up on a host that stays unreachable', async () => {
    const run = new TestRun(database.pool, undefined, {
      limits: {
        stepsPerHost: 4,
        uploadsAtOnce: 5,
        downloadsAtOnce: 2,
        patienceMs: 80,
        briefPatienceMs: 80,
        retryMs: { first: 5, longest: 10 },
        observeRetryMs: 5,
        transientPausesMs: [],
      },
    });
    await run.create(fakeRunbook([{ id: 'a' }, { id: 'b', host: 'n2' }]));
    run.hosts.away.add('n1');
    expect(await run.drive()).toMatchObject({ state: 'failed' });
    const attempts = await attemptsOf(database.pool, run.runId);
    expect(attempts[0]?.error).toMatchObject({ part: 'connection', code: 'unreachable' });
    expect(attempts[1]?.state).toBe('succeeded');
  });

  it('rechecks a step after a reboot interrupts its script, but never reruns the script automatically', async () => {
    for (const doneBefore of [true, false]) {
      const run = await newRun().create(fakeRunbook([{ id: 'a' }]));
      run.hosts.behaviours.set('a', { until: new Promise(() => {}) });
      run.hosts.on = (point) => {
        if (point !== 'started') return;
        if (doneBefore) run.hosts.done.add('a');
        setTimeout(() => run.hosts.reboot(), 20);
      };
      expect(await run.drive()).toMatchObject({ state: doneBefore ? 'succeeded' : 'failed' });
      expect(run.hosts.ran.get('a')).toBe(1);
      const [attempt] = await attemptsOf(database.pool, run.runId);
      expect(attempt?.state).toBe(doneBefore ? 'satisfied' : 'failed');
      if (!doneBefore) expect(attempt?.error).toMatchObject({ part: 'act', code: 'vanished' });
    }
  });

  it('cancelling stops the act script, keeps its output, and starts no further steps', async () => {
    const run = await newRun().create(fakeRunbook([{ id: 'a' }, { id: 'b', needs: ['a'] }]));
    run.hosts.behaviours.set('a', { output: 'working\n', until: new Promise(() => {}) });
    run.hosts.on = (point) => {
      if (point === 'data') void requestRunCancel(run.engine, run.runId);
    };
    expect(await run.drive()).toMatchObject({ state: 'cancelled' });
    expect(run.hosts.stopped).toEqual(['a']);
    expect(await run.states()).toEqual({ 'a#1': 'cancelled', 'b#1': 'waiting' });
    expect(await run.output('a')).toEqual(['working']);
  });

  it('stops an act script that was starting when the run was cancelled', async () => {
    const run = await newRun().create(fakeRunbook([{ id: 'a' }]));
    run.hosts.behaviours.set('a', { until: new Promise(() => {}) });
    // Delay the response until the driver has noticed the cancellation.
    run.hosts.on = async (point) => {
      if (point !== 'started') return;
      await requestRunCancel(run.engine, run.runId);
      await new Promise((resolve) => setTimeout(resolve, 2_500));
    };
    expect(await run.drive()).toMatchObject({ state: 'cancelled' });
    expect(run.hosts.stopped).toEqual(['a']);
  });

  it('logs a resume message after a lost driver, but not after a retry', async () => {
    const run = await newRun().create(fakeRunbook([{ id: 'a' }]));
    run.hosts.behaviours.set('a', { exitCode: 1 });
    const again = async (state: 'queued' | 'running', number: number) => {
      await run.drive();
      await database.pool.query('UPDATE run SET state = $2 WHERE id = $1', [run.runId, state]);
      await database.pool.query(
        `INSERT INTO attempt (run_id, step_id, number, state) VALUES ($1, 'a', $2, 'waiting')`,
        [run.runId, number],
      );
      await run.drive();
      return (await run.lines()).filter(({ text }) => text.startsWith('Slipway was restarted')).length;
    };
    expect(await again('queued', 2)).toBe(0);
    expect(await again('running', 3)).toBe(1);
  });

  it('the driver ignores a finished run', async () => {
    const run = await newRun().create(fakeRunbook([{ id: 'a' }]));
    await run.drive();
    expect(await run.drive()).toEqual({ kind: 'nothing-to-drive' });
  });
});
