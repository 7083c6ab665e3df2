'use client';
import MenuItem from '@mui/material/MenuItem';
import Select from '@mui/material/Select';
import { styled } from '@mui/material/styles';
import dynamic from 'next/dynamic';
import { useTranslations } from 'next-intl';
import { useId, useState } from 'react';
import { Field } from '@/components/ui/field';
import { FramedList } from '@/components/ui/framed-list';
import { Icon } from '@/components/ui/icons';
import { InputField } from '@/components/ui/input-field';
import { MonoTextArea } from '@/components/ui/mono-text-area';
import type { ImportedSecret } from '@/lib/plan/import/imported';
import { fittingCredentials, kindsOf } from '@/lib/plan/import/named-credentials';
import type { Plan } from '@/lib/plan/schema';
import type { CredentialView } from '@/lib/store/credentials';
import type { ImportChoice } from '@/lib/store/seal-imported';
import type { ClusterActions } from './cluster-start';

// Loaded on demand, because the dialog needs a form library.
const CredentialDialog = dynamic(
  async () => (await import('@/components/plan-editor/credentials/credential-dialog')).CredentialDialog,
);

const List = styled(FramedList)({
  '& > li': { padding: '8px 10px', display: 'grid', gap: 8 },
  '& .head': { display: 'grid', gridTemplateColumns: 'minmax(0, 1fr) 208px', gap: 12, alignItems: 'center' },
  '& .name': { display: 'flex', alignItems: 'center', gap: 7, fontWeight: 500, overflowWrap: 'anywhere' },
  '& .about': { fontSize: 12, lineHeight: '18px', color: 'var(--ink3)', overflowWrap: 'anywhere' },
});

/**
 * Returns the default action for an imported secret: store an inline secret encrypted, skip a key that has only a path,
 * and map a named credential to the stored one with that name.
 */
export function defaultCredentialChoice(
  secret: ImportedSecret,
  credentials: CredentialView[],
  plan?: Plan,
): ImportChoice {
  if (secret.kind === 'private-key-path') return { use: 'none' };
  if (secret.kind !== 'named') return { use: 'make', privateKey: '', passphrase: '' };
  const fitting = plan ? fittingCredentials(plan, secret, credentials) : [];
  const same = fitting.find(({ id, name }) => id === secret.value || name === secret.value);
  return same ? { use: 'existing', credentialId: same.id } : { use: 'none' };
}

type ImportCredentialsProps = {
  secrets: ImportedSecret[];
  choices: ImportChoice[];
  /** Stored credentials. */
  credentials: CredentialView[];
  plan: Plan;
  /** Null if the user can't create credentials. */
  create: ClusterActions['createCredential'] | null;
  onCreated: (credential: CredentialView) => void;
  onChange: (index: number, choice: ImportChoice) => void;
};

/** Lets the user store each imported secret encrypted, map it to a credential, or skip it. Never displays a secret. */
export function ImportCredentials({ secrets, choices, plan, onChange, ...rest }: ImportCredentialsProps) {
  const t = useTranslations('plans.importDialog.credentials');
  if (secrets.length === 0) return null;
  return (
    <section aria-label={t('title')}>
      <h3 style={{ margin: 0, fontSize: 13, lineHeight: '20px', fontWeight: 600 }}>{t('title')}</h3>
      <p style={{ margin: 0, fontSize: 12, lineHeight: '18px', color: 'var(--ink2)' }}>
        {t(secrets.some(({ kind }) => kind === 'named') ? 'namedText' : 'text')}
      </p>
      <List aria-label={t('title')}>
        {secrets.map((secret, index) => (
          <Secret
            key={`${secret.name} ${secret.paths[0]}`}
            secret={secret}
            choice={choices[index] ?? { use: 'none' }}
            plan={plan}
            {...rest}
            onChange={(choice) => onChange(index, choice)}
          />
        ))}
      </List>
    </section>
  );
}

type SecretProps = Pick<ImportCredentialsProps, 'credentials' | 'plan' | 'create' | 'onCreated'> & {
  secret: ImportedSecret;
  choice: ImportChoice;
  onChange: (choice: ImportChoice) => void;
};

function Secret({ secret, choice, credentials, plan, create, onCreated, onChange }: SecretProps) {
  const t = useTranslations('plans.importDialog.credentials');
  const id = useId();
  const named = secret.kind === 'named';
  const fitting = fittingCredentials(plan, secret, credentials);
  const [dialog, setDialog] = useState(false);
  const value = choice.use === 'existing' ? choice.credentialId : choice.use;
  const about = t(`kinds.${secret.kind}`, { path: secret.kind === 'private-key-path' ? secret.value : '' });
  const choose = (next: string) => {
    if (next === 'none') onChange({ use: 'none' });
    else if (next === 'make' && named) setDialog(true);
    else if (next === 'make') onChange({ use: 'make', privateKey: '', passphrase: '' });
    else onChange({ use: 'existing', credentialId: next });
  };
  return (
    <li>
      <div className="head">
        <div>
          <div className="name" id={`${id}-name`}>
            <Icon name="key" size={14} />
            {secret.name}
          </div>
          <div className="about">
            {about} {t('places', { count: secret.paths.length })}
          </div>
        </div>
        <Select<string>
          id={id}
          value={value}
          onChange={(event) => choose(event.target.value)}
          slotProps={{ input: { 'aria-label': t('choice', { name: secret.name }) } }}
          aria-label={t('choice', { name: secret.name })}
        >
          {(!named || create) && (
            <MenuItem value="make">{secret.kind === 'private-key-path' ? t('paste') : t('make')}</MenuItem>
          )}
          <MenuItem value="none">{t(named ? 'later' : 'none')}</MenuItem>
          {fitting.map((credential) => (
            <MenuItem key={credential.id} value={credential.id}>
              {t('existing', { name: credential.name })}
            </MenuItem>
          ))}
        </Select>
      </div>
      {named && create && dialog && (
        <CredentialDialog
          open
          kinds={kindsOf(plan, secret)}
          save={create}
          onClose={() => setDialog(false)}
          onSaved={(credential) => {
            onCreated(credential);
            onChange({ use: 'existing', credentialId: credential.id });
            setDialog(false);
          }}
        />
      )}
      {choice.use === 'make' && secret.kind !== 'password' && (
        <KeyFields path={secret.kind === 'private-key-path'} choice={choice} onChange={onChange} />
      )}
    </li>
  );
}

type KeyFieldsProps = {
  /** The file has only the key's path, so the key has to be pasted. */
  path: boolean;
  choice: Extract<ImportChoice, { use: 'make' }>;
  onChange: (choice: ImportChoice) => void;
};

function KeyFields({ path, choice, onChange }: KeyFieldsProps) {
  const t = useTranslations('editor.credential');
  return (
    <>
      {path && (
        <Field label={t('privateKey')} hint={t('keyHint')}>
          {(field) => (
            <MonoTextArea
              {...field}
              minRows={3}
              maxRows={6}
              value={choice.privateKey}
              placeholder="-----BEGIN OPENSSH PRIVATE KEY-----"
              onChange={(event) => onChange({ ...choice, privateKey: event.target.value })}
            />
          )}
        </Field>
      )}
      <InputField
        type="password"
        label={t('passphrase')}
        aside={t('optional')}
        value={choice.passphrase}
        onChange={(passphrase) => onChange({ ...choice, passphrase })}
        input={{ autoComplete: 'new-password' }}
      />
    </>
  );
}
