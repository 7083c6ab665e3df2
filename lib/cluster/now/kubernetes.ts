import { isDedicatedEtcdHost } from '@/lib/plan/kubernetes/etcd-layout';
import { quorum } from '@/lib/plan/quorum';
import { internalAddressOf } from '@/lib/plan/schema';
import { current } from '../reading';
import { capabilityStatus, type StatusEvaluator, unknownStatus } from './capability-status';

/** Evaluates the readiness of the API servers and the client endpoint. */
export const kubernetesApi: StatusEvaluator = ({ readings: { api } }) => {
  const seen = current(api);
  if (!seen) return unknownStatus('kubernetes-api', [api]);
  const servers = seen.servers.filter(({ host }) => host !== '');
  const address = seen.servers.find(({ host }) => host === '');
  const ready = servers.filter((server) => server.ready).length;
  const values = { ready, of: servers.length };
  if (ready === 0) return capabilityStatus('kubernetes-api', [api], 'down', 'apiNone', values);
  if (address && !address.ready) {
    return capabilityStatus('kubernetes-api', [api], 'down', 'apiAddress', {
      address: address.address,
      found: address.found,
    });
  }
  const state = ready < servers.length ? 'degraded' : 'up';
  const members = [{ failedOn: servers.filter((server) => !server.ready).map(({ host }) => host) }];
  if (seen.p99 === null) return { ...capabilityStatus('kubernetes-api', [api], state, 'apiServers', values), members };
  return {
    ...capabilityStatus('kubernetes-api', [api], state, 'api', { ...values, ms: Math.round(seen.p99) }),
    members,
  };
};

/** Compares voting members with the quorum (see the etcd FAQ). A full database has quorum but rejects writes. */
export const etcdQuorum: StatusEvaluator = ({ plan, readings: { etcd, etcdSpace } }) => {
  const members = current(etcd);
  if (!members) return unknownStatus('etcd-quorum', [etcd]);
  const voters = members.filter(({ learner }) => !learner);
  const votes = voters.filter((member) => member.votes).length;
  const needed = quorum(voters.length);
  // Dedicated etcd hosts aren't nodes, so they are reported nowhere else.
  const away = members
    .filter((member) => !member.votes)
    .map(({ address }) => plan.hosts.find((host) => internalAddressOf(host) === address)?.name ?? address);
  const values = { votes, of: voters.length, quorum: needed, away: away.length, hosts: away.join(', ') };
  if (voters.length === 0 || votes < needed) return capabilityStatus('etcd-quorum', [etcd], 'down', 'etcdLost', values);
  if (current(etcdSpace)?.full) return capabilityStatus('etcd-quorum', [etcd, etcdSpace], 'down', 'etcdFull');
  return {
    ...capabilityStatus('etcd-quorum', [etcd], votes < members.length ? 'degraded' : 'up', 'etcd', values),
    members: [{ failedOn: away }],
  };
};

/** Evaluates schedulable nodes and their requested CPU. */
export const scheduling: StatusEvaluator = ({ plan, readings: { objects } }) => {
  const seen = current(objects);
  if (!seen) return unknownStatus('scheduling', [objects]);
  const { nodes, schedulers } = seen;
  const workers = plan.hosts.filter(
    (host) => host.roles.includes('worker') || !(host.roles.includes('control-plane') || isDedicatedEtcdHost(host)),
  );
  const taking = nodes.filter(
    ({ name, ready, schedulable }) => ready === 'ready' && schedulable && workers.some((host) => host.name === name),
  );
  if (schedulers.of > 0 && schedulers.ready === 0)
    return capabilityStatus('scheduling', [objects], 'down', 'schedulerNone', { of: schedulers.of });
  const values = { ready: taking.length, of: workers.length };
  if (taking.length === 0) return capabilityStatus('scheduling', [objects], 'down', 'nodes', values);
  const failedOn = workers.map(({ name }) => name).filter((host) => !taking.some(({ name }) => name === host));
  if (taking.length < workers.length)
    return { ...capabilityStatus('scheduling', [objects], 'degraded', 'nodes', values), members: [{ failedOn }] };
  const asked = taking.reduce((sum, { cpu }) => sum + cpu.asked, 0);
  const of = taking.reduce((sum, { cpu }) => sum + cpu.of, 0);
  return capabilityStatus('scheduling', [objects], 'up', 'scheduling', {
    asked: oneDecimal(asked),
    of: oneDecimal(of),
  });
};

const oneDecimal = (cpus: number): number => Math.round(cpus * 10) / 10;
