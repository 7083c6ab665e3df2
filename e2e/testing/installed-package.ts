import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, chownSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect } from '@playwright/test';
import { freePort } from '@/lib/hosts/testing/free-port';

const checkout = path.resolve('.');
/** UID and GID of the `nobody` user. */
const stranger = 65_534;
/**
 * Runs in a private mount namespace. Bind-mounts Node.js, PostgreSQL and the bundle where `nobody` can read them, then
 * hides the checkout behind an empty tmpfs.
 */
const withoutCheckout = `mount --bind "$1/dist" "$2/programs" && { [ -z "$3" ] || mount --bind "$3" "$2/bundle"; } &&
mount -t tmpfs none "$1" && shift 3 && exec setpriv --reuid=${stranger} --regid=${stranger} --clear-groups "$@"`;

export type PackagedConsole = { url: string; output: () => string; stop: () => Promise<unknown[]> };

/**
 * Installs the output of `./slipway pack` as a user with an empty home and no access to the checkout. Needs root to
 * switch users.
 */
export class InstalledPackage {
  readonly #folder = mkdtempSync(path.join(tmpdir(), 'slipway-package-'));
  readonly #bundle: string;

  /** @param bundle a folder to mount at `folder('bundle')` */
  constructor(bundle = '') {
    this.#bundle = bundle;
    chmodSync(this.#folder, 0o755);
    for (const name of ['home', 'programs', 'bundle']) mkdirSync(this.folder(name));
    chownSync(this.folder('home'), stranger, stranger);
  }

  folder(...names: string[]): string {
    return path.join(this.#folder, ...names);
  }

  /** Builds the package and returns its path. */
  pack(): string {
    return execFileSync('./slipway', ['pack', this.#folder], { encoding: 'utf8' }).trim();
  }

  install(file: string) {
    return this.run('npm', 'install', '-g', '--offline', `--prefix=${this.folder('home/.local')}`, file);
  }

  /** Runs a command as the unprivileged user in a minimal environment. */
  run(...words: string[]) {
    const { program, args, options } = this.#call(words);
    const { status, stdout, stderr } = spawnSync(program, args, { ...options, encoding: 'utf8', maxBuffer: 2 ** 26 });
    return { status, stdout, stderr };
  }

  /** Runs `slipway start` and waits until it prints its URL. */
  async start(): Promise<PackagedConsole> {
    const port = await freePort();
    const { program, args, options } = this.#call(['env', `SLIPWAY_PORT=${port}`, 'slipway', 'start']);
    const running: ChildProcess = spawn(program, args, options);
    let output = '';
    for (const stream of [running.stdout, running.stderr]) stream?.on('data', (chunk) => (output += chunk));
    const ended = once(running, 'exit');
    const stop = () => {
      running.kill('SIGTERM');
      return ended;
    };
    try {
      const there = () => running.exitCode !== null || /Slipway is at/.test(output);
      await expect.poll(there, { timeout: 100_000 }).toBe(true);
      expect(running.exitCode, output).toBeNull();
    } catch (error) {
      void stop();
      throw error;
    }
    return { url: `http://127.0.0.1:${port}`, output: () => output, stop };
  }

  remove(): void {
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #call(words: string[]) {
    const programs = ['node', 'postgresql'].map((name) => this.folder('programs', name, 'bin'));
    const own = [path.dirname(process.execPath), ...(process.env.PATH ?? '').split(':')];
    const outside = own.filter((one) => !one.startsWith(checkout));
    return {
      program: 'unshare',
      args: ['--mount', 'sh', '-c', withoutCheckout, 'sh', checkout, this.#folder, this.#bundle, ...words],
      options: {
        cwd: '/',
        env: {
          NODE_ENV: 'production' as const,
          HOME: this.folder('home'),
          LANG: 'en_US.UTF-8',
          PATH: [this.folder('home/.local/bin'), ...programs, ...outside].join(':'),
        },
      },
    };
  }
}
