import { finding, notRun, type Outcome, passed } from '../../check';
import type { PortState } from './measured';
import { portsBetween } from './pairs';
import {
  checkExplainingAbsence,
  dependsOn,
  hostAt,
  isPendingFirewallAllowlist,
  namesOf,
  type Readings,
  reached,
} from './readings';

type Attempt = {
  from: number;
  protocol: 'tcp' | 'udp';
  port: number;
  state: PortState | 'untried' | 'held';
  why?: string;
};

/** All probe attempts against one host's ports. */
function attemptsOn(readings: Readings, target: number): Attempt[] {
  const own = readings.measured[target];
  return readings.matrix.pairs.flatMap((row, from) =>
    row
      .filter(({ peer }) => peer === target)
      .flatMap(({ ports }) =>
        ports.map(({ protocol, port }): Attempt => {
          const base = { from, protocol, port };
          const bound = own?.bound.get(`${protocol}/${port}`);
          if (!own || bound === undefined)
            return { ...base, state: 'untried', why: checkExplainingAbsence(readings, [target]) };
          const answer = readings.measured[from]?.ports
            .get(target)
            ?.find((one) => one.protocol === protocol && one.port === port);
          if (!answer) return { ...base, state: 'untried', why: checkExplainingAbsence(readings, [from]) };
          if (reached(readings, from, target) === false) return { ...base, state: 'untried', why: 'net.matrix' };
          if (bound === 'EADDRNOTAVAIL') return { ...base, state: 'untried', why: 'nic.ip' };
          // This plan's VXLAN socket doesn't reply, so the path can't be tested. That is not a failure.
          if (bound !== 'ok' && protocol === 'udp' && readings.own.has(target)) return { ...base, state: 'held' };
          // Slipway's firewall admits a new host only once the install has begun.
          if (answer.state === 'timedOut' && isPendingFirewallAllowlist(readings, from, target))
            return { ...base, state: 'held' };
          if (bound === 'ok' || answer.state === 'timedOut' || answer.state === 'prohibited')
            // A blocked TCP connection indicates a firewall, whatever is listening. UDP silence does so only if the
            // listener is ours.
            return bound === 'ok' || protocol === 'tcp'
              ? { ...base, state: answer.state }
              : { ...base, state: 'untried', why: 'port.local.free' };
          // Another program has the port. For TCP, an accepted connection still proves reachability.
          return protocol === 'tcp' && answer.state !== 'refused'
            ? { ...base, state: 'ok' }
            : { ...base, state: 'untried', why: 'port.local.free' };
        }),
      ),
  );
}

/** Checks that each port is reachable from all hosts that need it. Failures are reported on the destination host. */
export function evaluatePortReachability(readings: Readings): Outcome[] {
  return readings.plan.hosts.map((host, target): Outcome => {
    const all = attemptsOn(readings, target);
    const tried = all.filter(({ state }) => state !== 'untried' && state !== 'held');
    const failed = tried.filter(({ state }) => state !== 'ok');
    const values = { tried: tried.length, of: waysTo(readings, target), failed: failed.length };
    const [first] = failed;
    if (first) {
      const states = new Set(failed.map(({ state }) => state));
      const ports = new Set(failed.map(({ protocol, port }) => `${port}/${protocol}`));
      const from = new Set(failed.map((one) => one.from));
      const lines = failed
        .slice(0, 100)
        .map((one) => `${hostAt(readings, one.from).name} > ${host.name} ${one.port}/${one.protocol} ${one.state}`);
      return finding(
        'block',
        {
          ...values,
          ports: [...ports].join(', '),
          from: namesOf(readings, from),
          more: Math.max(0, from.size - 8),
          state: states.size === 1 ? first.state : 'mixed',
        },
        lines.join('\n'),
      );
    }
    const untried = all.filter(({ state }) => state === 'untried');
    if (
      all.length > 0 &&
      all.every(({ state, from }) => state === 'held' && isPendingFirewallAllowlist(readings, from, target))
    )
      return notRun('unsupported', { what: 'host-firewall', firewall: 'slipway-firewall', host: host.name });
    if (untried.length > 0 || tried.length === 0) {
      const [why = 'ssh.reach'] = untried.flatMap((one) => one.why ?? []);
      return dependsOn(readings, why, [...new Set(untried.map(({ from }) => from))]);
    }
    return passed({ ...values, ports: '', from: '', more: 0, state: 'ok' });
  });
}

/** Counts all required paths to a host's ports, including those outside the sample. */
function waysTo({ plan }: Readings, target: number): number {
  const to = plan.hosts[target];
  return to ? plan.hosts.reduce((sum, from) => sum + portsBetween(plan, from, to).length, 0) : 0;
}
