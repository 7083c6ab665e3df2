import { readFileSync } from 'node:fs';
import { genericOAuth } from 'better-auth/plugins/generic-oauth';
import { db } from '@/lib/store/db';
import { readOidcRoles, roleByClaims } from './oidc-roles';

/** What accounts and the callback's address call it: /api/auth/callback/oidc */
const oidcProvider = 'oidc';

/** What the sign-in button calls the provider; null when there is none. */
export function oidcName(): string | null {
  return process.env.SLIPWAY_OIDC_ISSUER ? (process.env.SLIPWAY_OIDC_NAME ?? 'SSO') : null;
}

/** Reasons to refuse a user whom the provider has signed in. The sign-in page has a text for each. */
export type OidcRefusal = 'owner_first' | 'person_unknown' | 'email_unverified';

type Claims = Record<string, unknown>;

function secret(): string {
  const { SLIPWAY_OIDC_CLIENT_SECRET: given, SLIPWAY_OIDC_CLIENT_SECRET_FILE: file } = process.env;
  return given ?? (file ? readFileSync(file, 'utf8').trim() : '');
}

/**
 * The provider of `SLIPWAY_OIDC_…` (`server/environment.ts` has checked them), as a plugin of better-auth. Its tokens are
 * verified by the keys that the issuer publishes.
 */
export function oidcPlugin() {
  const { SLIPWAY_OIDC_ISSUER: issuer = '', SLIPWAY_OIDC_CLIENT_ID: clientId = '' } = process.env;
  return genericOAuth({
    config: [
      {
        providerId: oidcProvider,
        discoveryUrl: `${issuer.replace(/\/$/, '')}/.well-known/openid-configuration`,
        requireIdTokenVerification: true,
        clientId,
        clientSecret: secret(),
        scopes: (process.env.SLIPWAY_OIDC_SCOPES ?? 'openid profile email').split(/\s+/),
        mapProfileToUser: (claims) => ({
          name: String(claims.name || claims.preferred_username || claims.email),
          emailVerified: isVerified(claims),
          role: newRole(claims) ?? undefined,
        }),
      },
    ],
  });
}

/** Entra ID doesn't send the claim `email_verified`: SLIPWAY_OIDC_TRUST_EMAIL takes its addresses as verified. */
function isVerified({ email_verified: said }: Claims): boolean {
  if (said === undefined) return process.env.SLIPWAY_OIDC_TRUST_EMAIL === 'yes';
  return said === true || said === 'true';
}

const newRole = (claims: Claims) => roleByClaims(readOidcRoles(process.env.SLIPWAY_OIDC_ROLES ?? '') ?? [], claims);

/**
 * Whether a sign-in by the provider is accepted: with an account here, or with claims that give one. The first
 * account is the owner's, by the link that the console prints.
 */
export async function refusalOf(
  action: string,
  { emailVerified }: { emailVerified?: boolean },
  claims: Claims,
): Promise<OidcRefusal | null> {
  if ((await db().user.count()) === 0) return 'owner_first';
  if (action !== 'create-user') return null;
  if (!newRole(claims)) return 'person_unknown';
  return emailVerified ? null : 'email_unverified';
}
