import { vipsOf } from '@/lib/modules/entry/of-plan';
import type { HostPort } from '@/lib/plan/network/host-ports';
import { internalAddressOf, type Plan, type PlanHost } from '@/lib/plan/schema';
import { notRun, type Outcome, type ProbeCheck } from '../../check';
import { mayHoldVip } from '../../checks/ownership';
import { checkScript } from '../../host-script';
import type { Probe, ProbeSession } from '../../probe';
import { behindFirewall, firewallOpensOnInstall } from '../behind-firewall';
import type { Prober } from '../prober/prober';
import {
  evaluateIpCollision,
  evaluateVipAvailability,
  findInterfaceByAddress,
  ownAddressArpTag,
  plannedVips,
} from './address';
import {
  collisionCheck,
  deliveryCheck,
  latencyCheck,
  lossCheck,
  matrixCheck,
  mtuCheck,
  podTrafficCheck,
  portPairCheck,
  skewCheck,
  vipFreeCheck,
  vridCheck,
  vrrpCheck,
} from './checks';
import { evaluateNetworkLatency, evaluatePacketLoss } from './delay';
import { evaluateConnectivityMatrix } from './matrix';
import { addLines, emptyMeasurements, type NetworkMeasurements } from './measured';
import { evaluatePathMtu } from './mtu';
import { type MatrixPlan, planMatrix, requiredInboundPorts } from './pairs';
import { probePodTraffic } from './pod-traffic';
import { evaluatePortReachability } from './port-pair';
import { type Readings, reached, sampledPeerIndexes } from './readings';
import { evaluatePeerClockSkew, maxClockSampleRttMs } from './skew';
import { getProbeParticipants, type ProbeParticipant } from './station';
import { evaluateVrrpConnectivity, probeVipDelivery, vrrpAddresses, vrrpPairs } from './virtual-ips';
import { evaluateVridConflict, listenSeconds } from './vrrp';

const readySeconds = 10;
const soon: [ProbeCheck, (readings: Readings) => Outcome[]][] = [
  [matrixCheck, evaluateConnectivityMatrix],
  [latencyCheck, evaluateNetworkLatency],
  [portPairCheck, evaluatePortReachability],
  [skewCheck, evaluatePeerClockSkew],
  [collisionCheck, evaluateIpCollision],
  [vipFreeCheck, evaluateVipAvailability],
];
/** Evaluated after the second round, which finds the path MTU and confirms packet loss. */
const late: [ProbeCheck, (readings: Readings) => Outcome[]][] = [
  [lossCheck, evaluatePacketLoss],
  [mtuCheck, evaluatePathMtu],
];

const allChecks = [...[...soon, ...late].map(([check]) => check), podTrafficCheck, vridCheck, vrrpCheck, deliveryCheck];

/** Pings per peer. Large plans send fewer, relying on each pair being tested in both directions. */
const echoes = (count: number): number => (count <= 20 ? 20 : 10);
/** Ping more slowly in large plans: on busy machines, replies would arrive too late and cause retests. */
const echoEveryMs = (count: number): number => Math.min(300, Math.max(50, count * 6));
/** Time over which to spread the probes; short if there are few. */
const spreadSeconds = (questions: number): number => Math.min(2.5, questions * 0.05);

/**
 * Builds a port probe command. Clock comparison needs several samples, taken over UDP or, if no UDP port is probed,
 * over one TCP port.
 */
function questionTo(peer: number, address: string, { protocol, port }: HostPort, all: HostPort[]): string {
  const byClock = all.find((one) => one.protocol === 'udp') ?? all[0];
  const times = byClock?.port === port && byClock.protocol === protocol ? 4 : 1;
  return `${protocol} ${peer} ${address} ${port} ${protocol === 'udp' ? 4 : times}`;
}

/** Commands for the first round, in which all hosts probe concurrently after the listeners have started. */
function questions(session: ProbeSession, matrix: MatrixPlan, { index, host, measured }: ProbeParticipant): string[] {
  const { plan } = session.context;
  const lines = [`spread ${spreadSeconds(plan.hosts.length)}`];
  const asked = (matrix.pairs[index] ?? []).flatMap(({ peer, sampled, ports }) => {
    const to = plan.hosts[peer];
    if (!to) return [];
    const address = internalAddressOf(to);
    return [
      ...(sampled
        ? [
            `ping ${peer} ${address} ${echoes(plan.hosts.length)} ${echoEveryMs(plan.hosts.length)}`,
            `mtu ${peer} ${address} whole`,
          ]
        : []),
      ...ports.map((port) => questionTo(peer, address, port, ports)),
    ];
  });
  lines.push(...asked);
  const own = findInterfaceByAddress(measured, internalAddressOf(host));
  if (own) lines.push(`arp ${ownAddressArpTag} ${own} ${internalAddressOf(host)}`);
  for (const vip of heldVips(plan, host, measured)) lines.push(`arp ${vip.entry} ${vip.nic} ${vip.address}`);
  for (const nic of vrrpNics(plan, host, measured)) lines.push(`hear ${nic} ${listenSeconds}`);
  return lines;
}

const heldVips = (plan: Plan, host: PlanHost, measured: NetworkMeasurements) =>
  plannedVips(plan, host, measured).filter((vip) => vip.nic && vip.address);
const vrrpNics = (plan: Plan, host: PlanHost, measured: NetworkMeasurements) =>
  new Set(heldVips(plan, host, measured).map((vip) => vip.nic));

/**
 * Commands for the second round, for reachable peers; empty on a healthy network. Finds the path MTU if a full-size
 * packet failed. Retests lost pings, unresponsive ports and slow clock samples, in case a host was just busy.
 */
function furtherQuestions(readings: Readings, { index, measured }: ProbeParticipant): string[] {
  const sampled = new Set(sampledPeerIndexes(readings, index));
  const lines = (readings.matrix.pairs[index] ?? []).flatMap(({ peer, ports }) => {
    const to = readings.plan.hosts[peer];
    if (!to || !reached(readings, index, peer)) return [];
    const address = internalAddressOf(to);
    const silent = ports.filter(({ protocol, port }) => {
      const answer = measured.ports.get(peer)?.find((one) => one.protocol === protocol && one.port === port);
      return answer?.state === 'timedOut' || answer?.state === 'silent';
    });
    const clock = measured.clocks.get(peer);
    const unclear = !clock || clock.delayMs > maxClockSampleRttMs;
    const asked =
      silent.length === 0 && unclear ? ports.filter(({ protocol }) => protocol === 'udp').slice(0, 1) : silent;
    const again = asked.map((port) => questionTo(peer, address, port, asked));
    const ping = measured.pings.get(peer);
    if (!ping || ping.received === 0 || !sampled.has(peer)) return again;
    const lost = ping.received < ping.sent ? [`ping ${peer} ${address} 100 30`] : [];
    const path = measured.paths.has(peer) ? [] : [`mtu ${peer} ${address}`];
    return [...path, ...lost, ...again];
  });
  return lines.length === 0 ? [] : [`spread ${spreadSeconds(lines.length)}`, ...lines];
}

/** The outcome for a prober that returned no data. */
function silence(prober: Prober): Outcome {
  if (prober.toolMissing) return notRun('tool-missing', { tool: 'python3' });
  if (prober.failure?.code === 'connection-lost') return notRun('lost');
  if (prober.failure?.code === 'cancelled') return notRun('stopped');
  if (prober.complaint) return notRun('unreadable', { found: prober.complaint.slice(0, 200) });
  return notRun('deadline', { seconds: readySeconds });
}

export type NetworkOptions = {
  /** Simulated clock offsets in ms, by host name. For tests on hosts that share a clock. */
  skewMs?: Record<string, number>;
};

/** Runs all host-to-host checks except bandwidth. */
export function networkProbe({ skewMs = {} }: NetworkOptions = {}): Probe {
  return {
    id: 'network',
    checks: allChecks,
    deadlineSeconds: 90,
    stage: 2,
    probers: true,
    // Open the listening ports later, after the host checks have seen which are in use.
    ahead: async (host, session) => {
      const prober = await session.prober(host);
      const { lines, complete } = await prober.ready(readySeconds * 1000, session.signal);
      if (!complete) return;
      const measured = emptyMeasurements();
      addLines(measured, lines);
      const nics = [...vrrpNics(session.context.plan, host, measured)];
      if (nics.length > 0) prober.tell(nics.map((nic) => `hear ${nic} ${listenSeconds}`));
    },
    run: async (session) => {
      const { plan } = session.context;
      const matrix = planMatrix(plan);
      const stations = await getProbeParticipants(session);
      for (const check of allChecks) for (const host of concerned(session, check)) session.running(check.id, host);
      await measure(session, matrix, stations, skewMs);
    },
  };
}

const concerned = ({ context, hosts }: ProbeSession, check: ProbeCheck): PlanHost[] =>
  hosts.filter((host) => check.appliesTo(context, host));

async function measure(
  session: ProbeSession,
  matrix: MatrixPlan,
  stations: ProbeParticipant[],
  skewMs: Record<string, number>,
): Promise<void> {
  const { plan } = session.context;
  const there = await present(session, stations);
  // Barrier: all hosts must be listening before any starts probing.
  const pairs = vrrpPairs(plan);
  const listening = await round(session, there, 6, ({ host, index }) => [
    ...(pairs.some((pair) => pair.includes(index)) ? ['answer-vrrp'] : []),
    ...(skewMs[host.name] ? [`skew ${skewMs[host.name]}`] : []),
    ...requiredInboundPorts(plan, host).map(
      ({ protocol, port }) => `listen ${protocol} ${internalAddressOf(host)} ${port}`,
    ),
  ]);
  const asked = await round(session, listening, 25, (station) => [
    ...questions(session, matrix, station),
    ...pairs.flatMap(([from, to]) => {
      const peer = listening.find(({ index }) => index === to);
      return from === station.index && peer ? [`ask-vrrp ${to} ${vrrpAddresses(plan, station, peer)[0]}`] : [];
    }),
  ]);
  await probeSecondVrrpNetwork(session, asked);
  const own = await installedHosts(session, stations);
  const here = new Set(session.hosts.map(({ name }) => name));
  const readings: Readings = {
    plan,
    matrix,
    measured: plan.hosts.map((_, index) => asked.find((station) => station.index === index)?.measured ?? null),
    unreached: new Set(plan.hosts.flatMap(({ name }, index) => (here.has(name) ? [] : [index]))),
    own,
  };
  const tell = (judges: typeof soon, which: (outcome: Outcome) => boolean) => {
    if (session.signal.aborted) return;
    for (const [check, judge] of judges) {
      const outcomes = judge(readings);
      for (const host of concerned(session, check)) {
        const station = stations.find((one) => one.host === host);
        if (!station) continue;
        const outcome = readings.measured[station.index] ? outcomes[station.index] : silence(station.prober);
        if (outcome && which(outcome)) session.emit(check.id, host, unlessFirewall(session, check, host, outcome));
      }
    }
  };
  // Delay the results that the second round could change.
  tell(
    soon.filter(([check]) => check !== portPairCheck && check !== skewCheck),
    () => true,
  );
  tell(
    soon.filter(([check]) => check === portPairCheck || check === skewCheck),
    ({ state }) => state === 'passed',
  );
  const unanswered = pairs.filter(([from, to]) => readings.measured[from]?.vrrp.get(to) === false);
  const left = await round(session, asked, 20, (station) => [
    ...(unanswered.some(([, to]) => to === station.index) ? ['vrrp-at-card'] : []),
    ...furtherQuestions(readings, station),
  ]);
  tell([...soon.filter(([check]) => check === portPairCheck || check === skewCheck), ...late], () => true);
  tell([[vrrpCheck, () => evaluateVrrpConnectivity(readings, session.context)]], () => true);
  // The tunnel needs the UDP port of the earlier rounds. The VRRP capture is still running meanwhile.
  if (concerned(session, podTrafficCheck).length > 0) {
    const pods = await probePodTraffic(session, readings, left);
    tell([[podTrafficCheck, () => pods]], () => true);
  }
  const delivery = await probeVipDelivery(readings, session.context, left, (station, orders) =>
    round(session, [station], 10, () => orders),
  );
  tell([[deliveryCheck, () => delivery]], () => true);
  await round(session, left, 10, ({ host, measured }) =>
    [...vrrpNics(plan, host, measured)].map((nic) => `vrrp ${nic} ${listenSeconds}`),
  );
  tell([[vridCheck, evaluateVridConflict]], () => true);
}

/** Tests pairs whose VIPs are on two networks again on the second, if VRRP passed on the first. */
async function probeSecondVrrpNetwork(session: ProbeSession, stations: ProbeParticipant[]): Promise<void> {
  const { plan } = session.context;
  const tests = stations.flatMap((from) =>
    stations.flatMap((to) => {
      const address = from.measured.vrrp.get(to.index) && vrrpAddresses(plan, from, to)[1];
      return address ? [{ from, to, address }] : [];
    }),
  );
  for (const { from, to } of tests) from.measured.vrrp.delete(to.index);
  await round(session, stations, 6, (station) =>
    tests.filter(({ to }) => to === station).map(({ from }) => `forget-vrrp ${from.index}`),
  );
  await round(session, stations, 10, (station) =>
    tests.filter(({ from }) => from === station).map(({ to, address }) => `ask-vrrp ${to.index} ${address}`),
  );
}

/**
 * Suppresses findings caused by a host firewall that the install will configure. A broken link can be caused by the
 * firewall at either end.
 */
function unlessFirewall({ context }: ProbeSession, check: ProbeCheck, host: PlanHost, outcome: Outcome): Outcome {
  if (outcome.state !== 'finding') return outcome;
  const { hosts } = context.plan;
  const suspects = check === portPairCheck ? [host] : check === matrixCheck ? hosts : [];
  const closed = suspects.find(({ name }) =>
    hosts.some((from) => firewallOpensOnInstall(context, name, internalAddressOf(from))),
  );
  return closed ? behindFirewall(context, closed.name) : outcome;
}

/**
 * Indexes of the hosts installed from this plan. Queries only hosts that have an occupied UDP or etcd peer port, hold
 * the VIP or send VRRP advertisements. A host that times out counts as not installed, so its VIP is reported.
 */
async function installedHosts(
  { context, on, signal }: ProbeSession,
  stations: ProbeParticipant[],
): Promise<ReadonlySet<number>> {
  const vips = vipsOf(context.plan).map(({ vip }) => vip.address);
  const speakers = new Set(stations.flatMap(({ measured }) => measured.adverts.map(({ source }) => source)));
  const matters = stations.filter(
    ({ measured }) =>
      measured.addresses.some(({ address }) => speakers.has(address)) ||
      vips.some((vip) => findInterfaceByAddress(measured, vip)) ||
      [...measured.bound].some(([port, state]) => (port.startsWith('udp/') || port === 'tcp/2380') && state !== 'ok'),
  );
  const script = `${checkScript('ownership.sh')}\nprint_ownership\nprint_vip_owner`;
  const own = await Promise.all(
    matters.map(async ({ host, index }) => {
      const end = await on(host)
        .run(script, { deadlineMs: readySeconds * 1000, signal })
        .catch(() => null);
      return end !== null && mayHoldVip(context, host, end.stdout) ? [index] : [];
    }),
  );
  return new Set(own.flat());
}

/** Returns the hosts whose probers became ready in time, and records their interfaces. */
async function present({ signal }: ProbeSession, stations: ProbeParticipant[]): Promise<ProbeParticipant[]> {
  const all = await Promise.all(
    stations.map(async (station) => {
      const { lines, complete } = await station.prober.ready(readySeconds * 1000, signal);
      addLines(station.measured, lines);
      return complete ? [station] : [];
    }),
  );
  return all.flat();
}

/**
 * Sends each host its commands. Hosts that don't finish keep their partial results but are excluded from later rounds.
 */
async function round(
  { signal }: ProbeSession,
  stations: ProbeParticipant[],
  seconds: number,
  linesOf: (station: ProbeParticipant) => string[],
): Promise<ProbeParticipant[]> {
  const all = await Promise.all(
    stations.map(async (station) => {
      const orders = linesOf(station);
      if (orders.length === 0) return [station];
      const { lines, complete } = await station.prober.ask(orders, seconds * 1000, signal);
      addLines(station.measured, lines);
      return complete ? [station] : [];
    }),
  );
  return all.flat();
}
