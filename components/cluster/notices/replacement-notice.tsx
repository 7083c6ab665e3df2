import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import Link from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { addressOf } from '@/lib/operations/operation';
import { operations } from '@/lib/operations/registry';
import type { PlanHost } from '@/lib/plan/schema';
import { hostsWithReplacementGuide, pendingReplacements, type Replacement, stages } from '../hosts/replacements';
import { ReplacementHostForm } from '../hosts/successor-form';
import type { EditedPlan } from '../hosts/use-new-host';
import type { InstalledCluster } from '../installed-cluster';
import { useLiveCluster } from '../live-cluster';

/** `removed`: hosts that were removed as lost since the last install. */
export type HostReplacementData = { removed: PlanHost[]; edited: EditedPlan };

/** Shows a guide for each host that is lost, or was removed and not yet replaced. */
export function ReplacementNotices(props: HostReplacementData & { planId: string; installed: InstalledCluster }) {
  const { planId, installed, removed, edited } = props;
  const { view } = useLiveCluster();
  return [
    ...(view ? hostsWithReplacementGuide(installed.plan, view, installed.state === 'succeeded') : []),
    ...pendingReplacements(removed, installed.plan, edited.plan),
  ].map((each) => <ReplacementNotice key={each.host.name} {...{ planId, edited }} {...each} />);
}

type Props = Replacement & { planId: string; edited: EditedPlan };

/** Shows the steps for replacing a failed host, with controls for the current step. */
export function ReplacementNotice({ planId, host, stage, edited }: Props) {
  const t = useTranslations('cluster.replace');
  const values = { host: host.name, stage };
  const links = {
    etcd: {
      backUp: addressOf(operations['back-up-etcd'], planId),
      restore: addressOf(operations['restore-etcd'], planId),
    },
    remove: { remove: addressOf(operations['remove-host'], planId, { host: host.name, gone: 'yes' }) },
    add: {},
    install: installPages(planId),
  }[stage];
  return (
    <Notice
      tone="warn"
      title={t('title', values)}
      acts={
        stage === 'add' ? (
          <ReplacementHostForm {...{ planId, edited }} lost={host} />
        ) : (
          <Buttons {...{ links, values }} />
        )
      }
    >
      {(stage === 'etcd' || stage === 'remove') && t('text')}
      <ol style={{ margin: 0, paddingLeft: 18 }}>
        {stages.slice(stage === 'etcd' ? 0 : 1).map((each) => (
          <li key={each} {...(each === stage && { 'aria-current': 'step', style: { fontWeight: 600 } })}>
            {t(`step.${each}`, values)}
            {stages.indexOf(each) < stages.indexOf(stage) && t('done')}
          </li>
        ))}
      </ol>
    </Notice>
  );
}

const installPages = (planId: string) => ({
  key: `/plans/${planId}?section=hosts`,
  preflight: `/plans/${planId}/preflight`,
  install: `/plans/${planId}/review`,
});

/** Links to the pages that add a newly planned host to the cluster, in order. */
export const InstallButtons = ({ planId }: { planId: string }) => <Buttons links={installPages(planId)} />;

function Buttons({ links, values }: { links: Record<string, string | undefined>; values?: Record<string, string> }) {
  const t = useTranslations('cluster.replace.act');
  return Object.entries(links).map(([name, href = '']) => (
    <Button key={name} component={Link} href={href}>
      {t(name, values)}
    </Button>
  ));
}
