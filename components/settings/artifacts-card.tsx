'use client';
import Button from '@mui/material/Button';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'next-intl';
import { useState, useTransition } from 'react';
import { readableSize } from '@/components/run/upload-size';
import { ErrorNotice } from '@/components/ui/error-notice';
import { useErrorText } from '@/components/ui/use-error-text';
import type { ActionResult } from '@/lib/auth/action';
import { offline } from '@/lib/auth/action-failure';
import type { ArtifactCacheUsage } from '@/lib/runs/ports/store-space';
import { SettingsCard } from './settings-table';

type ArtifactsCardProps = {
  space: ArtifactCacheUsage;
  empty: (input: Record<string, never>) => Promise<ActionResult<{ bytes: number }>>;
};

/** Shows the disk usage of cached packages and images. Clearing needs no confirmation: they can be downloaded again. */
export function ArtifactsCard({ space, empty }: ArtifactsCardProps) {
  const t = useTranslations('settings.artifacts');
  const errorText = useErrorText();
  const router = useRouter();
  const [failure, setFailure] = useState<string | null>(null);
  const [removed, setRemoved] = useState<number | null>(null);
  const [busy, start] = useTransition();
  const remove = () =>
    start(async () => {
      const answer = await empty({}).catch(offline);
      setFailure(answer.ok ? null : errorText(answer.error));
      setRemoved(answer.ok ? answer.data.bytes : null);
      router.refresh();
    });
  const sizes = { size: readableSize(space.bytes), unused: readableSize(space.unusedBytes) };
  return (
    <SettingsCard id="artifacts">
      <header>
        <div>
          <h2>{t('title')}</h2>
          <p>{t('text')}</p>
          <p role="status" style={{ color: 'var(--ink2)' }}>
            {t(space.unusedBytes > 0 ? 'some' : 'allUsed', sizes)}
            {removed !== null && ` ${t('removed', { size: readableSize(removed) })}`}
          </p>
        </div>
        <Button sx={{ ml: 'auto', flex: 'none' }} disabled={busy || space.unusedBytes === 0} onClick={remove}>
          {t('empty')}
        </Button>
      </header>
      {failure && <ErrorNotice title={failure} />}
    </SettingsCard>
  );
}
