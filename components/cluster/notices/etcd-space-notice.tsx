import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import Link from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import type { EtcdSpace } from '@/lib/cluster/readings';
import { defragmentEtcd } from '@/lib/operations/defragment-etcd/operation';
import { addressOf } from '@/lib/operations/operation';
import type { Plan } from '@/lib/plan/schema';

/** Warn early enough to act before a full database rejects all writes. */
const nearlyFull = 0.8;
const megabyte = 1_000_000;

export function EtcdSpaceNotice({ planId, plan, space }: { planId: string; plan: Plan; space: EtcdSpace | null }) {
  const t = useTranslations('cluster.etcdSpace');
  if (!space || (!space.full && space.bytes < nearlyFull * space.of)) return null;
  const { bytes, used, of, full } = space;
  const values = { bytes: bytes / megabyte, of: of / megabyte, unused: Math.round((bytes - used) / megabyte) };
  return (
    <Notice
      tone={full ? 'bad' : 'warn'}
      title={t('title', { full: full ? 'yes' : 'no' })}
      acts={
        defragmentEtcd.offered({ plan }) && (
          <Button variant="contained" component={Link} href={addressOf(defragmentEtcd, planId)}>
            {t('act')}
          </Button>
        )
      }
    >
      {t('text', { ...values, full: full ? 'yes' : 'no' })}
    </Notice>
  );
}
