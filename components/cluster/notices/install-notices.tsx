'use client';
import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import Link from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import type { InstalledCluster } from '../installed-cluster';

type Props = {
  planId: string;
  installed: InstalledCluster;
  /** The latest plan revision if it differs from the cluster, otherwise the installed revision. */
  revision: number;
};

/** Reports differences between cluster and plan: an unfinished install, later edits, or an uninstalled Rainbond. */
export function InstallNotices({ planId, installed, revision }: Props) {
  const t = useTranslations('cluster');
  const { number, state, uninstalledBy } = installed;
  const shown = installed.restoredRevision ?? installed.revision;
  const button = (page: string, text: string) => (
    <Button component={Link} href={`/plans/${planId}/${page}`}>
      {text}
    </Button>
  );
  return (
    <>
      {state !== 'succeeded' && (
        <Notice
          tone="warn"
          title={t('unfinished.title')}
          acts={button(`runs/${number}`, t('unfinished.act', { number }))}
        >
          {t('unfinished.text', { number, state })}
        </Notice>
      )}
      {revision !== shown && (
        <Notice title={t('changed.title')} acts={button('review', t('changed.act'))}>
          {t('changed.text', { installed: shown, newest: revision })}
        </Notice>
      )}
      {uninstalledBy !== null && (
        <Notice title={t('withoutRainbond.title')}>
          {t.rich('withoutRainbond.text', {
            number: uninstalledBy,
            run: (text) => (
              <Link href={`/plans/${planId}/runs/${uninstalledBy}`} style={{ textDecoration: 'underline' }}>
                {text}
              </Link>
            ),
          })}
        </Notice>
      )}
    </>
  );
}
