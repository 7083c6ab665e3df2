import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import Link from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { useNameList } from '@/components/ui/use-name-list';
import type { ClusterView } from '@/lib/cluster/view';
import { addressOf } from '@/lib/operations/operation';
import { recoverMysql } from '@/lib/operations/recover-mysql/operation';
import { hostsWithRole, type Plan } from '@/lib/plan/schema';

type Props = { planId: string; plan: Plan; view: Pick<ClusterView, 'capabilities' | 'nodes'>; mayStart: boolean };

/** Explains why the MySQL group rejects writes, with a button to start recovery. */
export function MysqlNotice({ planId, plan, view, mayStart }: Props) {
  const t = useTranslations('cluster.mysqlMajority');
  const list = useNameList();
  if (!view.capabilities.some(({ id, detail }) => id === 'database' && detail.key === 'mysqlNoMajority')) return null;
  const missing = hostsWithRole(plan, 'mysql')
    .map(({ name }) => name)
    .filter((name) => view.nodes.find((node) => node.name === name)?.ready !== 'ready');
  return (
    <Notice
      tone="bad"
      title={t('title')}
      acts={
        mayStart && (
          <Button variant="contained" component={Link} href={addressOf(recoverMysql, planId)} prefetch={false}>
            {t('act')}
          </Button>
        )
      }
    >
      {missing.length > 0 ? t('waiting', { hosts: list(missing), count: missing.length }) : t('allUp')}
    </Notice>
  );
}
