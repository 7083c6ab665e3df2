import { cidrOrNull } from '@/lib/plan/network/cidr';
import { isNode } from '@/lib/plan/network/host-ports';
import { formatIpv4 } from '@/lib/plan/network/ipv4';
import { defaultVxlanPort, type PodTransport, podTransportOf } from '@/lib/plan/network/pod-transport';
import { internalAddressOf } from '@/lib/plan/schema';
import { finding, notRun, type Outcome, passed } from '../../check';
import type { ProbeSession } from '../../probe';
import { behindFirewall, firewallOpensOnInstall } from '../behind-firewall';
import { findInterfaceByAddress } from './address';
import { addLines } from './measured';
import { isPendingFirewallAllowlist, type Readings, reached, sampledPeerIndexes } from './readings';
import type { ProbeParticipant } from './station';

type Session = Pick<ProbeSession, 'context' | 'nonce' | 'signal'>;
/** A node, with the interface that flannel will use and the address of its test pod. */
type End = ProbeParticipant & { nic: string; address: string; pod: string };
type Pair = { from: End; to: End };
/** `state` is the prober's result; it is absent if the pair couldn't be tested. */
type Attempt = Pair & { state: string | undefined; error: string | undefined };

/** In order of preference. Hypervisors also intercept 4789, the standard VXLAN port. */
const transports: PodTransport[] = [defaultVxlanPort, 8475, 'host-gw'];
/** Allows for two lost SYN packets. A working network answers at once. */
const waitSeconds = 5;

/**
 * Tests one transport between all pairs concurrently.
 *
 * @param firewalled the installed hosts whose firewall doesn't allow a new host yet
 */
async function attempt(
  { context, nonce, signal }: Session,
  pairs: Pair[],
  transport: PodTransport,
  firewalled: End[],
): Promise<Attempt[]> {
  const ends = [...new Set(pairs.flatMap(({ from, to }) => [from, to]))];
  const askAll = async (orders: (end: End) => string[]) =>
    new Map(
      await Promise.all(
        ends.map(async (end) => {
          const { lines } = await end.prober.ask(orders(end), 15_000, signal);
          // The VRRP capture may report during this exchange.
          addLines(end.measured, lines);
          return [end, lines] as const;
        }),
      ),
    );
  // flannel uses VNI 1. Another VNI shares its UDP socket without affecting it.
  const vni = 2 + Number.parseInt(nonce.slice(0, 5), 16);
  const opened = await askAll((end) => {
    if (transport === 'host-gw') return [`answer-routed ${end.nic} ${end.pod}`];
    const peers = new Set(pairs.flatMap(({ from, to }) => (from === end ? [to] : to === end ? [from] : [])));
    const listed = [...peers].map(({ address, pod }) => `${address},${pod}`).join(' ');
    const offload = context.facts[end.host.name]?.vmxnet3 ? 'off' : 'on';
    const fixed = firewalled.includes(end) ? 'expect-replies' : 'fixed';
    const sourcePort = firewalled.length > 0 ? fixed : 'any';
    return [`open-tunnel ${end.nic} ${end.address} ${end.pod} ${transport} ${vni} ${sourcePort} ${offload} ${listed}`];
  });
  const said = (end: End, word: string) => opened.get(end)?.find(([first]) => first === word);
  const answers = await askAll((end) =>
    pairs
      .filter(({ from, to }) => from === end && said(from, 'pods-ready') && said(to, 'pods-ready'))
      .map(({ to }) =>
        transport === 'host-gw'
          ? `ask-routed ${to.index} ${to.pod} ${waitSeconds} ${to.address}`
          : `ask-tunnel ${to.index} ${to.pod} ${waitSeconds}`,
      ),
  );
  for (const { prober } of ends) prober.tell(['close-tunnel']);
  return pairs.map(({ from, to }) => ({
    from,
    to,
    state: answers.get(from)?.find(([word, peer]) => word === 'pods' && Number(peer) === to.index)?.[2],
    error: (said(from, 'pods-error') ?? said(to, 'pods-error'))?.slice(1).join(' '),
  }));
}

const backendOf = (transport: PodTransport) => (transport === 'host-gw' ? 'hostGw' : 'vxlan');
const portOf = (transport: PodTransport | undefined) => (typeof transport === 'number' ? transport : defaultVxlanPort);

/** @param failed the peers that the host couldn't exchange pod traffic with */
export function podTrafficOutcome(
  planned: PodTransport,
  tried: number,
  failed: { peer: string; state: string }[],
  working?: PodTransport,
  grade: 'block' | 'risk' = 'block',
): Outcome {
  const values = {
    backend: backendOf(planned),
    port: portOf(planned),
    tried,
    hosts: [...new Set(failed.map(({ peer }) => peer))].slice(0, 8).join(', '),
    state: failed[0]?.state ?? 'ok',
    alternative: working && failed.length > 0 ? backendOf(working) : 'none',
    alternativePort: portOf(working),
  };
  return failed.length === 0 ? passed(values) : finding(grade, values);
}

/**
 * Sends pod traffic between nodes as the plan's backend will. If that fails, looks for a transport that works.
 *
 * @returns outcomes by host index
 */
export async function probePodTraffic(
  session: Session,
  readings: Readings,
  stations: ProbeParticipant[],
): Promise<Outcome[]> {
  const { context } = session;
  const { plan } = context;
  const range = cidrOrNull(plan.kubernetes.podCidr);
  if (!range) return plan.hosts.map(() => notRun('incomplete', { what: 'cidr' }));
  const ends = stations.flatMap((station): End[] => {
    const address = internalAddressOf(station.host);
    const nic = findInterfaceByAddress(station.measured, address);
    // The end of the range is allocated last. netns.podsvc uses the addresses above these.
    return nic && isNode(station.host)
      ? [{ ...station, nic, address, pod: formatIpv4(range.last - 3 - station.index) }]
      : [];
  });
  const reachable = ends.flatMap((from) => {
    const peers = new Set(sampledPeerIndexes(readings, from.index));
    return ends
      .filter(({ index }) => peers.has(index) && reached(readings, from.index, index))
      .map((to) => ({ from, to }));
  });
  // Only an installed host can open a tunnel to a new one. With known source ports, the prober can make its firewall
  // accept the returning packets as replies.
  const pairs = reachable.filter(({ from, to }) => !isPendingFirewallAllowlist(readings, from.index, to.index));
  const firewalled = ends.filter((to) =>
    ends.some((from) => isPendingFirewallAllowlist(readings, from.index, to.index)),
  );
  const planned = podTransportOf(plan);
  const attempts = await attempt(session, pairs, planned, firewalled);

  // The test of host-gw bypasses the hosts' firewalls.
  const closedEnd = ({ from, to }: Pair) =>
    planned === 'host-gw'
      ? undefined
      : [from, to].find((end) => firewallOpensOnInstall(context, end.host.name, (end === to ? from : to).address));
  const hasFailed = (each: Attempt) => each.state !== undefined && each.state !== 'ok' && !closedEnd(each);
  let working: PodTransport | undefined;
  // An installed cluster can't change its transport.
  if (!context.cluster && attempts.some((each) => hasFailed(each) && each.state === 'dropped')) {
    for (const transport of transports.filter((each) => each !== planned)) {
      if ((await attempt(session, pairs, transport, firewalled)).some(({ state }) => state !== 'ok')) continue;
      working = transport;
      break;
    }
  }

  // Users can accept a failure on a running cluster, which may rely on a workaround that the test tunnel lacks.
  const grade = context.cluster ? 'risk' : 'block';
  return plan.hosts.map((_, index) => {
    const own = attempts.filter(({ from, to }) => from.index === index || to.index === index);
    const peerOf = ({ from, to }: Pair) => (from.index === index ? to : from).host.name;
    const failed = own.filter(hasFailed).map((each) => ({ peer: peerOf(each), state: each.state ?? '' }));
    const untested = own.find(({ state }) => state !== 'ok');
    if (failed.length > 0 || (own.length > 0 && !untested))
      return podTrafficOutcome(planned, new Set(own.map(peerOf)).size, failed, working, grade);
    if (untested?.error) return notRun('unreadable', { found: untested.error.slice(0, 200) });
    const closed = untested && closedEnd(untested);
    return closed ? behindFirewall(context, closed.host.name) : notRun('depends', { check: 'net.matrix' });
  });
}
