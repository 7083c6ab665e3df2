import { connect } from '@/lib/hosts/connect';
import { HostError } from '@/lib/hosts/error';
import { targetOf } from '@/lib/hosts/target-of';
import { hostsWithRole, type Plan, type PlanHost } from '@/lib/plan/schema';

const patienceMs = 5_000;

/** For a page, which can't wait long for a host. @throws HostError */
export const connectTo = async (host: PlanHost) => connect(await targetOf(host), { timeoutMs: patienceMs, patienceMs });

/** '' when the host lets the console in now, else the code of what stands in the way. */
export async function reach(host: PlanHost): Promise<string> {
  try {
    (await connectTo(host)).close();
    return '';
  } catch (error) {
    if (error instanceof HostError) return error.code;
    throw error;
  }
}

/** The control plane of an installed plan with this name; otherwise the first that lets the console in now. */
export const chosenControlPlane = (plan: Plan, name: string): Promise<PlanHost> =>
  chosenHost(hostsWithRole(plan, 'control-plane'), name);

/** The same among other hosts, of which there is at least one. */
export async function chosenHost(all: PlanHost[], name: string): Promise<PlanHost> {
  const asked = all.find((host) => host.name === name);
  if (asked) return asked;
  const problems = await Promise.all(all.map((host) => reach(host).catch(String)));
  // Where none does, a run on the first says why.
  const host = all[problems.indexOf('')] ?? all[0];
  if (!host) throw new Error('the installed plan has no suitable host for this operation');
  return host;
}
