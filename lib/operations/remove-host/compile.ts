import { updateMysqlSidecars } from '@/lib/modules/database/mysql-group/update-keepers';
import { etcdFolder } from '@/lib/modules/distribution/kubeadm/etcd-folder';
import { etcdServers } from '@/lib/modules/distribution/kubeadm/etcd-hosts';
import { nodeIdentityOf } from '@/lib/modules/distribution/kubeadm/kubeadm-config';
import { instancesOf, keepalived } from '@/lib/modules/entry/keepalived/host';
import { vipsOf } from '@/lib/modules/entry/of-plan';
import type { EntryContext } from '@/lib/modules/module';
import { clusterChains, distributionOf, groupsOf } from '@/lib/modules/of-plan';
import type { FactsByHost } from '@/lib/plan/facts';
import { firstControlPlane } from '@/lib/plan/hosts/helm-host';
import { isReachedBySsh } from '@/lib/plan/hosts/ssh-hosts';
import { withoutHost } from '@/lib/plan/hosts/without-host';
import { etcdHostsOf, etcdMembers } from '@/lib/plan/kubernetes/etcd-layout';
import { restrictsAdminAccess } from '@/lib/plan/network/admin-networks';
import { sharesPackages } from '@/lib/plan/rainbond/uploaded-packages';
import { internalAddressOf, type Plan, type PlanHost } from '@/lib/plan/schema';
import { placesOf, type Target, targetOf } from '@/lib/runbook/context';
import { removeFirewall } from '@/lib/runbook/firewall/firewall';
import { updatedFirewalls } from '@/lib/runbook/firewall/steps';
import { removeRegistryHostsEntries } from '@/lib/runbook/rainbond/uninstall/uninstall-hosts';
import { type Runbook, runbookSchema, type Step } from '@/lib/runbook/runbook';
import { entrySteps } from '@/lib/runbook/services';
import { step as plainStep, type StepDraft, waitFor } from '@/lib/runbook/step';
import { quote } from '@/lib/text/quote';
import { scriptFile } from '@/lib/text/script-file';
import { compileBackup } from '../back-up-etcd/compile';
import { storageEvacuationSteps, storageHostRemovalSteps } from '../storage-steps';
import type { ExistingClusterSettings } from './foreign';
import { leaveMysqlGroup } from './leave-group';
import { removeHostFromRainbond } from './remove-host-from-rainbond';
import { stopBuilder } from './stop-builder';

/** How long PodDisruptionBudgets may block the drain. */
const drainSeconds = 3600;

export type Removal = {
  /** The current plan, which still includes the host. */
  plan: Plan;
  facts: FactsByHost;
  host: PlanHost;
  /** The host is permanently off, so no steps run on it. */
  gone: boolean;
  /** The control plane that runs cluster-wide steps. */
  runner: PlanHost;
  /** When removing a dedicated etcd host: another healthy etcd host to send requests to. */
  voter?: PlanHost;
  /** Other unreachable hosts, which are skipped. */
  away: string[];
  /**
   * `namespace/name` of pods whose deletion the user accepted: those without a controller (`alone`), and those whose
   * PodDisruptionBudgets never allow eviction (`forced`).
   */
  alone: string[];
  forced: string[];
  /** Volumes whose data the user agreed to leave on the host. */
  volumes: string[];
  /** Set for a cluster that Slipway didn't create. */
  foreign?: Pick<ExistingClusterSettings, 'endpoint' | 'etcdData'>;
};

const phases = ['back-up-etcd', 'drain', 'remove-host', 'remaining-hosts', 'verify'];
const script = (name: string, parameters: Parameters<typeof scriptFile>[1] = {}) =>
  scriptFile(`lib/operations/remove-host/${name}.sh`, parameters);

/**
 * Removes a host: drains it, releases its virtual IPs, removes its etcd member and Kubernetes, deletes the Node, and
 * updates the remaining hosts. Each step first checks whether it is done, so an interrupted run can resume.
 * @throws CompileError if host facts are missing.
 */
export function compileRemoval(removal: Removal): Runbook {
  const { plan, facts, host, gone, runner, away, foreign } = removal;
  const after = withoutHost(plan, host.name);
  const before = entryOf(plan, facts);
  const entry = entryOf(after, facts);
  const controlPlane = host.roles.includes('control-plane');
  const others = after.hosts.filter(({ name }) => !away.includes(name));
  const steps: Step[] = [];
  /** Adds the removed host's name to the title values, for the outcome on the run page. */
  const step = (draft: StepDraft): Step => {
    const { title, ...made } = plainStep(draft);
    return { ...made, title: { ...title, values: { ...title.values, node: host.name } } };
  };
  /** Steps are sequential, so an interrupted removal leaves a well-defined state. */
  const then = (draft: Omit<StepDraft, 'needs'>) => steps.push(step({ ...draft, needs: lastOf(steps) }));

  const apart = etcdHostsOf(plan);
  const isNode = !apart.includes(host);
  const asked = isNode ? runner : (removal.voter ?? etcdHostsOf(after)[0] ?? runner);
  if (controlPlane || !isNode) steps.push(...compileBackup(plan, { host: runner, newest: null }).steps);
  if (controlPlane && !gone && foreign?.endpoint) then(freeOf(host, foreign.endpoint));
  if (isNode) then(cordon(removal));
  if (isNode && !gone) {
    for (const draft of storageEvacuationSteps(plan, host.name)) then({ ...draft, host: runner.name, phase: 'drain' });
    then(drain(removal));
    if (host.roles.includes('build') && sharesPackages(plan)) then(stopBuilder(after, host, runner));
  }
  for (const plane of isNode ? [] : others.filter(({ roles }) => roles.includes('control-plane')))
    then({
      ...etcdServers(nodeIdentityOf(plane), etcdHostsOf(after).map(nodeIdentityOf)),
      phase: 'remove-host',
      estimateSeconds: 25,
    });
  for (const group of gone ? [] : groupsOf(plan, host)) then(leaveMysqlGroup(group, host, runner));
  const held = before.of(host.name);
  if (!gone && held.length > 0) then(releaseAddresses(host, held));
  const members = etcdMembers(plan);
  if (members.includes(host)) then(removeMember(host, runner, asked));
  if (!gone) {
    then(clean(plan, host, foreign ? (foreign.etcdData ?? '') : etcdFolder(plan)));
    if (restrictsAdminAccess(plan)) steps.push(removeFirewall(host, { phase: 'remove-host', needs: lastOf(steps) }));
    if (isNode && plan.rainbond.kind !== 'none')
      steps.push({ ...removeRegistryHostsEntries(host.name, lastOf(steps)[0] ?? ''), phase: 'remove-host' });
  }
  if (isNode) then(removeNode(host, runner));
  const removed = lastOf(steps);

  const first = firstControlPlane(after);
  const remaining: Step[] = [];
  if (first && !foreign && firstControlPlane(plan)?.name === host.name)
    remaining.push(step({ ...markFirstControlPlane(plan, first), needs: removed }));
  const peers = held.length > 0 ? entry.hosts.filter(({ name }) => entry.of(name).length > 0) : [];
  for (const other of peers.filter(({ name }) => !away.includes(name))) {
    // One host at a time, so the VIP holder keeps the address while another host reloads its configuration.
    const last = remaining.findLast(({ action }) => action === 'keepalived')?.id;
    const needs = last ? [last] : removed;
    remaining.push({ ...keepalived(entry.context, other), phase: 'remaining-hosts', needs });
  }
  for (const { followHosts } of foreign ? [] : entrySteps(after))
    for (const other of others.filter((each) => !apart.includes(each)))
      remaining.push(...(followHosts?.(after, other, { phase: 'remaining-hosts', needs: removed }) ?? []));
  const gateway = entry.context.gateways[0]?.address ?? '';
  for (const other of others.filter((each) => isReachedBySsh(plan, each)))
    remaining.push(step({ ...forgetNames(host, other, gateway), needs: removed }));
  remaining.push(...updatedFirewalls(after, facts, others, { phase: 'remaining-hosts', needs: removed }));
  if (groupsOf(plan, host).some(({ role }) => role === 'mysql'))
    remaining.push(
      step({ ...updateMysqlSidecars(after, away), host: runner.name, phase: 'remaining-hosts', needs: removed }),
    );
  const rainbond = removeHostFromRainbond(after, host, runner, away);
  if (rainbond) remaining.push(step({ ...rainbond, needs: removed }));
  for (const draft of isNode ? storageHostRemovalSteps(plan, host.name) : [])
    remaining.push(step({ ...draft, host: runner.name, phase: 'remaining-hosts', needs: removed }));
  steps.push(...remaining);

  const api = entry.context.vip?.address ?? internalAddressOf(runner);
  const proof = `${waitFor}
${script('verify', {
  node: host.name,
  nodes: others.flatMap((each) => (apart.includes(each) ? [] : [each.name])).join(' '),
  address: internalAddressOf(host),
  own: members.includes(asked) ? internalAddressOf(asked) : '',
  api: `${api}:6443`,
})}`;
  steps.push(
    step({
      action: 'remove-verify',
      host: runner.name,
      phase: 'verify',
      needs: remaining.map(({ id }) => id),
      observe: 'exit 1',
      act: "echo 'Checking the cluster after the removal'",
      verify: `${proof}
wait_for 120 'the cluster' proved
echo ${quote(`The cluster is healthy without ${host.name}`)}`,
      deadlineSeconds: { act: 120, verify: 180 },
      estimateSeconds: 3,
    }),
  );
  const touched = new Set(steps.map((each) => each.host));
  return runbookSchema.parse({
    formatVersion: 1,
    kind: 'remove-host',
    plan: plan.name,
    hosts: plan.hosts
      .filter(({ name }) => touched.has(name))
      .map(({ name, address, roles }) => ({ name, address, roles })),
    phases: phases.filter((id) => steps.some(({ phase }) => phase === id)).map((id) => ({ id })),
    secrets: entrySteps(after).flatMap((each) => each.secrets(entry.context)),
    steps,
    removes: [host.name],
    watch: null,
  });
}

const lastOf = (steps: Step[]): string[] => steps.slice(-1).map(({ id }) => id);

/** Determines which hosts can hold each virtual IP. Needs no host facts if the plan has no virtual IP. */
export function entryOf(plan: Plan, facts: FactsByHost) {
  const virtual = vipsOf(plan).length > 0;
  const known = plan.hosts.filter((host) => isReachedBySsh(plan, host));
  const hosts: Target[] = virtual ? known.map((host) => targetOf(host, facts[host.name])) : [];
  const gateways = plan.hosts
    .filter(({ roles }) => roles.includes('gateway'))
    .map((host) => ({ address: internalAddressOf(host) }) as Target);
  const none = { vip: null, vipHolders: [], applicationVip: null, gateways, first: { name: '' } };
  const context: EntryContext = { plan, ...(virtual ? placesOf(plan, hosts) : none) };
  const of = (name: string) => {
    const host = hosts.find((each) => each.name === name);
    return host ? instancesOf(context, host) : [];
  };
  return { context, hosts, of };
}

type Draft = Omit<StepDraft, 'needs'>;

/**
 * The script also logs the accepted risks. That makes them part of the runbook, so the start is refused if they changed
 * after the review.
 */
function cordon({ host, runner, gone, alone, forced, volumes }: Removal): Draft {
  const accepted = [
    ...alone.map((pod) => `pod ${pod} will be deleted, and no controller will recreate it`),
    ...forced.map((pod) => `pod ${pod} will be deleted although its PodDisruptionBudget never allows an eviction`),
    ...volumes.map((volume) => `the data of volume ${volume} will be left on ${host.name}`),
  ];
  const look = `cordoned() {
  local found
  found=$(kubectl get node ${quote(host.name)} --ignore-not-found -o 'jsonpath={.metadata.name} {.spec.unschedulable}') || return 2
  [ -z "$found" ] || [ "\${found##* }" = true ] || { echo '${host.name} is still schedulable'; return 1; }
}`;
  return {
    action: 'remove-cordon',
    host: runner.name,
    phase: gone ? 'remove-host' : 'drain',
    observe: `${look}
cordoned > /dev/null || exit $?`,
    act: `${accepted.map((line) => `echo ${quote(`Accepted: ${line}`)}`).join('\n')}
kubectl cordon ${quote(host.name)}`,
    verify: `${look}
cordoned >&2 || exit 1
echo '${host.name} is cordoned'`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  };
}

function drain({ host, runner, alone, forced }: Removal): Draft {
  const look = script('pods-here', { node: host.name });
  return {
    action: 'remove-drain',
    host: runner.name,
    phase: 'drain',
    observe: `${look}
left=$(pods_here) || exit 3
[ -z "$left" ] || exit 1`,
    act: script('drain', {
      node: host.name,
      seconds: drainSeconds,
      alone: alone.join(' '),
      forced: forced.join(' '),
    }),
    verify: `${look}
left=$(pods_here) || exit 1
[ -z "$left" ] || { echo "Pods still on the node: $left" >&2; exit 1; }
echo '${host.name} is drained: only node-bound pods, such as DaemonSet and static pods, remain'`,
    deadlineSeconds: { act: drainSeconds + 120 },
    estimateSeconds: 60,
  };
}

/** Moves virtual IPs to another host before any service stops, so clients are still served. */
function releaseAddresses(host: PlanHost, instances: ReturnType<typeof instancesOf>): Draft {
  const addresses = instances.map(({ vip }) => vip.address);
  const look = `released() {
  local address
  ! systemctl is-active --quiet keepalived || { echo 'Keepalived is still running'; return 1; }
  ! systemctl is-enabled --quiet keepalived 2> /dev/null || { echo 'Keepalived is still enabled at boot'; return 1; }
  for address in ${addresses.join(' ')}; do
    [[ "$(ip -4 -o address)" != *" $address/"* ]] || { echo "$address is still assigned to this host"; return 1; }
  done
}`;
  const api = instances.find(({ name }) => name === 'kubernetes')?.vip.address;
  return {
    action: 'remove-addresses',
    host: host.name,
    phase: 'remove-host',
    observe: `${look}
released > /dev/null || exit 1`,
    act: `${look}
${waitFor}
systemctl disable --now --quiet keepalived
wait_for 20 'the virtual IPs to be released' released`,
    verify: `${look}
${waitFor}
released >&2 || exit 1
${
  api
    ? `served() { curl -skf --noproxy '*' -o /dev/null -m 2 https://${api}:6443/readyz || { echo 'the API server at ${api} is not ready'; return 1; }; }
wait_for 60 'another host to serve ${api}' served`
    : ''
}
echo 'Virtual IPs released to other hosts:' ${quote(addresses.join(' and '))}`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 3,
  };
}

/**
 * Only checks that the host doesn't hold the API address. The cluster's owner manages that address and must move it.
 */
function freeOf(host: PlanHost, endpoint: string): Draft {
  const look = `released() {
  local address
  address=$(getent ahostsv4 ${quote(endpoint)} | awk '{ print $1; exit }')
  [[ -z "$address" || "$(ip -4 -o address)" != *" $address/"* ]] || { echo ${quote(`${host.name} has the API endpoint address ${endpoint}, which Slipway does not manage. Move the address to another control plane (Keepalived, kube-vip), then retry`)}; return 1; }
}`;
  return {
    action: 'remove-addresses',
    host: host.name,
    phase: 'drain',
    observe: `${look}
released > /dev/null || exit 1`,
    act: `${look}
released >&2`,
    verify: `${look}
released >&2`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  };
}

/** @param asked a host whose etcd member remains in the cluster. */
function removeMember(host: PlanHost, runner: PlanHost, asked: PlanHost): Draft {
  const address = internalAddressOf(host);
  const own = internalAddressOf(asked);
  const look = script('member', { own });
  return {
    action: 'remove-member',
    host: runner.name,
    phase: 'remove-host',
    observe: `${look}
member=$(member_of ${address}) || exit 3
[ -z "$member" ] || exit 1`,
    act: script('remove-member', { address, own }),
    verify: `${look}
${waitFor}
wait_for 60 'etcd' etcd_votes ${own}
member=$(member_of ${address}) || exit 1
[ -z "$member" ] || { echo "etcd still lists member $member" >&2; exit 1; }
echo 'etcd has no member at ${address}'`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 3,
  };
}

/** @param data etcd's data folder; '' for external etcd, whose data is preserved even on this host. */
function clean(plan: Plan, host: PlanHost, data: string): Draft {
  const { kubeletKubeconfig, manifests } = distributionOf(plan).paths;
  const member = data && quote(`${data}/member`);
  return {
    action: 'remove-clean',
    host: host.name,
    phase: 'remove-host',
    observe: `[ ! -e ${kubeletKubeconfig} ] && [ -z "$(ls -A ${manifests} 2> /dev/null)" ]${member && ` && [ ! -e ${member} ]`} || exit 1
# This is deleted last, so its absence means that the cleanup finished.
! grep -q '^# slipway begin$' /etc/hosts || [ "$(sed -n '/^# slipway begin$/,/^# slipway end$/p' /etc/hosts | grep -vc '^#')" -le 1 ] || exit 1`,
    act: script('clean', { data, name: host.name, prefixes: clusterChains().join('|') }),
    verify: `for path in ${kubeletKubeconfig} ${manifests}/etcd.yaml ${member}; do
  [ ! -e "$path" ] || { echo "$path still exists" >&2; exit 1; }
done
echo 'Removed Kubernetes from ${host.name}'`,
    deadlineSeconds: { act: 600 },
    estimateSeconds: 20,
  };
}

/** Kubernetes removes a deleted Node's pods within a minute. StatefulSet pods are recreated only after that. */
function removeNode(host: PlanHost, runner: PlanHost): Draft {
  const look = `node=$(kubectl get node ${quote(host.name)} --ignore-not-found -o name) || exit 3`;
  return {
    action: 'remove-node',
    host: runner.name,
    phase: 'remove-host',
    observe: `${look}
[ -z "$node" ] || exit 1`,
    act: `kubectl delete node ${quote(host.name)} --ignore-not-found --timeout=60s
# Kubernetes would delete these pods a minute later, and StatefulSets wait for that.
kubectl delete pods --all-namespaces --field-selector ${quote(`spec.nodeName=${host.name}`)} --force --grace-period=0 --wait=false 2> /dev/null || true`,
    verify: `${look}
[ -z "$node" ] || { echo "$node still exists" >&2; exit 1; }
${waitFor}
cleared() {
  local left
  left=$(kubectl get pods --all-namespaces --field-selector ${quote(`spec.nodeName=${host.name}`)} -o name) || return 1
  [ -z "$left" ] || { echo "$(wc -l <<< "$left") pods are still assigned to the node"; return 1; }
}
wait_for 240 'Kubernetes to delete the pods on ${host.name}' cleared
echo '${host.name} is no longer a node of the cluster'`,
    deadlineSeconds: { act: 120, verify: 270 },
    estimateSeconds: 5,
  };
}

/** Marks a host as the first control plane. Installs start there, and recognize it by the kubeadm-init marker files. */
export function markFirstControlPlane(plan: Plan, first: PlanHost): Draft {
  const ca = `${distributionOf(plan).paths.pki}/ca.crt`;
  const stamps = '/var/lib/slipway/stamps';
  const look = `[ -f ${stamps}/kubeadm-init ] && cmp -s ${stamps}/kubeadm-init ${ca} && [ -f ${stamps}/kubeadm-init-begun ]`;
  return {
    action: 'remove-first',
    host: first.name,
    phase: 'remaining-hosts',
    observe: `# written by kubeadm init, or by this step
${look} || exit 1`,
    act: `[ ! -f ${stamps}/join-begun ] || cp ${stamps}/join-begun ${stamps}/kubeadm-init-begun
cp ${ca} ${stamps}/kubeadm-init`,
    verify: `${look} || { echo 'The kubeadm-init marker files in ${stamps} are missing or do not match the cluster CA' >&2; exit 1; }
echo 'Future installs use ${first.name} as the first control plane'`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  };
}

function forgetNames(host: PlanHost, other: PlanHost, gateway: string): Draft {
  const parameters = { address: internalAddressOf(host), node: host.name, gateway };
  const look = `${script('names', parameters)}
same() {
  local file
  for file in /etc/hosts /var/lib/slipway/hosts; do
    [ ! -f "$file" ] || cmp -s "$file" <(without_host "$file") || { echo "$file still lists ${host.name}"; return 1; }
  done
}`;
  return {
    action: 'remove-names',
    host: other.name,
    phase: 'remaining-hosts',
    observe: `${look}
same > /dev/null || exit 1`,
    act: script('others-names', parameters),
    verify: `${look}
same >&2 || exit 1
echo ${quote(`/etc/hosts no longer lists ${host.name}`)}`,
    deadlineSeconds: { act: 120 },
    estimateSeconds: 1,
  };
}
