import type { Metadata } from 'next';
import { getTranslations } from 'next-intl/server';
import { SettingsPage } from '@/components/settings/settings-page';
import { requireUser } from '@/lib/auth/current-user';
import { allowed } from '@/lib/auth/permissions';
import { credentialUses } from '@/lib/plan/credentials/credential-kinds';
import { artifactCacheUsage } from '@/lib/runs/ports/store-space';
import { listCredentials } from '@/lib/store/credentials';
import { getDataLocations } from '@/lib/store/data-places';
import { listDeletedPlans } from '@/lib/store/deleted-plans';
import { listHostKeys } from '@/lib/store/host-keys';
import { listPlans } from '@/lib/store/plans';
import { pool } from '@/lib/store/pool';
import { createHostCredential } from '../plans/[planId]/actions';
import { removeSnapshot } from '../plans/[planId]/snapshots/actions';
import {
  emptyArtifacts,
  forgetKey,
  importHostKeys,
  readKnownHosts,
  removeCredential,
  replaceCredential,
} from './actions';

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations('settings'))('title') };
}

export default async function Settings() {
  const user = await requireUser('credential:read');
  const [credentials, hostKeys, plans, places, space] = await Promise.all([
    listCredentials(),
    listHostKeys(),
    listPlans(),
    getDataLocations(),
    artifactCacheUsage(pool()),
  ]);
  const usedBy = (id: string) =>
    plans
      .filter((plan) => plan.document && credentialUses(plan.document).some((use) => use.id === id))
      .map((plan) => plan.name);
  return (
    <SettingsPage
      credentials={credentials.map((credential) => ({ ...credential, usedBy: usedBy(credential.id) }))}
      hostKeys={hostKeys}
      deletedPlans={await listDeletedPlans()}
      places={places}
      space={space}
      canReadAudit={allowed(user, 'audit:read')}
      managesPeople={allowed(user, 'people:write')}
      makesBackups={allowed(user, 'backup:write')}
      actions={{
        createCredential: createHostCredential,
        replaceCredential,
        removeCredential,
        removeSnapshot,
        forgetKey,
        readKnownHosts,
        importHostKeys,
        emptyArtifacts,
      }}
    />
  );
}
