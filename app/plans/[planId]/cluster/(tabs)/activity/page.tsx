import { ActivityTab } from '@/components/cluster/activity/activity-tab';
import { clusterTabUrl } from '@/components/cluster/tabs';
import { parseRunListQuery, type Search } from '@/components/runs/list-place';
import { requireUser } from '@/lib/auth/current-user';
import { retentionDays } from '@/lib/runs/retention';
import { planOr404 } from '../../../plan-or-404';
import { type TabProps, titleOf } from '../load-cluster';
import { activityOf } from './activity-of';

export const generateMetadata = () => titleOf('activity');

export default async function Page({ params, searchParams }: TabProps & { searchParams: Promise<Search> }) {
  await requireUser('run:read');
  const { planId } = await params;
  await planOr404(planId);
  const place = parseRunListQuery(clusterTabUrl(planId, 'activity'), await searchParams);
  return <ActivityTab place={place} {...(await activityOf(planId, place))} retentionDays={retentionDays()} />;
}
