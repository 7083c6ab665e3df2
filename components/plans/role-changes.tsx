'use client';
import { useTranslations } from 'next-intl';
import { Notice } from '@/components/ui/notice';
import { useNameList } from '@/components/ui/use-name-list';
import { type RoleChange, roleChanges } from '@/lib/plan/assign/complete-roles';
import type { Plan } from '@/lib/plan/schema';

/** Lists where a Rainbond plan's roles differ from those in the user's file. */
export function RoleChanges({ given, completed }: { given: Plan; completed: Plan }) {
  const t = useTranslations('plans.roleChanges');
  const roleName = useTranslations('ui.role');
  const list = useNameList();
  const changes = roleChanges(given, completed);
  if (changes.length === 0) return null;
  const line = (change: RoleChange, kind: 'added' | 'removed') =>
    change[kind].length > 0 && (
      <div>{t(kind, { host: change.host, roles: list(change[kind].map((role) => roleName(role))) })}</div>
    );
  return (
    <div style={{ marginTop: 8 }}>
      <Notice tone="note" title={t('title')}>
        {changes.map((change, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: host names in a file may repeat
          <div key={index}>
            {line(change, 'added')}
            {line(change, 'removed')}
          </div>
        ))}
      </Notice>
    </div>
  );
}
