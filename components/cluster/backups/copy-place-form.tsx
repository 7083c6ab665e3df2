'use client';
import Button from '@mui/material/Button';
import { styled } from '@mui/material/styles';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'next-intl';
import { useState, useTransition } from 'react';
import { CredentialChoice, type CredentialChoiceProps } from '@/components/plans/credential-choice';
import { CheckField } from '@/components/ui/check-field';
import { ErrorNotice } from '@/components/ui/error-notice';
import { InputField } from '@/components/ui/input-field';
import { Segmented } from '@/components/ui/segmented';
import { useErrorText } from '@/components/ui/use-error-text';
import type { ActionResult } from '@/lib/auth/action';
import { offline } from '@/lib/auth/action-failure';
import type { CopyDestination, S3Settings } from '@/lib/operations/snapshots/copies/place';
import type { CopyActions } from '../cluster-actions';

export type CopyPlaceFormProps = Pick<CredentialChoiceProps, 'credentials' | 'createCredential'> & {
  planId: string;
  place: CopyDestination | null;
  actions: Pick<CopyActions, 'saveCopies' | 'tryCopies'>;
};

const Fields = styled('div')({
  display: 'grid',
  gridTemplateColumns: 'repeat(auto-fill, minmax(240px, 1fr))',
  gap: '14px 16px',
  alignItems: 'start',
  padding: '2px 12px 12px',
});

const texts = ['endpoint', 'region', 'bucket', 'prefix', 'accessKey'] as const;
const examples: Record<(typeof texts)[number], string> = {
  endpoint: 'https://s3.example.com',
  region: 'us-east-1',
  bucket: 'cluster-backups',
  prefix: 'prod',
  accessKey: '',
};
const emptyS3: S3Settings = {
  ...{ kind: 's3', endpoint: '', region: 'us-east-1', bucket: '', prefix: '', accessKey: '', credential: '' },
  pathStyle: true,
};

/** Edits the destination of snapshot copies. The secret key is a stored credential; the page gets only its name. */
export function CopyDestinationForm({ planId, place, actions, credentials, createCredential }: CopyPlaceFormProps) {
  const t = useTranslations('cluster.copies');
  const errorText = useErrorText();
  const router = useRouter();
  const [kind, setKind] = useState<'none' | CopyDestination['kind']>(place?.kind ?? 'none');
  const [s3, setS3] = useState<S3Settings>(place?.kind === 's3' ? place : emptyS3);
  const [path, setPath] = useState(place?.kind === 'folder' ? place.path : '');
  const [failure, setFailure] = useState<string | null>(null);
  const [done, setDone] = useState<'saved' | 'tried' | null>(null);
  const [busy, start] = useTransition();
  const chosen: CopyDestination | null = kind === 'none' ? null : kind === 's3' ? s3 : { kind, path };
  const changed = <T,>(set: (value: T) => void) => {
    return (value: T) => {
      setDone(null);
      setFailure(null);
      set(value);
    };
  };
  const send = (what: 'saved' | 'tried', work: () => Promise<ActionResult<null>>) =>
    start(async () => {
      const answer = await work().catch(offline);
      if (answer.ok) {
        setFailure(null);
        setDone(what);
        if (what === 'saved') router.refresh();
        return;
      }
      const { fields, ...error } = answer.error;
      const said = Object.values(fields ?? {}).map((code) => errorText({ code }));
      setDone(null);
      setFailure(said.length > 0 ? said.join(' ') : errorText(error));
    });
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (!busy) send('saved', () => actions.saveCopies({ planId, place: chosen }));
      }}
    >
      <div style={{ padding: '0 12px 12px' }}>
        <Segmented<typeof kind>
          label={t('title')}
          value={kind}
          onChange={changed(setKind)}
          options={(['none', 'folder', 's3'] as const).map((value) => ({ value, label: t(`kind.${value}`) }))}
        />
      </div>
      {failure && <ErrorNotice title={failure} />}
      {kind === 'folder' && (
        <Fields>
          <InputField
            label={t('path')}
            hint={t('pathHint')}
            placeholder="/mnt/backups"
            value={path}
            onChange={changed(setPath)}
          />
        </Fields>
      )}
      {kind === 's3' && (
        <>
          <Fields>
            {texts.map((name) => (
              <InputField
                key={name}
                label={t(name)}
                hint={name === 'prefix' ? t('prefixHint') : undefined}
                placeholder={examples[name]}
                value={s3[name]}
                onChange={(text) => changed(setS3)({ ...s3, [name]: text })}
              />
            ))}
            <CredentialChoice
              service="s3"
              label={t('secretKey')}
              kinds={['password']}
              value={s3.credential}
              onChange={(credential) => changed(setS3)({ ...s3, credential })}
              {...{ credentials, createCredential }}
            />
          </Fields>
          <div style={{ padding: '0 12px 12px 6px' }}>
            <CheckField
              label={t('pathStyle')}
              hint={t('pathStyleHint')}
              checked={s3.pathStyle}
              onChange={(pathStyle) => changed(setS3)({ ...s3, pathStyle })}
            />
          </div>
        </>
      )}
      <div style={{ display: 'flex', alignItems: 'center', gap: 8, padding: '0 12px 12px' }}>
        {chosen && (
          <Button loading={busy} onClick={() => send('tried', () => actions.tryCopies({ planId, place: chosen }))}>
            {t('try')}
          </Button>
        )}
        <Button type="submit" loading={busy}>
          {t('save')}
        </Button>
        <span role="status" style={{ color: 'var(--ink2)', fontSize: 12 }}>
          {done && t(done)}
        </span>
      </div>
    </form>
  );
}
