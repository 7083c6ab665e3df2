'use client';
import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import { type ReactNode, useState } from 'react';
import { uploadSnapshot } from '@/components/cluster/backups/upload-snapshot';
import { CardHead, SettingsCard, SettingsTable } from '@/components/settings/settings-table';
import { useServerAction } from '@/components/settings/use-server-action';
import { FileButton } from '@/components/ui/file-button';
import type { ListedBackup } from '@/lib/operations/snapshots/backup-list';
import type { ListContext } from './backup-actions';
import { BackupRows } from './backup-rows';

export type BackupListProps = ListContext & { backups: ListedBackup[]; hasTarget: boolean };

/** Lists a cluster's backups from all locations. `children` are the buttons that take or test a snapshot. */
export function BackupList({ backups, hasTarget, children, ...context }: BackupListProps & { children?: ReactNode }) {
  const { planId, rights, restorable, actions } = context;
  const t = useTranslations('recovery.list');
  const { act, busy, failure } = useServerAction();
  // Track deletions locally, because the server lists a deleted off-site copy until its next sync finishes.
  const [deleted, setDeleted] = useState<string[]>([]);
  return (
    <SettingsCard aria-label={t('title')}>
      <CardHead title={t('title')} text={t('text')} />
      <div style={{ display: 'flex', flexWrap: 'wrap', gap: 8, padding: '0 12px 12px' }}>
        {children}
        {rights.start && restorable.includes('etcd') && (
          <FileButton label={t('upload')} onFile={(file) => act(() => uploadSnapshot(planId, file))} />
        )}
        {rights.start && hasTarget && (
          <Button sx={{ ml: 'auto' }} loading={busy} onClick={() => act(() => actions.refreshBackupList({ planId }))}>
            {t('refresh')}
          </Button>
        )}
      </div>
      <SettingsTable
        failure={failure}
        none={t('none')}
        heads={(['at', 'contents', 'origin', 'places', 'state', 'size'] as const).map((name) => t(`column.${name}`))}
      >
        {backups
          .filter(({ id }) => !deleted.includes(id))
          .map((backup) => (
            <BackupRows
              key={backup.id}
              {...{ backup, context }}
              onDeleted={() => setDeleted((ids) => [...ids, backup.id])}
            />
          ))}
      </SettingsTable>
    </SettingsCard>
  );
}
