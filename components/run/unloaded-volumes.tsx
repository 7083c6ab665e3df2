'use client';
import { useTranslations } from 'next-intl';
import type { UnloadedVolume } from '@/lib/operations/restore-platform/unloaded';

/** Lists the volumes whose data a platform restore didn't load, each with its reason. */
export function UnloadedVolumes({ volumes }: { volumes: UnloadedVolume[] }) {
  const t = useTranslations('run.unloaded');
  if (volumes.length === 0) return null;
  const title = t('title', { count: volumes.length });
  return (
    <div style={{ margin: '0 0 12px 24px' }}>
      <h3>{title}</h3>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <ul tabIndex={0} aria-label={title} style={{ margin: 0, paddingLeft: 18, maxHeight: 120, overflowY: 'auto' }}>
        {volumes.map(({ volume, why }) => (
          <li key={volume}>{t(why, { volume })}</li>
        ))}
      </ul>
    </div>
  );
}
