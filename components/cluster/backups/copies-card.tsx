'use client';
import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import { useState } from 'react';
import { CardHead, SettingsCard } from '@/components/settings/settings-table';
import { useServerAction } from '@/components/settings/use-server-action';
import { ClockTime } from '@/components/ui/clock-time';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import { useErrorText } from '@/components/ui/use-error-text';
import type { Copies } from '@/lib/operations/snapshots/copies/schedule';
import type { CopyActions } from '../cluster-actions';
import { CopyDestinationForm, type CopyPlaceFormProps } from './copy-place-form';

type CopiesCardProps = Pick<CopyPlaceFormProps, 'credentials' | 'createCredential'> & {
  planId: string;
  copies: Copies;
  /** Number of snapshots stored in Slipway. */
  count: number;
  mayChange: boolean;
  actions: CopyActions;
};

/** Shows where snapshots are copied to (a folder or S3) and whether the copies are up to date. */
export function SnapshotCopiesCard(props: CopiesCardProps) {
  const { planId, copies, count, mayChange, actions, credentials, createCredential } = props;
  const t = useTranslations('cluster.copies');
  const errorText = useErrorText();
  const { act, busy, failure } = useServerAction();
  const [asked, setAsked] = useState(false);
  const { place, last, trouble } = copies;
  const missing = count - (last?.copied.length ?? 0);
  return (
    <SettingsCard aria-label={t('title')}>
      <CardHead title={t('title')} text={t('text')} />
      {place && trouble && (
        <div style={{ padding: '0 12px 12px' }}>
          <Notice
            tone="warn"
            title={t('failed', { count: Math.max(0, missing) })}
            acts={
              mayChange && (
                <Button
                  loading={busy}
                  disabled={asked}
                  onClick={() =>
                    act(
                      () => actions.copyNow({ planId }),
                      () => setAsked(true),
                    )
                  }
                >
                  {t(asked ? 'asked' : 'again')}
                </Button>
              )
            }
          >
            <ClockTime at={trouble.at} day />: {errorText(trouble.problem)} {t('retried')}
          </Notice>
        </div>
      )}
      {place && !trouble && (
        <p style={{ padding: '0 12px 10px' }} role="status">
          {last
            ? t.rich('state', { count, missing: Math.max(0, missing), time: () => <ClockTime at={last.at} day /> })
            : t('first')}
        </p>
      )}
      {mayChange && <CopyDestinationForm {...{ planId, place, actions, credentials, createCredential }} />}
      {failure && <ErrorNotice title={failure} />}
    </SettingsCard>
  );
}
