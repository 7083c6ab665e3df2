import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import type { Duplex } from 'node:stream';
import { json } from 'node:stream/consumers';
import { ActionFailure } from '@/lib/auth/action-failure';
import { hostsWithRole, internalAddressOf } from '@/lib/plan/schema';
import { administratorSecret } from '@/lib/runbook/rainbond/console/console-setup';
import { db } from '@/lib/store/db';
import { seal } from '@/lib/store/seal';
import { routeOf } from './control-plane-route';
import { type ClusterWithKubeconfig, madeCluster } from './installed';
import { hostsOf } from './open-reader';
import { rainbondLogin } from './rainbond-login';

const consolePort = 7070;

/**
 * Replaces the stored Rainbond administrator password, but only if the Rainbond console accepts the new one: the stored
 * password may be the only copy.
 *
 * @throws ActionFailure `no-rainbond-login`, `rainbond-password-refused`, `rainbond-console-unavailable`
 */
export async function recordPassword(planId: string, password: string): Promise<void> {
  const [made, login] = await Promise.all([madeCluster(planId), rainbondLogin(planId)]);
  if (!made || !login) throw new ActionFailure('no-rainbond-login');
  if (!(await consoleAccepts(made, new URLSearchParams({ nick_name: login.user, password }))))
    throw new ActionFailure('rainbond-password-refused', { user: login.user });
  const id = { planId, key: administratorSecret.id };
  const sealed = seal(password);
  await db().planSecret.upsert({ where: { planId_key: id }, create: { ...id, sealed }, update: { sealed } });
}

/** Goes through SSH, because the port has no TLS and may be closed to Slipway's machine. */
async function consoleAccepts(
  { installed: { planId, plan }, kubeconfig }: ClusterWithKubeconfig,
  form: URLSearchParams,
) {
  const hosts = hostsOf(planId, plan);
  const route = routeOf(hosts, plan, kubeconfig);
  const problems: string[] = [];
  try {
    for (const address of hostsWithRole(plan, 'gateway').map(internalAddressOf)) {
      try {
        return await signIn(await route.to(address, consolePort), address, form);
      } catch (error) {
        problems.push(`${address}: ${(error as Error).message}`);
      }
    }
  } finally {
    await hosts.close();
  }
  throw new ActionFailure('rainbond-console-unavailable', { found: problems.join('; ') });
}

async function signIn(stream: Duplex, address: string, form: URLSearchParams): Promise<boolean> {
  const sent = request(`http://${address}:${consolePort}/console/users/login`, {
    method: 'POST',
    createConnection: () => stream,
    signal: AbortSignal.timeout(20_000),
    // The Rainbond console returns 500 without a User-Agent.
    headers: { 'content-type': 'application/x-www-form-urlencoded', 'user-agent': 'slipway' },
  });
  // Errors after the response headers can be ignored here, because they also end the body stream.
  sent.on('error', () => {}).end(form.toString());
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  const body = (await json(response).catch(() => null)) as { code?: number } | null;
  if (body?.code !== 200 && body?.code !== 400) throw new Error(`HTTP ${response.statusCode}`);
  return body.code === 200;
}
