'use client';
import { useTranslations } from 'next-intl';
import type { PlannedCapacity } from '@/lib/modules/storage/longhorn/capacity';

/** How many volumes and how much data the planned storage holds. */
export function VolumeCapacity({ capacity }: { capacity: PlannedCapacity | null }) {
  const t = useTranslations('review.totals');
  return capacity && <p style={{ margin: '4px 0', color: 'var(--ink2)' }}>{t('volumes', capacity)}</p>;
}
