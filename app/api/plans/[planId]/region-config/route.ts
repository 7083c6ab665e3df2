import { audit } from '@/lib/auth/audit';
import { route } from '@/lib/auth/route';
import { askCluster } from '@/lib/cluster/open-reader';
import { readRegionConfig } from '@/lib/cluster/region-config';
import { HostError } from '@/lib/hosts/error';
import { canReadAdminKubeconfig } from '@/lib/kubeconfigs/restriction';

type Context = { params: Promise<{ planId: string }> };

/** Reads Rainbond's region-config from the cluster. It contains a client key, so it is audited and never cached. */
export const GET = route('kubeconfig:read', async (request: Request, { params }: Context, user) => {
  if (!(await canReadAdminKubeconfig(user))) return Response.json({ error: 'owners-only' }, { status: 403 });
  const { planId } = await params;
  let text: string | null;
  try {
    text = await askCluster(planId, (api) => readRegionConfig(api, request.signal));
  } catch (error) {
    if (!(error instanceof HostError)) throw error;
    return Response.json({ error: 'unreachable', code: error.code }, { status: 502 });
  }
  if (text === null) return Response.json({ error: 'no-region-config' }, { status: 404 });
  await audit(user, 'region-config.read', `plan:${planId}`);
  return new Response(text, {
    headers: {
      'content-type': 'application/yaml; charset=utf-8',
      'content-disposition': 'attachment; filename="region-config.yaml"',
      'cache-control': 'no-store',
    },
  });
});
