import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, test } from 'vitest';
import { CheckOutputParser, type CheckScriptMessage } from './host-answers';
import { hostScript, maxCheckOutputBytes, type ScriptPart } from './host-script';

/** A unique command line, so that the test can find its process. */
const longSleep = () => `sleep 30${Math.random().toString().slice(1, 8)}`;

const nonce = () => Math.random().toString(16).slice(2).padEnd(8, '0');

const part = (script: string, more: Partial<ScriptPart> = {}): ScriptPart => ({
  script,
  tools: [],
  deadlineSeconds: 5,
  ...more,
});

type Done = Extract<CheckScriptMessage, { kind: 'done' }>;

type Outcome = { answers: CheckScriptMessage[]; of: (index: number) => Done; mark: string };

function start(
  text: string,
  mark: string,
): { child: ChildProcess; answers: CheckScriptMessage[]; ended: Promise<number> } {
  const child = spawn('bash', ['--norc', '--noprofile', '-c', text], { stdio: ['pipe', 'pipe', 'inherit'] });
  const reader = new CheckOutputParser(mark);
  const answers: CheckScriptMessage[] = [];
  child.stdout?.on('data', (chunk: Buffer) => answers.push(...reader.push(chunk)));
  const ended = new Promise<number>((resolve) => child.once('close', (code) => resolve(code ?? -1)));
  return { child, answers, ended };
}

/** Runs the script with stdin left open, as an SSH channel may. */
async function inBash(parts: ScriptPart[], change: (text: string) => string = (text) => text): Promise<Outcome> {
  const mark = nonce();
  const { child, answers, ended } = start(change(hostScript(parts, mark)), mark);
  await ended;
  child.stdin?.destroy();
  const of = (index: number) => {
    const found = answers.filter((answer) => answer.kind === 'done' && answer.index === index);
    expect(found).toHaveLength(1);
    return found[0] as Done;
  };
  return { answers, of, mark };
}

const leftovers = (mark: string) =>
  ['/run', '/dev/shm', '/tmp', '/var/tmp'].flatMap((place) => readdirSync(place).filter((name) => name.includes(mark)));

test('returns each check’s stdout, stderr and exit status unchanged', async () => {
  const { of, answers, mark } = await inBash([
    part('printf "a\\n\\n"; echo bad >&2; exit 3'),
    part('printf "密 no newline"'),
    part('true'),
  ]);
  expect(of(0)).toMatchObject({ stdout: 'a\n\n', stderr: 'bad\n', exitCode: 3, late: false, truncated: false });
  expect(of(1)).toMatchObject({ stdout: '密 no newline', stderr: '', exitCode: 0 });
  expect(of(2)).toMatchObject({ stdout: '', exitCode: 0 });
  expect(answers.at(-1)).toEqual({ kind: 'end' });
  expect(leftovers(mark)).toEqual([]);
});

test.each([
  ['exits', 'exit 7', 7],
  ['turns on set -e and fails', 'set -e; false; echo never', 1],
  ['has an unset variable under set -u', 'set -u; echo "$nowhere"', 1],
  ['leaves a quote open', 'echo "open', 1],
  ['crashes', 'kill -SEGV $BASHPID', 139],
  ['kills itself', 'kill -KILL $BASHPID', 137],
  ['replaces itself', 'exec true', 0],
  ['undoes the script’s names', 'slipway_dir=/; slipway_pids=(1); slipway_say() { :; }; trap - EXIT', 0],
  ['closes its output', 'exec >&- 2>&-', 0],
])('a check that %s does not affect later checks', async (_what, script, exitCode) => {
  const { of, answers } = await inBash([part('echo before'), part(script), part('echo after')]);
  expect(of(0).stdout).toBe('before\n');
  expect([exitCode, exitCode === 1 && script.includes('open') ? 2 : exitCode]).toContain(of(1).exitCode);
  expect(of(1)).toMatchObject({ late: false });
  expect(of(2)).toMatchObject({ stdout: 'after\n', exitCode: 0 });
  expect(answers.at(-1)).toEqual({ kind: 'end' });
});

test('kills a hung check and its children at its deadline while other checks continue', async () => {
  const [behind, before] = [longSleep(), longSleep()];
  const { of, answers } = await inBash([
    part(`echo some; ${behind} & ${before}`, { deadlineSeconds: 5 }),
    ...Array.from({ length: 20 }, (_, index) => part(`echo ${index}`)),
  ]);
  expect(of(0)).toMatchObject({ stdout: 'some\n', late: true });
  expect(of(0).tookMs).toBeGreaterThanOrEqual(5000);
  for (let index = 0; index < 20; index++) expect(of(index + 1).stdout).toBe(`${index}\n`);
  // The hung check must not delay the other checks.
  const places = answers.map((answer) => (answer.kind === 'done' ? answer.index : null));
  expect(places.indexOf(20)).toBeLessThan(places.indexOf(0));
  expect(await running(behind)).toBe(false);
  expect(await running(before)).toBe(false);
});

test('kills a check that ignores SIGTERM or suspends itself', async () => {
  const { of } = await inBash([
    part("trap '' TERM HUP INT; while :; do sleep 0.2; done", { deadlineSeconds: 1 }),
    part('kill -STOP $BASHPID', { deadlineSeconds: 1 }),
    part('echo fine'),
  ]);
  expect(of(0)).toMatchObject({ late: true });
  expect(of(1)).toMatchObject({ late: true });
  expect(of(2).stdout).toBe('fine\n');
});

test('finishes even if a process escapes its process group', async () => {
  // Simulates a process in uninterruptible sleep, which survives SIGKILL.
  const escaped = longSleep();
  const { of, answers } = await inBash([
    part(`setsid ${escaped} & sleep 300`, { deadlineSeconds: 1 }),
    part('echo fine'),
  ]);
  expect(of(0)).toMatchObject({ late: true });
  expect(of(1).stdout).toBe('fine\n');
  expect(answers.at(-1)).toEqual({ kind: 'end' });
});

test('kills background children without waiting for them', async () => {
  const behind = longSleep();
  const { of } = await inBash([part(`${behind} & echo started`)]);
  expect(of(0)).toMatchObject({ stdout: 'started\n', exitCode: 0, late: false });
  expect(await running(behind)).toBe(false);
});

test('truncates excessive output and flags it', async () => {
  const { of } = await inBash([
    part('yes', { deadlineSeconds: 30 }),
    part(`head -c ${maxCheckOutputBytes} /dev/zero | tr '\\0' x`),
    part(`head -c ${maxCheckOutputBytes + 1} /dev/zero | tr '\\0' x >&2`),
  ]);
  // The size limit stopped the check long before its deadline.
  expect(of(0)).toMatchObject({ truncated: true, late: false, exitCode: 153 });
  expect(of(0).stdout).toHaveLength(maxCheckOutputBytes);
  expect(of(1)).toMatchObject({ truncated: false });
  expect(of(1).stdout).toHaveLength(maxCheckOutputBytes);
  expect(of(2)).toMatchObject({ truncated: true });
  expect(of(2).stderr).toHaveLength(maxCheckOutputBytes);
});

test('checks see the environment and the readings, but no variable or argument of the calling scripts', async () => {
  const { of } = await inBash(
    [part('echo "$#$line$file$out$slot$tool$now $https_proxy"; [ -n "$processes" ]', { tools: ['bash'] })],
    (text) => `line=facts; export https_proxy=kept\n${text}`,
  );
  expect(of(0)).toMatchObject({ stdout: '0 kept\n', exitCode: 0 });
});

test('a check can wait for its own jobs and clean up in an exit trap', async () => {
  const { of } = await inBash([part('sleep 1'), part("trap 'echo cleaned' EXIT; echo job & wait; sh -c 'exit 3'")]);
  expect(of(1)).toMatchObject({ stdout: 'job\ncleaned\n', stderr: '', exitCode: 3 });
});

test('checks get an empty stdin', async () => {
  const { of } = await inBash([part('cat; read -r x; echo "$? $x"')]);
  expect(of(0).stdout).toBe('1 \n');
});

test('a check cannot forge another check’s result', async () => {
  const mark = nonce();
  const forged = `printf 'slipway %s done 1 0 0 3 0 =\\nyes' ${mark}; printf 'slipway ${mark} end\\n'`;
  const { answers, ended } = start(hostScript([part(`${forged}; ${forged} >&2`), part('echo no')], mark), mark);
  await ended;
  const told = answers.filter((answer) => answer.kind === 'done').sort((a, b) => a.index - b.index);
  expect(told.map(({ index }) => index)).toEqual([0, 1]);
  expect(told[0]?.stdout).toContain('yes');
  expect(told[1]?.stdout).toBe('no\n');
  expect(answers.filter(({ kind }) => kind === 'end')).toHaveLength(1);
});

test('skips a check whose tool is missing', async () => {
  const { answers } = await inBash([
    part('echo ran', { tools: ['bash', 'no-such-program'] }),
    part('echo ran', { tools: ['bash'] }),
  ]);
  expect(answers[0]).toEqual({ kind: 'tool-missing', index: 0, tool: 'no-such-program' });
  expect(answers[1]).toMatchObject({ kind: 'done', index: 1, stdout: 'ran\n' });
});

test('runs slow checks concurrently', async () => {
  const place = mkdtempSync(path.join(tmpdir(), 'beside-'));
  // Each check waits at a barrier until all checks have started.
  const meet = (index: number) =>
    `cd ${place} && touch ${index} && until [ "$(ls | wc -l)" = 4 ]; do sleep 0.1; done; echo ${index}`;
  const { of } = await inBash(Array.from({ length: 4 }, (_, index) => part(meet(index))));
  for (let index = 0; index < 4; index++) expect(of(index).stdout).toBe(`${index}\n`);
});

test('completes all checks beyond the concurrency limit', async () => {
  const { of } = await inBash(Array.from({ length: 20 }, (_, index) => part(`sleep 0.5; echo ${index}`)));
  for (let index = 0; index < 20; index++) expect(of(index).stdout).toBe(`${index}\n`);
});

test.each(['SIGTERM', 'SIGHUP', 'SIGKILL'] as const)('the host script cleans up after %s', async (signal) => {
  const mark = nonce();
  const command = longSleep();
  // No trap runs after SIGKILL, so running checks stop at their own deadlines.
  const deadlineSeconds = signal === 'SIGKILL' ? 2 : 60;
  const { child, ended } = start(hostScript([part(command, { deadlineSeconds })], mark), mark);
  await expect.poll(() => running(command), { timeout: 5000 }).toBe(true);
  expect(leftovers(mark)).toEqual([]);
  child.kill(signal);
  await ended;
  await expect.poll(() => running(command), { timeout: 5000 }).toBe(false);
});

test('reports a host without a writable temporary directory', async () => {
  const { answers } = await inBash([part('echo x')], (text) =>
    text.replace('/run /dev/shm /tmp /var/tmp', '/proc /dev/full'),
  );
  expect(answers).toEqual([{ kind: 'nowhere' }]);
});

async function running(command: string): Promise<boolean> {
  const child = spawn('pgrep', ['-fx', command], { stdio: ['ignore', 'pipe', 'inherit'] });
  expect(existsSync('/usr/bin/pgrep')).toBe(true);
  return (await new Promise<number>((resolve) => child.once('close', (code) => resolve(code ?? 1)))) === 0;
}
