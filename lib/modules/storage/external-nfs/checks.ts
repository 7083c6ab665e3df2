import type { Writable } from 'node:stream';
import type { PlanHost } from '@/lib/plan/schema';
import { notRun, type Outcome, type ProbeCheck } from '@/lib/preflight/check';
import { runsPods } from '@/lib/preflight/checks/applies';
import type { Probe, ProbeSession } from '@/lib/preflight/probe';
import { onEach, runServiceChecks } from '@/lib/preflight/probes/services/answer';
import { checksOf } from '@/lib/preflight/probes/services/probe-check';
import { connectFromHost, NoConnection } from '@/lib/preflight/probes/services/reach';
import { warnIfInstalled } from '@/lib/preflight/probes/services/warn-if-installed';
import { quote } from '@/lib/text/quote';
import { exportScript, mountNfs, parseExportTestOutput } from './checks/export-script';
import {
  evaluateExportSpace,
  evaluateFileLocking,
  evaluateMount,
  evaluateNfsPorts,
  evaluateNfsVersions,
  evaluateSquash,
  evaluateSyncLatency,
} from './checks/judge';
import { type NfsVersion, nfsPort, rpcbindPort, versionsOf } from './checks/versions';

/** The kubelet mounts NFS volumes on any node that runs pods, even without Rainbond. */
const usesNfs: ProbeCheck['appliesTo'] = (context, host) =>
  context.plan.storage.kind === 'external-nfs' && runsPods(context, host);

const check = checksOf('nfs', 'storage', usesNfs);

type Nfs = { server: string; path: string; version: string };

const by =
  (command: (nfs: Nfs) => string): ProbeCheck['byHand'] =>
  ({ plan: { storage } }) =>
    storage.kind === 'external-nfs' ? command(storage) : '';

const mounted = (then: string) =>
  by(
    ({ server, path, version }) =>
      `mkdir -p /run/nfs-check && mount -t nfs -o vers=${version} ${quote(`${server}:${path}`)} /run/nfs-check\n${then}\numount /run/nfs-check && rmdir /run/nfs-check`,
  );

const nfsChecks: ProbeCheck[] = [
  check(
    'nfs.ports',
    'NFS: TCP 2049; rpcbind 111 for version 3 (RFC 1833)',
    by(({ server }) => `rpcinfo -p ${quote(server)}`),
  ),
  check(
    'nfs.versions',
    'RFC 1813, 7530, 8881: a NULL call for each version',
    by(({ server }) => `rpcinfo -t ${quote(server)} nfs 3; rpcinfo -t ${quote(server)} nfs 4`),
  ),
  check('nfs.mount', 'mount(8), as used by the kubelet', mounted('ls -la /run/nfs-check')),
  check(
    'nfs.squash',
    'exports(5): no_root_squash, no_all_squash',
    mounted(
      'touch /run/nfs-check/x && chown 12345:12345 /run/nfs-check/x && stat -c %u:%g /run/nfs-check/x; rm /run/nfs-check/x',
    ),
  ),
  check(
    'nfs.lock',
    'flock(2) from two hosts',
    mounted('flock -n /run/nfs-check/x sleep 30   # and the same on another host meanwhile'),
  ),
  check(
    'nfs.fsync',
    'Slipway’s threshold: 20 ms per write',
    mounted('dd if=/dev/zero of=/run/nfs-check/x bs=4k count=50 oflag=dsync; rm /run/nfs-check/x'),
  ),
  check('nfs.space', 'Rainbond docs: 40 GB free', mounted('df -h /run/nfs-check')),
];

type External = Extract<ProbeSession['context']['plan']['storage'], { kind: 'external-nfs' }>;
/** Returns a script that defines the Bash function `mount_export` (see mount.sh). */
export type Mount = (storage: External) => string;

const asked = ['nfs.ports', 'nfs.versions'];
const used = nfsChecks.map(({ id }) => id).filter((id) => !asked.includes(id));

/** Tests the export's versions, mounting, writing and locking from each host that will use it. */
export const nfsProbeOf = (mount: Mount): Probe => ({
  id: 'nfs',
  checks: nfsChecks,
  deadlineSeconds: 70,
  stage: 2,
  run: async (session) => {
    const { storage } = session.context.plan;
    if (storage.kind !== 'external-nfs') return;
    const hosts = session.hosts.filter((host) => usesNfs(session.context, host));
    const failed = new Map<string, string | null>();
    await onEach(session, hosts, 16, (host) =>
      runServiceChecks(session, host, asked, async (say) => {
        failed.set(host.name, 'nfs.ports');
        const ports = await lookAtPorts(session, host, storage);
        say('nfs.ports', ports);
        if (ports.state !== 'passed') return 'nfs.ports';
        const open = () => connectFromHost(session.on(host), storage.server, nfsPort, { signal: session.signal });
        const versions = evaluateNfsVersions(await versionsOf(open, session.signal), storage.version);
        say('nfs.versions', versions);
        failed.set(host.name, versions.state === 'passed' ? null : 'nfs.versions');
        return null;
      }),
    );
    const able = hosts.filter((host) => failed.get(host.name) === null);
    for (const host of hosts.filter((one) => !able.includes(one))) {
      await runServiceChecks(session, host, used, async () => failed.get(host.name) ?? 'nfs.ports');
    }
    await mountTogether(session, able, storage, mount);
  },
});

export const nfsProbe = nfsProbeOf(({ server, path, version }) => mountNfs(server, path, version));

async function lookAtPorts(session: ProbeSession, host: PlanHost, storage: External): Promise<Outcome> {
  if (!storage.server || !storage.path) return notRun('incomplete', { what: 'address' });
  const failed = new Map<number, string>();
  for (const port of storage.version === '3' ? [nfsPort, rpcbindPort] : [nfsPort]) {
    try {
      (await connectFromHost(session.on(host), storage.server, port, { signal: session.signal })).destroy();
    } catch (error) {
      if (!(error instanceof NoConnection)) throw error;
      failed.set(port, error.found);
    }
  }
  return evaluateNfsPorts(storage.server, storage.version as NfsVersion, failed);
}

/** Mounts the export on all hosts at the same time, so that they contend for the same lock. */
async function mountTogether(session: ProbeSession, hosts: PlanHost[], storage: External, mount: Mount): Promise<void> {
  const script = exportScript(mount(storage), session.nonce, session.nonce);
  const texts = new Map<string, string>();
  const inputs: Writable[] = [];
  const failures = new Map<string, unknown>();
  let waiting = hosts.length;
  const release = () => {
    for (const input of inputs) input.end();
  };
  await Promise.all(
    hosts.map(async (host) => {
      let counted = false;
      const said = () => {
        if (counted) return;
        counted = true;
        waiting--;
        if (waiting === 0) release();
      };
      try {
        for (const check of used) session.running(check, host);
        await session.on(host).stream(script, {
          deadlineMs: 60_000,
          signal: session.signal,
          onStarted: (stdin) => {
            inputs.push(stdin);
            if (waiting === 0) stdin.end();
          },
          onStdout: (chunk) => {
            const text = (texts.get(host.name) ?? '') + chunk.toString();
            texts.set(host.name, text);
            if (/^done$/m.test(text)) said();
          },
        });
      } catch (error) {
        failures.set(host.name, error);
      } finally {
        said();
      }
    }),
  );
  const uses = new Map(hosts.map((host) => [host.name, parseExportTestOutput(texts.get(host.name) ?? '')]));
  const locks = new Map([...uses].map(([name, use]) => [name, use?.locked ?? null]));
  for (const host of hosts) {
    await runServiceChecks(session, host, used, async (say) => {
      const use = uses.get(host.name);
      if (!use && failures.has(host.name)) throw failures.get(host.name);
      if (!use) return null;
      const mounted = evaluateMount(use, storage);
      say('nfs.mount', warnIfInstalled(mounted, session.context));
      if (mounted.state !== 'passed') return 'nfs.mount';
      say('nfs.squash', warnIfInstalled(evaluateSquash(use), session.context));
      if (use.readOnly) return 'nfs.squash';
      say('nfs.fsync', evaluateSyncLatency(use.syncMs));
      say('nfs.space', evaluateExportSpace(use.freeBytes));
      say('nfs.lock', use.locked === null ? notRun('tool-missing', { tool: 'rpc.statd' }) : evaluateFileLocking(locks));
      return null;
    });
  }
}

export default [nfsProbe];
