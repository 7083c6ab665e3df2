'use client';
import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import Link from '@/components/ui/link';
import { ScrollingPage } from '@/components/ui/page-frame';
import { PageHeader } from '@/components/ui/page-header';
import type { ActionResult } from '@/lib/auth/action';
import type { SshEndpoint } from '@/lib/plan/place';
import type { ArtifactCacheUsage } from '@/lib/runs/ports/store-space';
import type { CredentialInput, CredentialView } from '@/lib/store/credentials';
import type { DataLocations } from '@/lib/store/data-places';
import type { DeletedPlan } from '@/lib/store/deleted-plans';
import type { ListedHostKey } from '@/lib/store/host-keys';
import { ArtifactsCard } from './artifacts-card';
import { type CredentialRow, CredentialsCard } from './credentials-card';
import { DataCard } from './data-card';
import { DeletedPlansCard } from './deleted-plans-card';
import { HostKeysCard } from './host-keys-card';
import type { KnownHostsActions } from './known-hosts-dialog';

type SettingsPageProps = {
  credentials: CredentialRow[];
  hostKeys: ListedHostKey[];
  deletedPlans: DeletedPlan[];
  places: DataLocations;
  space: ArtifactCacheUsage;
  canReadAudit: boolean;
  /** Whether the current user may manage users. */
  managesPeople: boolean;
  makesBackups: boolean;
  actions: {
    createCredential: (input: CredentialInput) => Promise<ActionResult<CredentialView>>;
    replaceCredential: (input: CredentialInput & { id: string }) => Promise<ActionResult<CredentialView>>;
    removeCredential: (input: { id: string }) => Promise<ActionResult<null>>;
    removeSnapshot: (input: { planId: string; id: string }) => Promise<ActionResult<null>>;
    forgetKey: (input: SshEndpoint) => Promise<ActionResult<null>>;
    emptyArtifacts: (input: Record<string, never>) => Promise<ActionResult<{ bytes: number }>>;
  } & KnownHostsActions;
};

export function SettingsPage(props: SettingsPageProps) {
  const { credentials, hostKeys, places, space, canReadAudit, managesPeople, makesBackups, actions } = props;
  const t = useTranslations('settings');
  const alerts = useTranslations('alerts');
  return (
    <ScrollingPage>
      <PageHeader title={t('title')}>
        <Button component={Link} href="/settings/alerts">
          {alerts('title')}
        </Button>
        <Button component={Link} href="/settings/tokens">
          {t('tokens.title')}
        </Button>
        {canReadAudit && (
          <Button component={Link} href="/settings/audit-log">
            {t('auditLog')}
          </Button>
        )}
        {makesBackups && (
          <Button component={Link} href="/settings/backups">
            {t('backups.title')}
          </Button>
        )}
        {managesPeople && (
          <Button component={Link} href="/settings/people">
            {t('people.title')}
          </Button>
        )}
      </PageHeader>
      <CredentialsCard
        credentials={credentials}
        create={actions.createCredential}
        replace={actions.replaceCredential}
        remove={actions.removeCredential}
      />
      <HostKeysCard keys={hostKeys} forget={actions.forgetKey} known={actions} />
      <DeletedPlansCard plans={props.deletedPlans} remove={actions.removeSnapshot} />
      <DataCard {...places} />
      <ArtifactsCard space={space} empty={actions.emptyArtifacts} />
    </ScrollingPage>
  );
}
