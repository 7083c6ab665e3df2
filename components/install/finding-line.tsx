'use client';
import Button from '@mui/material/Button';
import { styled } from '@mui/material/styles';
import { useRouter } from 'next/navigation';
import { useTranslations } from 'next-intl';
import { useId, useMemo, useState, useTransition } from 'react';
import { PlanDiff } from '@/components/plan-editor/document/plan-diff';
import { FindingDetail } from '@/components/review/finding-detail';
import { ErrorNotice } from '@/components/ui/error-notice';
import { findingGlyphs } from '@/components/ui/finding-tones';
import { Icon } from '@/components/ui/icons';
import Link from '@/components/ui/link';
import { State } from '@/components/ui/state';
import { useErrorText } from '@/components/ui/use-error-text';
import { useFindingGroupText } from '@/components/ui/use-finding-group-text';
import { offline } from '@/lib/auth/action-failure';
import type { SimilarFindings } from '@/lib/plan/alike';
import type { Plan } from '@/lib/plan/schema';
import { isDownloadCheck } from '@/lib/preflight/download-checks';
import { DownloadRemedies } from './download-remedies';
import { applyFindingGroupFix, fixPageUrl, hostFixesOf } from './fixes';
import type { InstallData } from './page-data';

const Item = styled('li')({
  borderTop: '1px solid var(--line)',
  '& > .line': { display: 'flex', alignItems: 'center', gap: 8, minHeight: 38 },
  '& .toggle': {
    flex: 1,
    minWidth: 0,
    display: 'flex',
    alignItems: 'center',
    gap: 8,
    padding: '6px 0',
    border: 0,
    background: 'none',
    color: 'inherit',
    font: 'inherit',
    textAlign: 'left',
    cursor: 'pointer',
    '& > svg': { flex: 'none', color: 'var(--ink3)' },
  },
  '& .where': { flex: 'none', fontSize: 12, color: 'var(--ink3)' },
  '& > .line > .MuiButton-root': { flex: 'none', height: 28, fontSize: 12 },
  '& > .more': { display: 'grid', gap: 8, padding: '0 0 12px 24px' },
});

/** A longer fix label would leave too little room for the finding's title. */
const longestLabel = 28;

/** Shows a finding and its fix on one line, with an expandable explanation. The finding may cover several hosts. */
export function FindingLine({ data, group }: { data: InstallData; group: SimilarFindings }) {
  const { planId, plan, revision, preflight, rights, actions } = data;
  const t = useTranslations('install.findings');
  const fixNames = useTranslations('findings.fixes');
  const errorText = useErrorText();
  const router = useRouter();
  const id = useId();
  const { title } = useFindingGroupText()(group);
  const [open, setOpen] = useState(false);
  const [failure, setFailure] = useState<string | null>(null);
  const [saving, startTransition] = useTransition();
  const [first] = group.findings;
  const hosts = group.findings.flatMap((finding) => finding.hosts);
  const fixed = useMemo(() => applyFindingGroupFix(plan, group), [plan, group]);
  const hostFixes = hostFixesOf(group, preflight.fixable);

  const save = (next: Plan) =>
    startTransition(async () => {
      const answer = await actions.savePlan({ planId, baseRevision: revision, plan: next }).catch(offline);
      if (!answer.ok) return setFailure(errorText(answer.error));
      setFailure(answer.data.kind === 'saved' ? null : t('conflict'));
      startTransition(router.refresh);
    });

  const button = () => {
    if (group.accepted) return null;
    const described = { 'aria-describedby': id };
    if (hostFixes.length > 0 && rights.start)
      return (
        <Button {...described} component={Link} href={fixPageUrl(planId, hostFixes)}>
          {t('fix')}
        </Button>
      );
    if (!rights.edit) return null;
    if (fixed) {
      const [name = '', ...others] = new Set(
        group.findings.flatMap(({ fix }) => (fix ? fixNames(fix.id, fix.values) : [])),
      );
      const named = others.length === 0 && name.length <= longestLabel;
      // If the label doesn't name the change, the first click only previews it.
      return (
        <Button {...described} loading={saving} onClick={() => (named || open ? save(fixed) : setOpen(true))}>
          {named ? name : t(open ? 'apply' : 'fix')}
        </Button>
      );
    }
    return null;
  };

  return (
    <Item>
      <div className="line">
        <button type="button" className="toggle" aria-expanded={open} onClick={() => setOpen(!open)}>
          <State of={group.accepted ? 'satisfied' : findingGlyphs[first.severity]} label={null} size={16} />
          <span id={id}>{title}</span>
          {hosts.length > 0 && !hosts.every((host) => title.includes(host)) && (
            <span className="where">{hosts.length === 1 ? hosts[0] : t('hosts', { count: hosts.length })}</span>
          )}
          {first.risk && !group.accepted && <span className="where">· {t('risk')}</span>}
          {group.accepted && <span className="where">· {t('accepted')}</span>}
          <Icon name={open ? 'chevron-down' : 'chevron-right'} size={12} />
        </button>
        {button()}
      </div>
      {rights.edit && first.id === data.findings.find((each) => isDownloadCheck(each.id))?.id && (
        <DownloadRemedies {...{ planId, plan, saving }} labelledBy={id} onSave={save} />
      )}
      {failure && <ErrorNotice title={failure} />}
      {open && (
        <div className="more">
          <FindingDetail {...{ planId, group, actions }} canAccept={rights.edit} inSummary />
          {fixed && <PlanDiff before={plan} after={fixed} />}
        </div>
      )}
    </Item>
  );
}
