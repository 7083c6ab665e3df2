'use server';

import { z } from 'zod';
import { action } from '@/lib/auth/action';
import { ActionFailure } from '@/lib/auth/action-failure';
import { audit } from '@/lib/auth/audit';
import { type KnownHostsPreview, previewKnownHosts } from '@/lib/hosts/known-hosts-preview';
import { pruneArtifactCache } from '@/lib/runs/ports/store-space';
import {
  type CredentialView,
  credentialInputSchema,
  deleteCredential,
  updateCredential,
} from '@/lib/store/credentials';
import { acceptHostKey, forgetHostKey, hostKeyFingerprint, listHostKeys } from '@/lib/store/host-keys';
import { listPlans } from '@/lib/store/plans';
import { pool } from '@/lib/store/pool';
import { credentialFailure } from './credential-failure';

/** Replaces a credential's secret for all plans that use it. The old secret is discarded. */
export const replaceCredential = action(
  'credential:write',
  credentialInputSchema.omit({ service: true }).extend({ id: z.string() }),
  async ({ id, name, secret, sudoPassword }, user): Promise<CredentialView> => {
    const result = await updateCredential(id, { name, secret, sudoPassword: sudoPassword || null });
    if ('problem' in result) throw credentialFailure(result);
    await audit(user, 'credential.replace', `credential:${id}`, {
      name: result.credential.name,
      kind: result.credential.kind,
    });
    return result.credential;
  },
);

export const removeCredential = action(
  'credential:write',
  z.object({ id: z.string() }),
  async ({ id }, user): Promise<null> => {
    if (await deleteCredential(id)) await audit(user, 'credential.delete', `credential:${id}`);
    return null;
  },
);

/** Unpins a host's keys. The next connection requires confirmation again. */
export const forgetKey = action(
  'host:connect',
  z.object({ way: z.string(), address: z.string(), port: z.int32() }),
  async ({ way, address, port }, user): Promise<null> => {
    if (await forgetHostKey({ way, address, port }))
      await audit(user, 'host-key.forget', `host:${address}:${port}`, way ? { way } : undefined);
    return null;
  },
);

/** Size limit for known_hosts input. A file with 10,000 hosts is about 1 MB. */
const mostCharacters = 4_000_000;

/** Previews the known_hosts entries that match the plans' hosts and jump hosts, without pinning them. */
export const readKnownHosts = action(
  'host:connect',
  z.object({ text: z.string().max(mostCharacters) }),
  async ({ text }): Promise<KnownHostsPreview> => {
    const [plans, pinned] = await Promise.all([listPlans(), listHostKeys()]);
    return previewKnownHosts(
      text,
      plans.flatMap(({ document }) => document ?? []),
      pinned,
    );
  },
);

/** Pins the keys selected from the `readKnownHosts` preview. Never replaces a pinned key of the same type. */
export const importHostKeys = action(
  'host:connect',
  z.object({
    keys: z
      .array(
        z.object({
          way: z.string().max(1024),
          address: z.string().min(1).max(255),
          port: z.number().int().min(1).max(65535),
          keyType: z.string().max(100),
          fingerprint: z.string(),
          key: z.base64(),
        }),
      )
      .min(1)
      .max(2_000),
  }),
  async ({ keys }, user): Promise<{ accepted: number }> => {
    if (keys.some(({ key, fingerprint }) => hostKeyFingerprint(key) !== fingerprint)) {
      throw new ActionFailure('fingerprint-mismatch');
    }
    let accepted = 0;
    for (const { way, address, port, keyType, key, fingerprint } of keys) {
      if (!(await acceptHostKey({ way, address, port }, { type: keyType, key }, user.id))) {
        throw new ActionFailure('host-key-not-pinned');
      }
      await audit(user, 'host-key.import', `host:${address}:${port}`, { keyType, fingerprint, ...(way && { way }) });
      accepted++;
    }
    return { accepted };
  },
);

/** Frees disk space on the Slipway server. Artifacts are downloaded again when an install needs them. */
export const emptyArtifacts = action('run:start', z.object({}), async (_, user): Promise<{ bytes: number }> => {
  const bytes = await pruneArtifactCache(pool());
  await audit(user, 'artifacts.empty', 'artifacts', { bytes });
  return { bytes };
});
