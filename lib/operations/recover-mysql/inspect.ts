import { storedKubeconfig } from '@/lib/cluster/cluster-of-plan';
import { HostError } from '@/lib/hosts/error';
import { rolePort } from '@/lib/modules/database/in-cluster';
import { membersOf } from '@/lib/modules/database/install';
import { hostsWithRole, type PlanHost } from '@/lib/plan/schema';
import { clusterScript } from '@/lib/runbook/rainbond/cluster-step';
import { scriptFile } from '@/lib/text/script-file';
import type { MysqlTarget } from '../back-up-mysql/compile';
import { problemOf } from '../problem-of';
import { connectTo } from '../reached-host';
import { type MysqlMemberStates, parseMysqlMemberStates } from './judge';

/** `cutOff` lists members that are unreachable from the cluster but report group membership on their own host. */
type Look = (MysqlMemberStates & { cutOff: string[] }) | { problem: string };

async function runOn(host: PlanHost, script: string) {
  const connection = await connectTo(host);
  try {
    return await connection.run(script, { deadlineMs: 45_000 });
  } finally {
    connection.close();
  }
}

async function isInGroup(host: PlanHost): Promise<boolean> {
  try {
    return (await runOn(host, `curl -sf -m 3 --noproxy '*' http://127.0.0.1:${rolePort}/online`)).exitCode === 0;
  } catch (error) {
    if (error instanceof HostError) return false;
    throw error;
  }
}

/** Queries each MySQL member's transactions without changing anything. */
export async function inspectMysqlGroup({ plan, runner }: MysqlTarget): Promise<Look> {
  const host = plan.hosts.find(({ name }) => name === runner.host);
  if (!host) throw new Error(`the plan has no host ${runner.host}`);
  const hosts = hostsWithRole(plan, 'mysql');
  const kubeconfig = runner.kubeconfig === 'secret' ? await storedKubeconfig(plan.kubernetes.kubeconfig) : null;
  const script = clusterScript(`${scriptFile('lib/operations/recover-mysql/survey.sh')}\nsurvey`, kubeconfig);
  try {
    const [end, inGroup] = await Promise.all([runOn(host, script), Promise.all(hosts.map(isInGroup))]);
    if (end.exitCode !== 0) return { problem: end.stderr.trim().split('\n').at(-1) ?? '' };
    const survey = parseMysqlMemberStates(end.stdout, membersOf(hosts));
    const online = hosts.filter((_, at) => inGroup[at]).map(({ name }) => name);
    return { ...survey, cutOff: survey.missing.map(({ name }) => name).filter((name) => online.includes(name)) };
  } catch (error) {
    return { problem: problemOf(error) };
  }
}
