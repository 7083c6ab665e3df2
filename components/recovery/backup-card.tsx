'use client';
import Button from '@mui/material/Button';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'next-intl';
import { useEffect, useState } from 'react';
import { ActionRow, OperationButton } from '@/components/cluster/maintenance/operation-list';
import { CardHead, SettingsCard } from '@/components/settings/settings-table';
import { useServerAction } from '@/components/settings/use-server-action';
import { ClockTime } from '@/components/ui/clock-time';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Mono } from '@/components/ui/mono';
import { Segmented } from '@/components/ui/segmented';
import type { ActionResult } from '@/lib/auth/action';
import type { BackupOverview, CheckSchedule } from '@/lib/operations/back-up-platform/overview';
import type { SnapshotSchedule } from '@/lib/operations/snapshots/schedule';
import type { Target } from '@/lib/recovery/target';
import { RecoveryKeyButton } from './key-button';
import { type Credentials, TargetFields } from './target-fields';
import { useTargetForm } from './use-target-form';

type Action<I> = (input: { planId: string } & I) => Promise<ActionResult<null>>;

export type BackupCardProps = Credentials & {
  planId: string;
  overview: BackupOverview;
  /** `own` allows setting the backup target and reading the recovery key. */
  rights: { start: boolean; own: boolean };
  actions: {
    saveBackupTarget: Action<{ target: Target | null }>;
    schedulePlatformBackups: Action<{ schedule: SnapshotSchedule | null }>;
    scheduleBackupChecks: Action<{ schedule: CheckSchedule | null }>;
    checkBackupsNow: Action<object>;
  };
};

/** Shows the last successful backup, the backup target, the recovery key and the backup check results. */
export function BackupCard(props: BackupCardProps) {
  const { planId, overview, rights } = props;
  const t = useTranslations('recovery');
  const { target, location, lastGood, keySaved } = overview;
  const [editing, setEditing] = useState(false);
  return (
    <SettingsCard aria-label={t('card.title')}>
      <CardHead title={t('card.title')} text={t(target ? 'card.text' : 'card.localText')} />
      <ActionRow
        title={t('card.last')}
        text={
          lastGood
            ? t.rich(`card.${lastGood.kind}`, { time: () => <ClockTime at={lastGood.at} day /> })
            : t('card.none')
        }
      >
        {rights.start && <OperationButton planId={planId} name="back-up-platform" />}
      </ActionRow>
      <ActionRow
        title={t('target.title')}
        text={target ? <Mono>{location}</Mono> : t(rights.own ? 'target.none' : 'target.askOwner')}
      >
        {rights.own && !editing && (
          <Button variant={target ? 'outlined' : 'contained'} onClick={() => setEditing(true)}>
            {t(target ? 'target.change' : 'target.set')}
          </Button>
        )}
      </ActionRow>
      {editing && <TargetForm {...props} onClose={() => setEditing(false)} />}
      {target && (
        <>
          <ActionRow title={t('key.title')} text={t(keySaved ? 'key.saved' : 'key.unsaved')}>
            {rights.own && <RecoveryKeyButton planId={planId} />}
          </ActionRow>
          <CheckRow {...props} />
        </>
      )}
    </SettingsCard>
  );
}

function TargetForm({
  planId,
  overview,
  actions,
  credentials,
  createCredential,
  onClose,
}: BackupCardProps & { onClose: () => void }) {
  const t = useTranslations('recovery.target');
  const router = useRouter();
  const { act, busy, failure } = useServerAction();
  const form = useTargetForm(
    overview.target,
    (target) => actions.saveBackupTarget({ planId, target }),
    () => {
      onClose();
      router.refresh();
    },
  );
  return (
    <form noValidate onSubmit={form.onSubmit}>
      <TargetFields target={form.target} onChange={form.setTarget} {...{ credentials, createCredential }} />
      {form.notice}
      {failure && <ErrorNotice title={failure} />}
      <div style={{ display: 'flex', alignItems: 'center', gap: 8, padding: '0 12px 12px' }}>
        <Button type="submit" variant="contained" loading={form.busy}>
          {t('save')}
        </Button>
        <Button onClick={onClose}>{t('cancel')}</Button>
        {overview.target && (
          <>
            <Button
              loading={busy}
              onClick={() => act(() => actions.saveBackupTarget({ planId, target: null }), onClose)}
            >
              {t('remove')}
            </Button>
            <p>{t('stays')}</p>
          </>
        )}
      </div>
    </form>
  );
}

type Rhythm = 'never' | CheckSchedule['every'];

function CheckRow({ planId, overview: { checks, lastCheck }, rights, actions }: BackupCardProps) {
  const t = useTranslations('recovery.check');
  const router = useRouter();
  const { act, busy, failure } = useServerAction();
  /** Time of the previous check, recorded when the user requests a new one. */
  const [asked, setAsked] = useState<number | null>(null);
  const at = lastCheck?.at ?? 0;
  const running = asked === at;
  useEffect(() => {
    if (!running) return;
    const timer = setInterval(() => router.refresh(), 3000);
    return () => clearInterval(timer);
  }, [running, router]);
  const schedule = (every: Rhythm) => {
    const usual = { weekday: 0, hour: 5, zone: Intl.DateTimeFormat().resolvedOptions().timeZone };
    act(() =>
      actions.scheduleBackupChecks({ planId, schedule: every === 'never' ? null : { ...usual, ...checks, every } }),
    );
  };
  const state = running ? 'running' : !lastCheck ? 'none' : lastCheck.problem ? 'failed' : 'passed';
  return (
    <>
      <ActionRow
        title={t('title')}
        text={<span role="status">{t.rich(state, { time: () => <ClockTime at={at} day /> })}</span>}
      >
        {rights.start && (
          <>
            <span>
              <Segmented<Rhythm>
                label={t('title')}
                value={checks?.every ?? 'never'}
                onChange={schedule}
                options={(['never', 'week', 'day'] as const).map((value) => ({ value, label: t(`every.${value}`) }))}
              />
            </span>
            <Button
              loading={busy}
              disabled={!checks || running}
              onClick={() =>
                act(
                  () => actions.checkBackupsNow({ planId }),
                  () => setAsked(at),
                )
              }
            >
              {t('now')}
            </Button>
          </>
        )}
      </ActionRow>
      {failure && <ErrorNotice title={failure} />}
    </>
  );
}
