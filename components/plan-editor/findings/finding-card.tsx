'use client';
import Button from '@mui/material/Button';
import { useFormatter, useTranslations } from 'next-intl';
import { useState } from 'react';
import { ManualLink } from '@/components/manual/manual-link';
import { findingTones } from '@/components/ui/finding-tones';
import { GroupedFindingDetails } from '@/components/ui/grouped-finding-details';
import { Mono } from '@/components/ui/mono';
import { Notice } from '@/components/ui/notice';
import { ReasonForm } from '@/components/ui/reason-form';
import { useFindingGroupText } from '@/components/ui/use-finding-group-text';
import { accept, canBeAccepted, formerAcceptanceOf, withdrawAcceptance } from '@/lib/plan/accepting';
import type { SimilarFindings } from '@/lib/plan/alike';
import type { Finding } from '@/lib/plan/finding';
import type { Accepted } from '@/lib/plan/schema';
import { useEditor, usePlan } from '../editor-context';
import { FixDiff, useFix } from './finding-fix';

/**
 * Shows a finding about a step or several hosts. The user can preview its fix as a diff, or accept it with a reason.
 */
export function FindingCard({ group }: { group: SimilarFindings }) {
  const t = useTranslations('editor.fix');
  const { readOnly, selectHost } = useEditor();
  const [finding, ...others] = group.findings;
  const ownFix = useFix(finding);
  // A fix applies to one host. For a group, each host's row offers its own fix.
  const fix = others.length === 0 ? ownFix : null;
  const [accepting, setAccepting] = useState(false);
  const plan = usePlan();
  const { title, details } = useFindingGroupText()(group);
  if (group.accepted) return <AcceptedNotice group={group} acceptance={group.accepted} />;
  const mayAccept = finding.severity !== 'info' && canBeAccepted(finding) && !readOnly;
  const wayTo = (name: string) => (
    <Button
      variant="text"
      sx={{ minWidth: 0, height: 'auto', p: 0, font: 'inherit', textDecoration: 'underline' }}
      onClick={() => selectHost(plan.hosts.findIndex((host) => host.name === name))}
    >
      {name}
    </Button>
  );
  return (
    <Notice
      tone={findingTones[finding.severity]}
      title={title}
      acts={
        accepting ? (
          <AcceptForm findings={group.findings} onClose={() => setAccepting(false)} />
        ) : fix || mayAccept ? (
          <>
            {fix && (
              <Button variant="contained" onClick={fix.apply}>
                {t('apply')}
              </Button>
            )}
            {mayAccept && (
              <Button variant={fix ? 'text' : 'outlined'} onClick={() => setAccepting(true)}>
                {t('keep')}
              </Button>
            )}
          </>
        ) : undefined
      }
    >
      <GroupedFindingDetails
        details={details}
        named={others.length > 0 || !finding.id.startsWith('plan.')}
        host={wayTo}
      />
      {finding.severity === 'block' && <div>{t(finding.risk ? 'risk' : 'impossible')}</div>}
      {!fix && <Mono style={{ color: 'var(--ink3)', whiteSpace: 'nowrap' }}>{finding.id}</Mono>}
      <div>
        <ManualLink finding={finding} />
      </div>
      <FormerNote finding={finding} />
      {fix && <FixDiff finding={finding} before={fix.before} after={fix.after} />}
    </Notice>
  );
}

/** Asks for the reason to accept a finding. The server records the user and time. */
function AcceptForm({ findings, onClose }: { findings: SimilarFindings['findings']; onClose: () => void }) {
  const t = useTranslations('editor.fix');
  const plan = usePlan();
  const { edit, person } = useEditor();
  const save = (reason: string) => {
    const record = { reason, by: person, at: new Date().toISOString() };
    edit((now) => findings.reduce((before, finding) => accept(before, finding, record), now));
    onClose();
  };
  return (
    <ReasonForm
      label={t('why')}
      missing={t('whyMissing')}
      save={t('keepIt')}
      cancel={t('close')}
      // The previous reason often still applies.
      initial={formerAcceptanceOf(plan, findings[0])?.reason ?? ''}
      onReason={save}
      onCancel={onClose}
    />
  );
}

/** Shows why an earlier version of this finding was accepted, to help the user decide again. */
function FormerNote({ finding }: { finding: Finding }) {
  const t = useTranslations('editor.fix');
  const format = useFormatter();
  const plan = usePlan();
  const former = formerAcceptanceOf(plan, finding);
  if (!former) return null;
  const { by, reason, at } = former;
  return (
    <p style={{ margin: '4px 0 0', fontSize: 12, lineHeight: '18px', color: 'var(--ink3)', overflowWrap: 'anywhere' }}>
      {t('former', { by, reason, at: format.dateTime(new Date(at), { dateStyle: 'medium' }) })}
    </p>
  );
}

function AcceptedNotice({ group, acceptance }: { group: SimilarFindings; acceptance: Accepted }) {
  const t = useTranslations('editor.fix');
  const format = useFormatter();
  const { edit, readOnly } = useEditor();
  const { title } = useFindingGroupText()(group);
  const { reason, by, at } = acceptance;
  const reopen = () =>
    edit((now) => group.findings.reduce((before, finding) => withdrawAcceptance(before, finding), now));
  return (
    <Notice
      tone="note"
      glyph="satisfied"
      title={title}
      acts={
        readOnly ? undefined : (
          <Button variant="text" onClick={reopen}>
            {t('withdraw')}
          </Button>
        )
      }
    >
      {t('kept', { by, at: format.dateTime(new Date(at), { dateStyle: 'medium' }), reason })}
    </Notice>
  );
}
