import type { PlanHost } from '@/lib/plan/schema';
import { finding, notRun, type Outcome, type ProbeCheck, passed } from '@/lib/preflight/check';
import type { Probe, ProbeSession } from '@/lib/preflight/probe';
import { onEach, type ReportOutcome, runServiceChecks, textOf } from '@/lib/preflight/probes/services/answer';
import { httpRequestOverStream } from '@/lib/preflight/probes/services/http-over';
import {
  evaluatePodPassword,
  podPasswordByHand,
  podPasswordSource,
} from '@/lib/preflight/probes/services/pod-password';
import { NoConnection } from '@/lib/preflight/probes/services/reach';
import { RegistryClient } from '@/lib/preflight/probes/services/registry-client';
import { warnIfInstalled } from '@/lib/preflight/probes/services/warn-if-installed';
import { quote } from '@/lib/text/quote';
import {
  baseOf,
  check,
  curl,
  type External,
  loginOf,
  repositoryOf,
  tcpOpener,
  tls,
  trusted,
  usesRegistry,
  verifiedOpener,
} from './checks/connect';
import { deleteLeftovers, mayDelete, RegistryRefusal, scopeOf, startUpload, TestImage, tagOf } from './checks/image';
import { evaluateRegistryTls } from './checks/judge';
import { registryRateProbe } from './checks/rate-probe';

const registryChecks: ProbeCheck[] = [
  check('registry.reach', 'a TCP connection from the host', curl('-v ')),
  check('registry.scheme', 'containerd certs.d: HTTP is used only if configured', curl('-si ')),
  check(
    'registry.tls',
    'certificate chain (the plan’s CA or the host’s trust store), hostname, expiry within 30 days',
    ({ plan: { registry } }) =>
      registry.kind === 'external'
        ? `openssl s_client -connect ${quote(registry.address)} -showcerts </dev/null | openssl x509 -noout -dates -ext subjectAltName`
        : '',
    {
      appliesTo: (context, host) =>
        context.plan.registry.kind === 'external' &&
        context.plan.registry.scheme === 'https' &&
        usesRegistry(context, host),
    },
  ),
  check('registry.login', 'OCI distribution: GET /v2/', curl('-si ')),
  check('registry.password', podPasswordSource, podPasswordByHand),
  check('registry.delete', 'OCI distribution: DELETE by digest', curl('-si ', '/v2/NAME/tags/list')),
  check(
    'registry.push',
    'OCI distribution: push of blobs and a manifest',
    curl('-si -X POST ', '/v2/NAME/blobs/uploads/'),
  ),
  check('registry.pull', 'OCI distribution: pull by digest', curl('-si ', '/v2/NAME/tags/list')),
];

/** Time allowed for deleting the test image, even after the probe is aborted. */
const cleanUpMs = 10_000;

/**
 * Tests the external registry from each host that uses it, by pushing an image, pulling it by digest and deleting it.
 */
export const registryProbe: Probe = {
  id: 'registry',
  checks: registryChecks,
  deadlineSeconds: 60,
  stage: 2,
  run: async (session) => {
    const { registry } = session.context.plan;
    if (registry.kind !== 'external') return;
    const hosts = session.hosts.filter((host) => usesRegistry(session.context, host));
    await onEach(session, hosts, 6, (host, index) => {
      const ids = registryChecks.filter((check) => check.appliesTo(session.context, host)).map(({ id }) => id);
      return runServiceChecks(session, host, ids, (say) => look(session, host, index, registry, say));
    });
  },
};

async function look(
  session: ProbeSession,
  host: PlanHost,
  index: number,
  registry: External,
  say: ReportOutcome,
): Promise<string | null> {
  if (!registry.address) {
    say('registry.reach', notRun('incomplete', { what: 'address' }));
    return 'registry.reach';
  }
  const base = baseOf(registry);
  try {
    (await tcpOpener(session, host)(base, session.signal)).destroy();
  } catch (error) {
    if (!(error instanceof NoConnection)) throw error;
    say('registry.reach', finding('block', { where: base.host, found: error.found }));
    return 'registry.reach';
  }
  say('registry.reach', passed({ where: base.host, found: 'none' }));

  const ca = await trusted(session, host, registry);
  const scheme =
    registry.scheme === 'https'
      ? await overTls(session, host, registry, ca, say)
      : await overHttp(session, host, registry, ca);
  say('registry.scheme', scheme.outcome);
  if (scheme.failed) return scheme.failed;

  const login = await loginOf(session, registry);
  if (login === 'missing') {
    say('registry.login', notRun('incomplete', { what: 'credential' }));
    return 'registry.login';
  }
  say('registry.password', warnIfInstalled(evaluatePodPassword(login?.password ?? ''), session.context));
  const client = new RegistryClient(base, verifiedOpener(session, host, ca), login);
  const user = login?.user ?? 'anonymous';
  const hello = await client.ask('GET', '/v2/', {}, session.signal);
  const loginValues = { user, where: base.host, status: hello.status };
  if (hello.status !== 200) {
    say('registry.login', finding('block', loginValues));
    return 'registry.login';
  }
  say('registry.login', passed(loginValues));
  return proveImages(client, session, index, registry, say);
}

type SchemeAnswer = { outcome: Outcome; failed: string | null };

async function overTls(
  session: ProbeSession,
  host: PlanHost,
  registry: External,
  ca: string,
  say: ReportOutcome,
): Promise<SchemeAnswer> {
  const base = baseOf(registry);
  try {
    const { socket, ...seen } = await tls(
      await tcpOpener(session, host)(base, session.signal),
      base,
      ca,
      session.signal,
    );
    socket.destroy();
    const outcome = evaluateRegistryTls(seen, base.hostname, registry.ca ? 'given' : 'host', Date.now());
    say('registry.tls', outcome);
    const blocked = outcome.state === 'finding' && outcome.severity === 'block';
    return { outcome: passed({ planned: 'https', found: 'https' }), failed: blocked ? 'registry.tls' : null };
  } catch (error) {
    if (error instanceof NoConnection) throw error;
    const spoken = (await speaksHttp(session, host, base)) ? 'http' : textOf(error);
    return { outcome: finding('block', { planned: 'https', found: spoken }), failed: 'registry.scheme' };
  }
}

async function overHttp(session: ProbeSession, host: PlanHost, registry: External, ca: string): Promise<SchemeAnswer> {
  const base = baseOf(registry);
  if (await speaksHttp(session, host, base)) {
    return { outcome: passed({ planned: 'http', found: 'http' }), failed: null };
  }
  let found = 'none';
  try {
    (await tls(await tcpOpener(session, host)(base, session.signal), base, ca, session.signal)).socket.destroy();
    found = 'https';
  } catch (error) {
    found = textOf(error);
  }
  return { outcome: finding('block', { planned: 'http', found }), failed: 'registry.scheme' };
}

/** TLS servers respond to plain HTTP with 400, invalid data, nothing, or a redirect to HTTPS. */
async function speaksHttp(session: ProbeSession, host: PlanHost, base: URL): Promise<boolean> {
  try {
    const stream = await tcpOpener(session, host)(base, session.signal);
    const asked = { method: 'GET', path: '/v2/', host: base.host };
    const { status, headers } = await httpRequestOverStream(stream, asked, session.signal);
    return status !== 400 && !headers.location?.startsWith('https:');
  } catch {
    return false;
  }
}

/**
 * To avoid leftovers, checks the delete permission before pushing. Without it, only starts and cancels an upload, which
 * registries still allow.
 */
async function proveImages(
  client: RegistryClient,
  session: ProbeSession,
  index: number,
  registry: External,
  say: ReportOutcome,
): Promise<string | null> {
  const { signal } = session;
  const repository = repositoryOf(registry.namespace);
  const refused = (check: string, error: unknown): string => {
    if (!(error instanceof RegistryRefusal)) throw error;
    say(check, finding('block', { repository, found: error.message, how: 'image' }));
    return check;
  };
  const deleting = await mayDelete(client, repository, session.nonce, signal);
  if (deleting !== 'yes') {
    say('registry.delete', finding('warn', { repository, problem: deleting, found: 'none' }));
    try {
      const upload = await startUpload(client, `/v2/${repository}`, scopeOf(repository), signal);
      const scope = scopeOf(repository);
      const back = await client.ask('DELETE', upload, { scope }, AbortSignal.timeout(cleanUpMs));
      if (back.status !== 204 && back.status !== 404) throw new RegistryRefusal('DELETE blobs/uploads', back);
      say('registry.push', passed({ repository, found: 'none', how: 'upload' }));
    } catch (error) {
      refused('registry.push', error);
    }
    return 'registry.delete';
  }
  await deleteLeftovers(client, repository, signal);
  const image = new TestImage(client, repository, tagOf(Date.now(), session.nonce, index));
  let doing = 'registry.push';
  let failed: string | null = null;
  try {
    await image.push(signal);
    say('registry.push', passed({ repository, found: 'none', how: 'image' }));
    doing = 'registry.pull';
    await image.pull(signal);
    say('registry.pull', passed({ repository, found: 'none' }));
  } catch (error) {
    failed = refused(doing, error);
  } finally {
    // Also clean up after a failed or aborted push, which may have partly succeeded.
    const problem = await image.delete(AbortSignal.timeout(cleanUpMs)).then(() => 'none', textOf);
    if (problem !== 'none') say('registry.delete', finding('warn', { repository, problem: 'failed', found: problem }));
    else if (doing === 'registry.pull') say('registry.delete', passed({ repository, problem: 'none', found: 'none' }));
  }
  return failed;
}

export default [registryProbe, registryRateProbe];
