'use client';
import { zodResolver } from '@hookform/resolvers/zod';
import Dialog from '@mui/material/Dialog';
import MenuItem from '@mui/material/MenuItem';
import Select from '@mui/material/Select';
import TextField from '@mui/material/TextField';
import { useTranslations } from 'next-intl';
import { useMemo, useState } from 'react';
import { type Control, Controller, type UseFormRegisterReturn, useForm } from 'react-hook-form';
import {
  type CredentialForm,
  credentialFormSchema,
  credentialInput,
  emptyCredential,
  isCertificate,
  rejectedCredentialField,
} from '@/components/plan-editor/credentials/credential-form';
import type { CredentialInput, CredentialView, EditorActionResult } from '@/components/plan-editor/editor-actions';
import { FileTextField } from '@/components/plan-editor/fields/file-text-field';
import { titleKey } from '@/components/plan-editor/title-key';
import { DialogForm } from '@/components/ui/dialog-form';
import { Field } from '@/components/ui/field';
import { Segmented } from '@/components/ui/segmented';
import { useErrorText } from '@/components/ui/use-error-text';
import { offline } from '@/lib/auth/action-failure';
import { type CredentialKind, isLogin } from '@/lib/plan/credentials/credential-kinds';

const exampleNames: Record<CredentialKind, string> = {
  password: 'ops-key',
  'private-key': 'ops-key',
  'client-certificate': 'etcd-client',
  'server-certificate': 'rainbond-https',
  kubeconfig: 'prod-admin',
};

type CredentialDialogProps = {
  open: boolean;
  /** The allowed credential kinds, default first. */
  kinds: readonly CredentialKind[];
  /** The credential whose secret is replaced. Omit to create a credential. */
  replaces?: CredentialView | null;
  save: (input: CredentialInput) => Promise<EditorActionResult<CredentialView>>;
  onClose: () => void;
  onSaved: (credential: CredentialView) => void;
};

/** Creates a credential or replaces its secret. The secret is encrypted on the server and never shown again. */
export function CredentialDialog({ open, kinds, replaces = null, save, onClose, onSaved }: CredentialDialogProps) {
  const t = useTranslations('editor.credential');
  const errorText = useErrorText();
  const [failure, setFailure] = useState<string | null>(null);
  const [usual = 'password'] = kinds;
  const values = useMemo(
    (): CredentialForm => ({ ...emptyCredential, name: replaces?.name ?? '', kind: replaces?.kind ?? usual }),
    [replaces, usual],
  );
  const { control, register, handleSubmit, watch, reset, setError, setFocus, formState } = useForm<CredentialForm>({
    resolver: zodResolver(credentialFormSchema),
    defaultValues: values,
    values,
  });
  const { errors } = formState;
  const kind = watch('kind');
  const login = isLogin(kind);
  const only = kinds.length === 1;
  const leave = () => {
    reset(values);
    setFailure(null);
  };
  const close = () => {
    leave();
    onClose();
  };
  const submit = handleSubmit(async (form) => {
    setFailure(null);
    const answer = await save(credentialInput(form)).catch(offline);
    if (answer.ok) {
      leave();
      return onSaved(answer.data);
    }
    const [part] = Object.keys(answer.error.fields ?? {});
    const field = part === undefined ? null : rejectedCredentialField(form.kind, part);
    if (!field) return setFailure(errorText(answer.error));
    setError(field, { type: 'refused', message: errorText(answer.error) });
    setFocus(field);
  });
  /** Server errors are already translated; client-side validation errors are message keys. */
  const wrong = (field: keyof CredentialForm): string | null => {
    const error = errors[field];
    if (!error) return null;
    if (error.type === 'refused') return error.message ?? null;
    return field === 'name' ? t('nameNeeded') : t(error.message as 'passwordNeeded');
  };
  const input = (
    { id: field, 'aria-describedby': describedBy }: { id: string; 'aria-describedby': string | undefined },
    registered: UseFormRegisterReturn,
    secret: boolean,
    error: boolean,
  ) => ({
    id: field,
    ...registered,
    type: secret ? 'password' : 'text',
    autoComplete: secret ? 'new-password' : 'off',
    error,
    slotProps: { htmlInput: { 'aria-describedby': describedBy } },
  });
  const title = only ? t('titleOf', { kind: titleKey(usual) }) : t('title');
  return (
    <Dialog open={open} onClose={close} fullWidth maxWidth="sm">
      <DialogForm
        title={replaces ? t('replaceTitle', { name: replaces.name }) : title}
        act={t('save')}
        busy={formState.isSubmitting}
        failure={failure}
        onSubmit={() => void submit()}
        onClose={close}
      >
        <p style={{ margin: 0, color: 'var(--ink2)' }}>
          {replaces ? t(login ? 'replaceText' : 'replaceTextOther') : t('text')}
        </p>
        <Field label={t('name')} hint={errors.name && <Wrong>{t('nameNeeded')}</Wrong>}>
          {(field) => (
            <TextField
              autoFocus
              placeholder={exampleNames[kind]}
              {...input(field, register('name'), false, !!errors.name)}
            />
          )}
        </Field>
        {!only && <CredentialKindField control={control} kinds={kinds} />}
        {kind === 'password' && (
          <Field
            key="password"
            label={t('password')}
            hint={errors.password && <Wrong>{wrong('password') ?? ''}</Wrong>}
          >
            {(field) => <TextField {...input(field, register('password'), true, !!errors.password)} />}
          </Field>
        )}
        {kind === 'private-key' && (
          <>
            <FileTextField
              {...{ control, name: 'privateKey', label: t('privateKey'), hint: t('keyHint') }}
              placeholder="-----BEGIN OPENSSH PRIVATE KEY-----"
              rows={5}
              wrong={wrong('privateKey')}
            />
            <Field label={t('passphrase')} aside={t('optional')}>
              {(field) => <TextField {...input(field, register('passphrase'), true, false)} />}
            </Field>
          </>
        )}
        {isCertificate(kind) && (
          <>
            <FileTextField
              {...{
                control,
                name: 'certificate',
                label: t('certificate'),
                hint: t(kind === 'server-certificate' ? 'serverCertificateHint' : 'certificateHint'),
              }}
              placeholder="-----BEGIN CERTIFICATE-----"
              wrong={wrong('certificate')}
            />
            <FileTextField
              {...{ control, name: 'clientKey', label: t('clientKey'), hint: t('clientKeyHint') }}
              placeholder="-----BEGIN PRIVATE KEY-----"
              wrong={wrong('clientKey')}
            />
            {kind === 'client-certificate' && (
              <FileTextField
                {...{ control, name: 'ca', label: t('ca'), hint: t('caHint'), optional: true }}
                placeholder="-----BEGIN CERTIFICATE-----"
                wrong={wrong('ca')}
              />
            )}
          </>
        )}
        {kind === 'kubeconfig' && (
          <FileTextField
            {...{ control, name: 'kubeconfig', label: t('kubeconfig'), hint: t('kubeconfigHint') }}
            placeholder={'apiVersion: v1\nkind: Config\ncurrent-context: admin@prod'}
            rows={8}
            wrong={wrong('kubeconfig')}
          />
        )}
        {login && kinds.includes('private-key') && (
          <Field label={t('sudoPassword')} aside={t('optional')} hint={t('sudoHint')}>
            {(field) => <TextField {...input(field, register('sudoPassword'), true, false)} />}
          </Field>
        )}
      </DialogForm>
    </Dialog>
  );
}

function Wrong({ children }: { children: string }) {
  return <span style={{ color: 'var(--bad)' }}>{children}</span>;
}

type CredentialKindFieldProps = { control: Control<CredentialForm>; kinds: readonly CredentialKind[] };

/** Shows at most two kinds side by side, because the full list would not fit on a phone. */
function CredentialKindField({ control, kinds }: CredentialKindFieldProps) {
  const t = useTranslations('editor.credential');
  const kindText = useTranslations('hosts.kinds');
  return (
    <Controller
      control={control}
      name="kind"
      render={({ field: { value, onChange } }) =>
        kinds.length < 3 ? (
          <Segmented
            full
            label={t('kind')}
            value={value}
            onChange={onChange}
            options={kinds.map((kind) => ({ value: kind, label: kindText(kind) }))}
          />
        ) : (
          <Field label={t('kind')}>
            {({ id }) => (
              <Select<CredentialKind>
                SelectDisplayProps={{ id, 'aria-label': `${t('kind')}: ${kindText(value)}` }}
                fullWidth
                value={value}
                onChange={(event) => onChange(event.target.value)}
              >
                {kinds.map((kind) => (
                  <MenuItem key={kind} value={kind}>
                    {kindText(kind)}
                  </MenuItem>
                ))}
              </Select>
            )}
          </Field>
        )
      }
    />
  );
}
