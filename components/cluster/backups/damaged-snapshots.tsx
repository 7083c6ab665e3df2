'use client';
import { useTranslations } from 'next-intl';
import { useServerAction } from '@/components/settings/use-server-action';
import { DeleteButton } from '@/components/ui/delete-button';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Mono } from '@/components/ui/mono';
import { Notice } from '@/components/ui/notice';
import type { ClusterActions } from '../cluster-actions';

type DamagedSnapshotsProps = {
  planId: string;
  ids: string[];
  /** Deletes a snapshot. Null if the user lacks permission. */
  remove: ClusterActions['removeSnapshot'] | null;
};

export function DamagedSnapshots({ planId, ids, remove }: DamagedSnapshotsProps) {
  const t = useTranslations('cluster.snapshots.damaged');
  const { act, busy, failure } = useServerAction();
  if (ids.length === 0) return null;
  return (
    <Notice tone="warn" title={t('title', { count: ids.length })}>
      {t('text')}
      {ids.map((id) => (
        <div key={id}>
          <Mono>{id}</Mono>
          {remove && (
            <DeleteButton
              label={t('remove', { id })}
              title={t('removeAct')}
              act={t('removeAct')}
              busy={busy}
              onConfirm={() => act(() => remove({ planId, id }))}
            >
              {t('removeText')}
            </DeleteButton>
          )}
        </div>
      ))}
      {failure && <ErrorNotice title={failure} />}
    </Notice>
  );
}
