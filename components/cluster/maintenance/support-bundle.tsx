'use client';
import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import { CardHead, SettingsCard } from '@/components/settings/settings-table';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Icon } from '@/components/ui/icons';
import { useSupportBundle } from './use-support-bundle';

export function SupportBundleCard({ planId }: { planId: string }) {
  const t = useTranslations('cluster.support');
  const { busy, summary, failure, collect } = useSupportBundle(planId);
  return (
    <SettingsCard aria-label={t('title')}>
      <CardHead title={t('title')} text={t('text')}>
        <Button loading={busy} onClick={collect} sx={{ ml: 'auto', flex: 'none' }}>
          <Icon name="download" size={14} />
          {t('collect')}
        </Button>
      </CardHead>
      <p role="status" style={{ padding: '9px 12px', borderTop: '1px solid var(--line)', color: 'var(--ink2)' }}>
        {busy ? t('busy') : summary ? t('done', summary) : t('secrets')}
      </p>
      {failure && <ErrorNotice title={failure} />}
    </SettingsCard>
  );
}
