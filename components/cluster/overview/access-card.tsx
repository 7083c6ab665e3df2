'use client';
import Button from '@mui/material/Button';
import Dialog from '@mui/material/Dialog';
import { useTranslations } from 'next-intl';
import { useState } from 'react';
import { CardHead, SettingsCard } from '@/components/settings/settings-table';
import { useServerAction } from '@/components/settings/use-server-action';
import { DialogForm } from '@/components/ui/dialog-form';
import { InputField } from '@/components/ui/input-field';
import type { ActionResult } from '@/lib/auth/action';
import { ActionRow } from '../maintenance/operation-list';

type RecordPassword = (input: { planId: string; password: string }) => Promise<ActionResult<null>>;
/** `record` is null for users who aren't owners, and where Slipway didn't create Rainbond's administrator. */
type Props = { planId: string; runId: string; record: RecordPassword | null };

export function AccessCard({ planId, runId, record }: Props) {
  const t = useTranslations('cluster.access');
  const [stage, setStage] = useState<'closed' | 'open' | 'recorded'>('closed');
  return (
    <SettingsCard aria-label={t('title')}>
      <CardHead title={t('title')} text={t('text')} />
      <ActionRow title={t('admin')} text={t('adminText')}>
        <Button href={`/api/runs/${runId}/kubeconfig`} download>
          {t('download')}
        </Button>
      </ActionRow>
      {record && (
        <ActionRow
          title={t('password')}
          text={<span role="status">{t(stage === 'recorded' ? 'recorded' : 'passwordText')}</span>}
        >
          <Button aria-haspopup="dialog" onClick={() => setStage('open')}>
            {t('record')}
          </Button>
        </ActionRow>
      )}
      {record && stage === 'open' && <PasswordDialog {...{ planId, record }} onEnd={setStage} />}
    </SettingsCard>
  );
}

type DialogProps = { planId: string; record: RecordPassword; onEnd: (stage: 'closed' | 'recorded') => void };

function PasswordDialog({ planId, record, onEnd }: DialogProps) {
  const t = useTranslations('cluster.access');
  const { act, busy, failure } = useServerAction();
  const [password, setPassword] = useState('');
  const onClose = () => onEnd('closed');
  const onSubmit = () =>
    act(
      () => record({ planId, password }),
      () => onEnd('recorded'),
    );
  return (
    <Dialog open onClose={onClose} maxWidth="xs" fullWidth>
      <DialogForm
        title={t('password')}
        act={t('save')}
        disabled={password === ''}
        {...{ busy, failure, onClose, onSubmit }}
      >
        <InputField
          autoFocus
          type="password"
          label={t('current')}
          hint={t('currentHint')}
          value={password}
          onChange={setPassword}
          input={{ autoComplete: 'new-password', maxLength: 255 }}
        />
      </DialogForm>
    </Dialog>
  );
}
