'use client';
import { useTranslations } from 'next-intl';
import { CheckField } from '@/components/ui/check-field';

/** Leaves Rainbond out of a new or imported plan. */
export function KubernetesOnlyField(props: { checked: boolean; onChange: (checked: boolean) => void }) {
  const t = useTranslations('plans');
  return <CheckField label={t('kubernetesOnly')} hint={t('kubernetesOnlyHint')} {...props} />;
}
