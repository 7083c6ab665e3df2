'use client';
import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import { useOptimistic } from 'react';
import { CheckField } from '@/components/ui/check-field';
import { ErrorNotice } from '@/components/ui/error-notice';
import Link from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { useRefresh } from '@/components/ui/use-refresh';
import type { ActionResult } from '@/lib/auth/action';
import type { PendingRevocation } from '@/lib/kubeconfigs/revoke';
import { CardHead, SettingsCard } from './settings-table';
import { useServerAction } from './use-server-action';

type Props = {
  restricted: boolean;
  pending: PendingRevocation[];
  restrict: (input: { restricted: boolean }) => Promise<ActionResult<null>>;
};

export function KubeconfigsCard({ restricted, pending, restrict }: Props) {
  const t = useTranslations('settings.kubeconfigs');
  const { act, failure } = useServerAction();
  const [checked, show] = useOptimistic(restricted);
  useRefresh(pending.length > 0 ? 3000 : null);
  const change = (next: boolean) =>
    act(() => {
      show(next);
      return restrict({ restricted: next });
    });
  return (
    <SettingsCard aria-label={t('title')}>
      <CardHead title={t('title')} text={t('text')}>
        <Button
          component={Link}
          href="/manual/admin/users#when-someone-leaves"
          prefetch={false}
          sx={{ ml: 'auto', flex: 'none' }}
        >
          {t('guide')}
        </Button>
      </CardHead>
      <div style={{ display: 'grid', gap: 8, padding: '9px 12px', borderTop: '1px solid var(--line)' }}>
        {pending.map((each) => (
          <Notice key={`${each.user} ${each.cluster}`} tone="warn" title={t('pending', each)}>
            {t('pendingText')}
          </Notice>
        ))}
        <CheckField label={t('restrict')} hint={t('restrictHint')} checked={checked} onChange={change} />
        {failure && <ErrorNotice title={failure} />}
      </div>
    </SettingsCard>
  );
}
