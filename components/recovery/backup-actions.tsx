'use client';
import Button, { type ButtonProps } from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import type { ClusterRights } from '@/components/cluster/cluster-actions';
import type { useServerAction } from '@/components/settings/use-server-action';
import { ClockTime } from '@/components/ui/clock-time';
import { DeleteButton } from '@/components/ui/delete-button';
import Link from '@/components/ui/link';
import type { ActionResult } from '@/lib/auth/action';
import { addressOf } from '@/lib/operations/operation';
import { operations } from '@/lib/operations/registry';
import type { ListedBackup, ListedSnapshot } from '@/lib/operations/snapshots/backup-list';
import { snapshotOperations } from '@/lib/operations/snapshots/operations-of';
import type { BackupDataKind, StoredData } from '@/lib/runbook/kept-data';

type Action<I> = (input: { planId: string } & I) => Promise<ActionResult<unknown>>;

export type ListContext = {
  planId: string;
  /** `remove` allows deleting off-site backups; `admin` allows downloading the cluster's credentials. */
  rights: ClusterRights & { remove: boolean; admin: boolean };
  /** The kinds of data that can be restored to this cluster. */
  restorable: (BackupDataKind | 'volume')[];
  actions: Record<'removeSnapshot' | 'fetchSnapshot' | 'deleteClusterBackup', Action<{ id: string }>> & {
    retrieveFromBackup: Action<{ id: string; of: StoredData }>;
    refreshBackupList: Action<object>;
  };
};

type Props = ListContext & Pick<ReturnType<typeof useServerAction>, 'act' | 'busy'> & { backup: ListedBackup };

/** @param about identifies the button's row for screen readers */
export function RowButton({ about, children, ...props }: ButtonProps & { about: string; download?: true }) {
  return (
    <Button
      sx={{ height: 28, fontSize: 12, mr: 1 }}
      {...(props.href && !props.download && { component: Link, prefetch: false })}
      {...props}
    >
      {children}
      <span className="visually-hidden"> {about}</span>
    </Button>
  );
}

export function RestoreVolume({ planId, rights, restorable, backup, volume }: Props & { volume?: string }) {
  const t = useTranslations('recovery.list');
  if (!rights.start || !restorable.includes('volume') || backup.volumes.length === 0) return null;
  return (
    <RowButton
      about={`${volume ?? ''} ${new Date(backup.at).toISOString()}`}
      href={addressOf(operations['restore-volume'], planId, { backup: backup.id, ...(volume && { volume }) })}
    >
      {t(volume ? 'restore' : 'restoreVolume')}
    </RowButton>
  );
}

export function SnapshotActions(props: Props & { snapshot: ListedSnapshot }) {
  const { planId, rights, restorable, actions, act, busy, backup } = props;
  const { id, of, at, places } = props.snapshot;
  const t = useTranslations('recovery.list');
  const values = { kind: t(`kind.${of}`), time: new Date(at).toISOString() };
  const about = `${values.kind} ${values.time}`;
  if (id === null && backup.origin === 'other-cluster') return <p>{t('otherCluster')}</p>;
  if (id === null || !places.includes('server')) {
    const retrieve = () =>
      id === null ? actions.retrieveFromBackup({ planId, id: backup.id, of }) : actions.fetchSnapshot({ planId, id });
    return (
      rights.start && (
        <RowButton about={about} loading={busy} onClick={() => act(retrieve)}>
          {t('retrieve')}
        </RowButton>
      )
    );
  }
  return (
    <>
      {rights.start && of !== 'keys' && restorable.includes(of) && backup.origin !== 'other-cluster' && (
        <RowButton
          about={about}
          href={addressOf(operations[snapshotOperations[of].restores], planId, { snapshot: id })}
        >
          {t('restore')}
        </RowButton>
      )}
      {rights.kubeconfig && (of === 'mysql' || rights.admin) && (
        <RowButton about={about} href={`/plans/${planId}/snapshots/${id}`} download>
          {t('download')}
        </RowButton>
      )}
      {rights.start && (
        <DeleteButton
          label={t('removeSnapshot.label', values)}
          title={t('removeSnapshot.title')}
          act={t('removeSnapshot.act')}
          busy={busy}
          onConfirm={() => act(() => actions.removeSnapshot({ planId, id }))}
        >
          {t.rich(places.length > 1 ? 'removeSnapshot.copy' : 'removeSnapshot.only', {
            kind: values.kind,
            time: () => <ClockTime at={at} day />,
          })}
        </DeleteButton>
      )}
    </>
  );
}

export function DeleteBackup({
  planId,
  rights,
  actions,
  act,
  busy,
  backup,
  onDeleted,
}: Props & { onDeleted: () => void }) {
  const t = useTranslations('recovery.list.remove');
  const { id, at, origin, cluster } = backup;
  if (!rights.remove) return null;
  return (
    <DeleteButton
      label={t('label', { time: new Date(at).toISOString() })}
      title={t('title')}
      act={t('act')}
      busy={busy}
      onConfirm={() => act(() => actions.deleteClusterBackup({ planId, id }), onDeleted)}
    >
      {t.rich('text', { time: () => <ClockTime at={at} day /> })}{' '}
      {origin === 'other-cluster' && t('other', { cluster })}
    </DeleteButton>
  );
}
