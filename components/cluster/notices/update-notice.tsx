'use client';
import Button from '@mui/material/Button';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'next-intl';
import { useServerAction } from '@/components/settings/use-server-action';
import { ErrorNotice } from '@/components/ui/error-notice';
import Link from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { useFindingText } from '@/components/ui/use-finding-text';
import type { ActionResult } from '@/lib/auth/action';
import type { Finding } from '@/lib/plan/finding';

type Props = {
  planId: string;
  finding: Finding;
  /** Prepares the plan for the update. Null if the user can't edit the plan. */
  prepare: ((input: { planId: string }) => Promise<ActionResult<unknown>>) | null;
};

/** Lists the fixes not yet applied to the cluster, and opens the install review to apply them. */
export function UpdateNotice({ planId, finding, prepare }: Props) {
  const t = useTranslations('cluster.update');
  const { title, detail } = useFindingText()(finding);
  const { act, busy, failure } = useServerAction();
  const router = useRouter();
  const review = `/plans/${planId}/review`;
  const openReview = () => router.push(review);
  const button =
    finding.fix && prepare ? (
      <Button loading={busy} onClick={() => act(() => prepare({ planId }), openReview)}>
        {t('prepare')}
      </Button>
    ) : (
      <Button component={Link} href={review}>
        {t('review')}
      </Button>
    );
  return (
    <Notice tone="warn" title={title} acts={button}>
      <div style={{ whiteSpace: 'pre-line' }}>{detail}</div>
      {failure && <ErrorNotice title={failure} />}
    </Notice>
  );
}
