'use client';
import Button from '@mui/material/Button';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'next-intl';
import { useState } from 'react';
import { CredentialDialog } from '@/components/plan-editor/credentials/credential-dialog';
import { useCredentialText, useExpiryText } from '@/components/plan-editor/credentials/use-credential-text';
import { DeleteButton } from '@/components/ui/delete-button';
import { Icon } from '@/components/ui/icons';
import { Mono } from '@/components/ui/mono';
import { Tag } from '@/components/ui/tag';
import { useNameList } from '@/components/ui/use-name-list';
import type { ActionResult } from '@/lib/auth/action';
import { allowedCredentialKinds, credentialKinds, isLogin } from '@/lib/plan/credentials/credential-kinds';
import type { CredentialInput, CredentialView } from '@/lib/store/credentials';
import { SettingsCard, SettingsTable } from './settings-table';
import { useServerAction } from './use-server-action';

export type CredentialRow = CredentialView & {
  /** Names of the plans that use this credential. */
  usedBy: string[];
};

type CredentialsCardProps = {
  credentials: CredentialRow[];
  create: (input: CredentialInput) => Promise<ActionResult<CredentialView>>;
  replace: (input: CredentialInput & { id: string }) => Promise<ActionResult<CredentialView>>;
  remove: (input: { id: string }) => Promise<ActionResult<null>>;
};

export function CredentialsCard({ credentials, create, replace, remove }: CredentialsCardProps) {
  const t = useTranslations('settings.credentials');
  const { act, busy, failure } = useServerAction();
  const list = useNameList();
  const router = useRouter();
  const [dialog, setDialog] = useState(false);
  const [replacing, setReplacing] = useState<CredentialRow | null>(null);
  return (
    <SettingsCard>
      <header>
        <div style={{ flex: 1 }}>
          <h2>{t('title')}</h2>
          <p>{t('text')}</p>
        </div>
        <Button onClick={() => setDialog(true)}>
          <Icon name="plus" size={14} />
          {t('new')}
        </Button>
      </header>
      <SettingsTable
        failure={failure}
        none={t('none')}
        heads={[t('name'), t('kind'), t('service'), t('fingerprint'), t('sudo')]}
      >
        {credentials.map((credential) => (
          <tr key={credential.id}>
            <td style={{ fontWeight: 500 }}>{credential.name}</td>
            <td>{t(credential.kind)}</td>
            <td>
              {list(credential.services.map((service) => t(`services.${service}`))) ||
                (isLogin(credential.kind) ? t('services.unused') : '–')}
            </td>
            <td>
              <About credential={credential} />
            </td>
            <td>{credential.hasSudoPassword ? t('hasSudo') : t('noSudo')}</td>
            <td style={{ width: 'auto', whiteSpace: 'nowrap' }}>
              <Button sx={{ height: 28, fontSize: 12 }} onClick={() => setReplacing(credential)}>
                {t('replace')}
                <span className="visually-hidden"> {credential.name}</span>
              </Button>
              <DeleteButton
                label={t('delete', { name: credential.name })}
                title={t('deleteTitle', { name: credential.name })}
                busy={busy}
                onConfirm={() => act(() => remove({ id: credential.id }))}
              >
                {credential.usedBy.length > 0 ? t('deleteText', { plans: list(credential.usedBy) }) : t('deleteUnused')}
              </DeleteButton>
            </td>
          </tr>
        ))}
      </SettingsTable>
      <CredentialDialog
        open={dialog}
        kinds={credentialKinds}
        save={create}
        onClose={() => setDialog(false)}
        onSaved={() => {
          setDialog(false);
          router.refresh();
        }}
      />
      {replacing && (
        <CredentialDialog
          open
          kinds={isLogin(replacing.kind) ? allowedCredentialKinds.host : [replacing.kind]}
          replaces={replacing}
          save={(input) => replace({ ...input, id: replacing.id })}
          onClose={() => setReplacing(null)}
          onSaved={() => {
            setReplacing(null);
            router.refresh();
          }}
        />
      )}
    </SettingsCard>
  );
}

/** Shows a credential's identifying details and expiry. */
function About({ credential }: { credential: CredentialRow }) {
  const text = useCredentialText()(credential);
  const expiry = useExpiryText()(credential);
  return (
    <span style={{ display: 'flex', flexWrap: 'wrap', alignItems: 'center', gap: 8, color: 'var(--ink2)' }}>
      {credential.summary ? <span>{text}</span> : <Mono>{credential.fingerprint || '–'}</Mono>}
      {expiry && <Tag data-tone={expiry.tone}>{expiry.text}</Tag>}
    </span>
  );
}
