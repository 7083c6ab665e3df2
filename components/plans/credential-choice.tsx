'use client';
import dynamic from 'next/dynamic';
import { useTranslations } from 'next-intl';
import { useState } from 'react';
import { Icon, type IconName } from '@/components/ui/icons';
import { useHasOpened } from '@/components/ui/use-has-opened';
import { type CredentialService, credentialMatchesService } from '@/lib/plan/credentials/credential-destinations';
import { allowedCredentialKinds, type CredentialKind } from '@/lib/plan/credentials/credential-kinds';
import type { CredentialView } from '@/lib/store/credentials';
import { ChoiceField } from './choice-field';
import type { ClusterActions } from './cluster-start';

// Loaded on demand, because the dialog needs a form library.
const CredentialDialog = dynamic(
  async () => (await import('@/components/plan-editor/credentials/credential-dialog')).CredentialDialog,
);

const create = ' new';

export type CredentialChoiceProps = {
  /** Defaults to the label for a host's SSH credential. */
  label?: string;
  kinds?: readonly CredentialKind[];
  /** Restricts the listed passwords, and any new password, to this service. */
  service?: CredentialService;
  /** ID of the selected credential; '' for none. */
  value: string;
  credentials: CredentialView[];
  /** Null if the user can't create credentials. */
  createCredential: ClusterActions['createCredential'] | null;
  onChange: (id: string) => void;
};

/** Selects a stored credential or creates one. */
export function CredentialChoice(props: CredentialChoiceProps) {
  const { label, kinds = allowedCredentialKinds.host, value, credentials, createCredential, onChange } = props;
  const service = props.service ?? (kinds.includes('private-key') ? 'ssh' : undefined);
  const hosts = useTranslations('editor.hosts');
  const credential = useTranslations('editor.credential');
  const [dialog, setDialog] = useState(false);
  const asked = useHasOpened(dialog);
  const [made, setMade] = useState<CredentialView[]>([]);
  const fitting = [...credentials, ...made].filter(
    (each) => kinds.includes(each.kind) && (each.id === value || credentialMatchesService(each, service)),
  );
  return (
    <>
      <ChoiceField
        label={label ?? hosts('credential')}
        value={value}
        onChange={(chosen) => (chosen === create ? setDialog(true) : onChange(chosen))}
        choices={[
          ...fitting.map(({ id, name }) => ({ value: id, text: <Labelled icon="key" text={name} /> })),
          ...(createCredential ? [{ value: create, text: <Labelled icon="plus" text={credential('new')} /> }] : []),
        ]}
      />
      {asked && createCredential && (
        <CredentialDialog
          open={dialog}
          kinds={kinds}
          save={(input) => createCredential({ ...input, service })}
          onClose={() => setDialog(false)}
          onSaved={(saved) => {
            setMade((before) => [...before, saved]);
            onChange(saved.id);
            setDialog(false);
          }}
        />
      )}
    </>
  );
}

function Labelled({ icon, text }: { icon: IconName; text: string }) {
  return (
    <span style={{ display: 'inline-flex', alignItems: 'center', gap: 8 }}>
      <Icon name={icon} size={14} />
      {text}
    </span>
  );
}
