import { allowedCredentialKinds, type CredentialUsage, credentialUses } from '@/lib/plan/credentials/credential-kinds';
import type { Plan } from '@/lib/plan/schema';
import type { CommandContext } from '../command';
import type { Secret, Secrets } from '../preflight/secrets-file';
import { type Api, ApplyError } from './api-client';
import type { Credential } from './wanted-plan';

/** A secret to store. Unless it replaces that of a stored credential, its name serves as a temporary ID. */
export type NewCredential = Credential & { request: object; replaces: boolean };

function secretFor({ login, certificate, kubeconfig }: Secret, place: CredentialUsage) {
  if (kubeconfig !== undefined) return { kind: 'kubeconfig' as const, kubeconfig };
  if (!certificate) return login?.secret;
  const pair = { certificate: certificate.certificate, privateKey: certificate.key };
  return allowedCredentialKinds[place].includes('server-certificate')
    ? { kind: 'server-certificate' as const, ...pair }
    : { kind: 'client-certificate' as const, ...pair, ca: certificate.ca };
}

/**
 * Returns the secrets file entries that the plan references and that must be stored. A stored credential is replaced
 * only if nothing but this plan uses it, and the plan isn't installed.
 */
export function newCredentials(
  { translate, tell }: CommandContext,
  plan: Plan,
  secrets: Secrets,
  stored: Credential[],
  planId: string | undefined,
): NewCredential[] {
  const uses = credentialUses(plan);
  return [...secrets].flatMap(([name, entry]): NewCredential[] => {
    const use = uses.find(({ id }) => id === name);
    const secret = use && secretFor(entry, use.place);
    if (!secret) return [];
    const existing = stored.find((each) => each.name === name || each.id === name);
    const { kind } = secret;
    const request = { name: existing?.name ?? name, secret, sudoPassword: entry.login?.sudoPassword };
    if (!existing) return [{ id: name, name, kind, request, replaces: false }];
    if (planId && existing.replaceableFor === planId && allowedCredentialKinds[use.place].includes(kind))
      return [{ ...existing, kind, request, replaces: true }];
    tell(translate('cli.apply.credentialKept', { name, id: existing.id }));
    return [];
  });
}

/** Returns the credentials that were created. @throws ApplyError */
export async function storeCredentials(
  { translate, print }: CommandContext,
  api: Api,
  credentials: NewCredential[],
): Promise<Credential[]> {
  const stored: Credential[] = [];
  for (const { id, name, request, replaces } of credentials) {
    try {
      if (replaces) await api.send('PUT', `/credentials/${id}`, request);
      else stored.push(await api.send<Credential>('POST', '/credentials', request));
    } catch (error) {
      if (!(error instanceof ApplyError)) throw error;
      throw new ApplyError(translate('cli.apply.credentialRefused', { name, reason: error.message }));
    }
    print(translate('cli.apply.credentialStored', { name }));
  }
  return stored;
}
