'use client';
import { useTranslations } from 'next-intl';
import { Icon } from '@/components/ui/icons';
import type { ImmutabilityReason } from '@/lib/plan/changes/policy';

/** Marks a field as immutable after the install. The reason is collapsed, because a form has several such fields. */
export function LockNote({ reason }: { reason: ImmutabilityReason }) {
  const t = useTranslations();
  return (
    <details style={{ marginTop: 4, fontSize: 12, lineHeight: '16px', color: 'var(--ink2)' }}>
      <summary style={{ display: 'flex', alignItems: 'center', gap: 4, minHeight: 24, cursor: 'pointer' }}>
        <Icon name="lock" size={12} />
        <span>
          {t('editor.locked.label')} <u>{t('editor.locked.why')}</u>
        </span>
      </summary>
      {t('findings.plan.change.fixed.detail', { reason })}
    </details>
  );
}
