import type { PlanHost } from '@/lib/plan/schema';
import { finding, notRun, type ProbeCheck } from '@/lib/preflight/check';
import { runsPods } from '@/lib/preflight/checks/applies';
import type { Probe, ProbeSession } from '@/lib/preflight/probe';
import { onEach, type ReportOutcome, runServiceChecks } from '@/lib/preflight/probes/services/answer';
import { checksOf } from '@/lib/preflight/probes/services/probe-check';
import { quote } from '@/lib/text/quote';
import { type Certificates, endpointUrl, inspectEtcdEndpoint } from './checks/inspect-endpoint';
import {
  evaluateCertificateExpiry,
  evaluateEtcdHealth,
  evaluateEtcdMembers,
  evaluateEtcdTls,
  evaluateEtcdVersion,
  evaluateReachability,
  respondingEndpoints,
} from './checks/judge';
import { type Pair, pairOf } from './checks/pair';

/** Only Rainbond 5.17 uses etcd. */
const usesEtcd: ProbeCheck['appliesTo'] = (context, host) =>
  context.plan.etcd.kind === 'external' && context.plan.rainbond.kind === '5.17' && runsPods(context, host);

const check = checksOf('etcd', 'etcd', usesEtcd);

const etcdctl =
  (words: string): ProbeCheck['byHand'] =>
  ({ plan: { etcd } }) =>
    etcd.kind === 'external'
      ? `etcdctl --endpoints=${quote(etcd.endpoints.join(','))} --cacert=ca.pem --cert=client.pem --key=client-key.pem ${words}`
      : '';

const etcdChecks: ProbeCheck[] = [
  check('etcd.reach', 'a TCP connection from the host to every endpoint', etcdctl('endpoint status -w table')),
  check('etcd.tls', 'etcd --client-cert-auth: mutual TLS authentication', etcdctl('endpoint health')),
  check('etcd.expiry', 'Slipway’s threshold: 30 days', ({ plan: { etcd } }) =>
    etcd.kind === 'external'
      ? etcd.endpoints
          .map(
            (one) =>
              `openssl s_client -connect ${quote(one.replace(/^https?:\/\//, ''))} </dev/null | openssl x509 -noout -enddate`,
          )
          .join('\n')
      : '',
  ),
  check('etcd.health', 'etcd /health: requires a leader and no active alarms', etcdctl('endpoint health')),
  check('etcd.version', 'etcd: 3.4 is the first version with the /v3 gateway', etcdctl('endpoint status -w table')),
  check(
    'etcd.members',
    'etcd: adding one member to an odd-sized cluster does not improve fault tolerance',
    etcdctl('member list -w table'),
  ),
];

const ids = etcdChecks.map(({ id }) => id);

/** Tests Rainbond's external etcd with the stored client certificate. Read-only. */
export const etcdProbe: Probe = {
  id: 'etcd',
  checks: etcdChecks,
  deadlineSeconds: 40,
  stage: 2,
  run: async (session) => {
    const { etcd } = session.context.plan;
    if (etcd.kind !== 'external') return;
    const certificates = etcd.credential ? await session.clientCertificate(etcd.credential) : null;
    const hosts = session.hosts.filter((host) => usesEtcd(session.context, host));
    await onEach(session, hosts, 8, (host) =>
      runServiceChecks(session, host, ids, (say) => look(session, host, etcd.endpoints, certificates, say)),
    );
  },
};

async function look(
  session: ProbeSession,
  host: PlanHost,
  endpoints: string[],
  certificates: Certificates | null,
  say: ReportOutcome,
): Promise<string | null> {
  if (endpoints.length === 0) {
    say('etcd.reach', notRun('incomplete', { what: 'address' }));
    return 'etcd.reach';
  }
  const pair: Pair = certificates ? pairOf(certificates) : { problem: 'none', ends: [] };
  const usable = pair.problem === 'none' ? certificates : null;
  const seen = await Promise.all(endpoints.map((endpoint) => inspectEtcdEndpoint(session, host, endpoint, usable)));
  const reached = evaluateReachability(seen);
  say('etcd.reach', reached);
  if (seen.every(({ noConnection }) => noConnection !== null)) return 'etcd.reach';

  if (pair.problem !== 'none') {
    say('etcd.tls', finding('block', { problem: pair.problem, found: pair.found }));
    return 'etcd.tls';
  }
  if (!certificates && endpoints.some((endpoint) => endpointUrl(endpoint).protocol === 'https:')) {
    say('etcd.tls', notRun('incomplete', { what: 'credential' }));
    return 'etcd.tls';
  }
  say('etcd.tls', evaluateEtcdTls(seen));
  const servers = seen.flatMap(({ endpoint, notAfter }) => (notAfter ? [{ name: endpoint, notAfter }] : []));
  if (certificates) say('etcd.expiry', evaluateCertificateExpiry([...pair.ends, ...servers], Date.now()));
  if (respondingEndpoints(seen).length === 0) return 'etcd.tls';
  say('etcd.health', evaluateEtcdHealth(seen));
  say('etcd.version', evaluateEtcdVersion(seen));
  say('etcd.members', evaluateEtcdMembers(seen));
  return 'etcd.tls';
}

export default [etcdProbe];
