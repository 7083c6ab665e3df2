import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { inOrder } from './export-shell';
import { goldenFiles } from './golden-files';
import { placeholder, render } from './render';
import { goldenRunbook as compiled } from './testing';

/**
 * A case is a folder: plan.yaml and facts.yaml in, everything that would reach a host out. To rewrite what comes out, and then
 * read the difference: UPDATE_GOLDEN=1 npx vitest run lib/runbook
 */
const golden = join(import.meta.dirname, 'golden');
/** Cases that have only the files that differ from those of another case. */
const like: Partial<Record<string, string>> = {
  'add-hosts': 'three-hosts-debian',
  ceph: 'nfs-pair',
  'etcd-hosts': 'three-hosts-debian',
  'existing-vip': 'rainbond-online',
  'external-nfs': 'rainbond-6',
  'image-layout': 'external-nfs',
  'mirrors-china': 'mirrors-company',
  'mirrors-company': 'one-host-alma',
  'mysql-pair': 'rainbond-three-hosts',
  'nfs-pair': 'nfs-server',
  'nfs-server': 'external-nfs',
  overrides: 'three-hosts-debian',
  'own-repositories': 'external-nfs',
  'rainbond-5.17': 'rainbond-6',
  'rainbond-6': 'three-hosts-debian',
  'rainbond-6-mirror': 'rainbond-6',
  'rainbond-three-hosts': 'rainbond-6',
  'shared-vip': 'vrrp-password',
  'upgrade-etcd-hosts': 'upgrade-kubernetes',
  'upgrade-existing': 'upgrade-kubernetes',
  'vrrp-password': 'three-hosts-debian',
};
/** The files that a case has. */
function keptOf(name: string): { path: string; content: string }[] {
  const all = goldenFiles(compiled(name));
  const base = like[name];
  if (base === undefined) return all;
  const known = new Map(goldenFiles(compiled(base)).map(({ path, content }) => [path, content]));
  return all.filter(({ path, content }) => known.get(path) !== content);
}
const update = process.env.UPDATE_GOLDEN === '1';
const rewrite = 'To accept it: UPDATE_GOLDEN=1 npx vitest run lib/runbook';
const cases = readdirSync(golden, { withFileTypes: true }).flatMap((entry) =>
  entry.isDirectory() ? [entry.name] : [],
);

function filesBelow(folder: string, base = ''): string[] {
  if (!existsSync(join(folder, base))) return [];
  return readdirSync(join(folder, base), { withFileTypes: true }).flatMap((entry) => {
    const path = join(base, entry.name);
    return entry.isDirectory() ? filesBelow(folder, path) : [path];
  });
}

const scratch = mkdtempSync(join(tmpdir(), 'slipway-golden-'));
afterAll(() => rmSync(scratch, { recursive: true }));
const hasShellcheck = (() => {
  try {
    execFileSync('shellcheck', ['--version'], { stdio: 'ignore' });
    return true;
  } catch {
    return false;
  }
})();

/** Every script of a runbook as a file, each content once. */
function scriptsOf(name: string): string[] {
  const contents = new Map<string, string>();
  for (const step of compiled(name).steps) {
    const rendered = render(step, { secrets: anything, outputs: anything });
    for (const part of ['observe', 'act', 'verify'] as const)
      contents.set(rendered[part], `${step.id.replace('/', '-')}.${part}`);
  }
  return [...contents].map(([text, file]) => {
    const path = `${name}-${file}.sh`;
    writeFileSync(join(scratch, path), `#!/bin/bash\nset -Eeuo pipefail\n${text}`);
    return path;
  });
}
const checked = new Set<string>();
/** Whether no script like it was checked: most cases differ in hosts, addresses and checksums only, which no shell looks into. */
function isNew(path: string): boolean {
  const text = readFileSync(join(scratch, path), 'utf8');
  const shape = text.replace(/\b[0-9a-f]{64}\b|\b\d+\.\d+\.\d+\.\d+\b|\b(?:node|web|db|api|gw|cp|w)-?\w*\d+\b/g, '·');
  if (checked.has(shape)) return false;
  checked.add(shape);
  return true;
}
const anything: Record<string, string> = new Proxy({}, { get: () => 'value' });

describe.each(cases)('%s', (name) => {
  test(`compiles to what golden/${name} holds`, () => {
    const folder = join(golden, name, 'out');
    const now = keptOf(name);
    if (update) {
      rmSync(folder, { recursive: true, force: true });
      for (const { path, content } of now) {
        mkdirSync(dirname(join(folder, path)), { recursive: true });
        writeFileSync(join(folder, path), content);
      }
    }
    expect(filesBelow(folder).sort(), rewrite).toEqual(now.map(({ path }) => path).sort());
    for (const { path, content } of now) {
      expect(content, `golden/${name}/out/${path} is not what compiles today. ${rewrite}`).toBe(
        readFileSync(join(folder, path), 'utf8'),
      );
    }
  });

  test('the same input gives the same bytes', () => {
    expect(compiled(name)).toEqual(compiled(name));
  });

  test('every need exists, and steps can be put in order', () => {
    const { steps } = compiled(name);
    const ids = steps.map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    for (const { id, needs } of steps) for (const need of needs) expect(ids, `${id} needs ${need}`).toContain(need);
    expect(inOrder(steps)).toHaveLength(steps.length);
  });

  test('every step observes, acts and verifies, on a host and in a phase of the runbook', () => {
    const runbook = compiled(name);
    for (const step of runbook.steps) {
      for (const part of ['observe', 'act', 'verify'] as const)
        expect(step[part].split('\n').length, `${part} of ${step.id}`).toBeGreaterThan(2);
      expect(runbook.hosts.map((host) => host.name)).toContain(step.host);
      expect(runbook.phases.map(({ id }) => id)).toContain(step.phase);
    }
  });

  test('a secret stands only in a file below /run/slipway, or in a file that only root can read', () => {
    for (const step of compiled(name).steps) {
      for (const file of step.files.filter(({ content }) => content.includes('@{secret:'))) {
        expect(file.mode, `${step.id} ${file.path}`).toBe('0600');
        if (!file.path.startsWith('/run/slipway/'))
          expect(file.path).toMatch(
            /^\/etc\/(keepalived\/keepalived\.conf|slipway\/nfs\/(password|users)|containerd\/certs\.d\/[^/]+\/hosts\.toml)$/,
          );
      }
      const scripts = [step.observe, step.act, step.verify, ...step.outputs.map(({ read }) => read)].join('\n');
      // in base64 it is the same for every shell, and reaches programs on their standard input
      expect(scripts.replaceAll(/@\{secret:[\w-]+\|base64\}/g, ''), step.id).not.toContain('@{secret:');
    }
  });

  test('every placeholder is a secret of the runbook, an output of an earlier step or a file of the step', () => {
    const runbook = compiled(name);
    const before = new Set<string>();
    for (const step of inOrder(runbook.steps)) {
      const text = [...step.files.map(({ content }) => content), step.observe, step.act, step.verify].join('\n');
      for (const [whole, kind, id = ''] of text.matchAll(placeholder)) {
        if (kind === 'secret')
          expect(
            runbook.secrets.map((secret) => secret.id),
            whole,
          ).toContain(id);
        if (kind === 'output') expect([...before], `${whole} in ${step.id}`).toContain(id);
        if (kind === 'sha256')
          expect(
            step.files.map(({ path }) => path),
            `${whole} in ${step.id}`,
          ).toContain(id);
      }
      for (const output of step.outputs) before.add(output.id);
    }
  });

  test('bash can read every script', () => {
    const scripts = scriptsOf(name);
    expect(scripts.length).toBeGreaterThan(compiled(name).steps.length > 1 ? 5 : 2);
    const { stderr } = spawnSync('bash', ['-c', 'for script; do bash -n "$script"; done', 'bash', ...scripts], {
      cwd: scratch,
      encoding: 'utf8',
    });
    expect(stderr).toBe('');
  });

  // SC1007: `a= b=` empties both; SC2016: single quotes on purpose; SC2043: a list of the plan's may have one item; SC2100: names with hyphens are no sums; SC2329, SC2317: functions called through wait_for
  test.skipIf(!hasShellcheck)('shellcheck has no warning', { timeout: 120_000 }, () => {
    const scripts = scriptsOf(name).filter(isNew);
    if (scripts.length === 0) return;
    const { status, stdout } = spawnSync(
      'shellcheck',
      ['-S', 'warning', '-f', 'gcc', '-e', 'SC1007,SC2016,SC2043,SC2100,SC2317,SC2329', ...scripts],
      {
        cwd: scratch,
        encoding: 'utf8',
      },
    );
    expect(stdout).toBe('');
    expect(status).toBe(0);
  });
});
