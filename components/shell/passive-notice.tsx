'use client';
import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import { useServerAction } from '@/components/settings/use-server-action';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Notice } from '@/components/ui/notice';
import type { ActionResult } from '@/lib/auth/action';

type PassiveNoticeProps = {
  /** Null if the user lacks permission. */
  resume: ((input: Record<string, never>) => Promise<ActionResult<unknown>>) | null;
};

/** Appears above every page of a restored copy until an owner resumes it. */
export function PassiveNotice({ resume }: PassiveNoticeProps) {
  const t = useTranslations('shell.passive');
  const { act, busy, failure } = useServerAction();
  return (
    <section aria-label={t('title')} style={{ padding: '8px 20px' }}>
      <Notice tone="warn" title={t('title')}>
        <div style={{ display: 'flex', alignItems: 'center', gap: 16 }}>
          <div style={{ flex: 1 }}>
            <div>{t('text')}</div>
            <div>{t(resume ? 'beforeResuming' : 'askOwner')}</div>
          </div>
          {resume && (
            <Button loading={busy} onClick={() => act(() => resume({}))}>
              {t('resume')}
            </Button>
          )}
        </div>
        {failure && <ErrorNotice title={failure} />}
      </Notice>
    </section>
  );
}
