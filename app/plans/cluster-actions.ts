'use server';
import { revalidatePath } from 'next/cache';
import { z } from 'zod';
import { credentialFailure } from '@/app/settings/credential-failure';
import type { ClusterReadResult } from '@/components/plans/cluster-start';
import { action } from '@/lib/auth/action';
import { ActionFailure } from '@/lib/auth/action-failure';
import { audit } from '@/lib/auth/audit';
import { allowed, type SessionUser } from '@/lib/auth/permissions';
import { existingClusterAccess, storedKubeconfig } from '@/lib/cluster/cluster-of-plan';
import { type ClusterInspection, inspectCluster } from '@/lib/cluster/inspect-cluster';
import type { ClusterRoute } from '@/lib/cluster/open-cluster';
import { HostError } from '@/lib/hosts/error';
import { targetOf } from '@/lib/hosts/target-of';
import { serverOf } from '@/lib/kubernetes/server-of';
import { destinationsOfHost } from '@/lib/plan/credentials/credential-destinations';
import { credentialTextLimit } from '@/lib/plan/credentials/credential-kinds';
import { withContext } from '@/lib/plan/credentials/kubeconfig-contexts';
import { migratePlan } from '@/lib/plan/document/migrate-plan';
import { planInputSchema } from '@/lib/plan/document/plan-input';
import { planOfCluster } from '@/lib/plan/kubernetes/plan-of-cluster';
import { sshEndpointOfHost } from '@/lib/plan/place';
import { hostSchema, type PlanHost, sshSchema } from '@/lib/plan/schema';
import { checkedKubeconfig, createCredential, deleteCredential } from '@/lib/store/credentials';
import { saveFacts } from '@/lib/store/facts';
import { createPlan } from '@/lib/store/plans';
import { checkDestinations } from './check-destinations';

const startSchema = z.object({
  /** A pasted kubeconfig with the selected context, or a stored credential. */
  source: z.discriminatedUnion('kind', [
    z.object({ kind: z.literal('text'), text: z.string().max(credentialTextLimit), context: z.string().max(300) }),
    z.object({ kind: z.literal('stored'), credential: z.string().min(1) }),
  ]),
  /** The node to tunnel through to the API server, or null to connect directly. */
  through: sshSchema.extend({ address: z.string().trim().min(1).max(255) }).nullable(),
});
type Start = z.output<typeof startSchema>;

/** Previews the cluster that a kubeconfig points to, before the kubeconfig is stored. */
export const previewExistingCluster = action(
  'host:connect',
  startSchema,
  async (start, user): Promise<ClusterReadResult> => {
    const { kubeconfig, server, context } = await kubeconfigOf(start.source);
    const look = await lookAt(kubeconfig, start.through, user);
    return look.state === 'read' ? { ...withoutFacts(look), server, context } : look;
  },
);

/** Stores the kubeconfig encrypted and creates a plan. Reads the cluster again instead of trusting the preview. */
export const createPlanOfCluster = action(
  'plan:write',
  startSchema.extend({ name: z.string().min(1).max(63) }),
  async (
    { name, source, through },
    user,
  ): Promise<{ planId: string } | Exclude<ClusterReadResult, { state: 'read' }>> => {
    if (!allowed(user, 'host:connect')) throw new ActionFailure('forbidden');
    const { kubeconfig } = await kubeconfigOf(source);
    const look = await lookAt(kubeconfig, through, user);
    if (look.state !== 'read') return look;
    const sealed = await sealedSource(source, name, kubeconfig, user);
    try {
      const start = { name, cluster: look.cluster, kubeconfig: sealed.id, server: serverOf(kubeconfig) };
      const document = planOfCluster(
        through && look.through
          ? { ...start, through: { node: look.through.node, address: through.address, ssh: withoutAddress(through) } }
          : start,
      );
      const { planId } = await createPlan({ document, userId: user.id });
      if (through && look.through)
        await saveFacts(sshEndpointOfHost({ address: through.address, ssh: through }), look.through.facts);
      await audit(user, 'plan.create', `plan:${planId}`, { name, template: 'existing-cluster' });
      revalidatePath('/', 'layout');
      return { planId };
    } catch (error) {
      if (sealed.made) await deleteCredential(sealed.id);
      throw error;
    }
  },
);

/** Reads the cluster's current nodes, using the plan from the editor, saved or not. */
export const readClusterOfPlan = action(
  'host:connect',
  z.object({ plan: planInputSchema }),
  async (input, user): Promise<ClusterReadResult> => {
    const plan = migratePlan(input.plan);
    await checkDestinations(user, plan.hosts.flatMap(destinationsOfHost));
    const { kubeconfig: id } = plan.kubernetes;
    const { server, context } = await kubeconfigOf({ kind: 'stored', credential: id });
    const way = await existingClusterAccess(plan).catch((error: unknown) => {
      if (error instanceof HostError) throw new ActionFailure(`errors.${error.code}`, error.values);
      throw error;
    });
    if (!way) throw new ActionFailure('kubeconfig-gone');
    const look = await inspectCluster(way);
    return look.state === 'read' ? { ...withoutFacts(look), server, context } : look;
  },
);

function withoutFacts({ cluster, through }: Extract<ClusterInspection, { state: 'read' }>) {
  return { state: 'read' as const, cluster, through: through?.node ?? '' };
}

function withoutAddress({ address: _address, ...ssh }: NonNullable<Start['through']>): PlanHost['ssh'] {
  return ssh;
}

async function kubeconfigOf(
  source: Start['source'] | { kind: 'stored'; credential: string },
): Promise<{ kubeconfig: string; server: string; context: string }> {
  const text =
    source.kind === 'text' ? withContext(source.text, source.context) : await storedKubeconfig(source.credential);
  if (text === null) throw new ActionFailure('kubeconfig-gone');
  const checked = checkedKubeconfig(text);
  if ('problem' in checked) throw credentialFailure(checked);
  return checked;
}

async function lookAt(kubeconfig: string, through: Start['through'], user: SessionUser): Promise<ClusterInspection> {
  const way: ClusterRoute = { kubeconfig, through: null };
  if (!through) return inspectCluster(way);
  const host = hostSchema.parse({ name: through.address, address: through.address, ssh: through });
  await checkDestinations(user, destinationsOfHost(host));
  try {
    return await inspectCluster({ ...way, through: await targetOf(host) });
  } catch (error) {
    if (!(error instanceof HostError)) throw error;
    return { state: 'host', check: { state: 'failed', error: { code: error.code, values: error.values } } };
  }
}

/** A new credential is named after the plan, with a numeric suffix if that name is taken. */
async function sealedSource(
  source: Start['source'],
  name: string,
  kubeconfig: string,
  user: SessionUser,
): Promise<{ id: string; made: boolean }> {
  if (source.kind === 'stored') return { id: source.credential, made: false };
  if (!allowed(user, 'credential:write')) throw new ActionFailure('forbidden');
  for (let number = 1; ; number++) {
    const called = number === 1 ? name : `${name}-${number}`;
    const result = await createCredential({ name: called, secret: { kind: 'kubeconfig', kubeconfig } });
    if (!('problem' in result)) {
      await audit(user, 'credential.create', `credential:${result.credential.id}`, {
        name: called,
        kind: 'kubeconfig',
      });
      return { id: result.credential.id, made: true };
    }
    if (result.problem !== 'name-taken' || number === 100) throw credentialFailure(result);
  }
}
