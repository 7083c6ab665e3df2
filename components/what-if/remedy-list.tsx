'use client';
import Button from '@mui/material/Button';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { useMemo } from 'react';
import { Glyph } from '@/components/ui/glyph';
import { Tag } from '@/components/ui/tag';
import type { Failure } from '@/lib/plan/availability/failure';
import type { AvailabilityModel } from '@/lib/plan/availability/model';
import { type Remedy, remedies } from '@/lib/plan/availability/remedies/remedies';
import type { CapabilityId } from '@/lib/plan/availability/requirement';
import { formatRemedyStep } from '@/lib/plan/availability/words/format-survival';
import { formatVerdictState } from '@/lib/plan/availability/words/format-verdict';
import { formatCommaList, formatHolders, formatSecondsRange } from '@/lib/plan/availability/words/names';
import type { FactsByHost } from '@/lib/plan/facts';
import type { Plan } from '@/lib/plan/schema';
import { stateGlyphs, stateTones } from './verdict-list';

const List = styled('ul')({
  listStyle: 'none',
  margin: 0,
  padding: 0,
  '& li': {
    display: 'flex',
    alignItems: 'center',
    gap: 10,
    padding: '6px 0',
    borderTop: '1px solid var(--line)',
    fontSize: 12,
    lineHeight: '18px',
    breakInside: 'avoid',
  },
  '& .state': { minWidth: 84, flex: 'none' },
  '& .what': { flex: 1, minWidth: 0 },
  '& b': { fontWeight: 500 },
  '& small': { display: 'block', fontSize: 'var(--smallest)', lineHeight: '16px', color: 'var(--ink3)' },
});

type RemedyListProps = {
  plan: Plan;
  model: AvailabilityModel;
  failure: Failure;
  capability: CapabilityId;
  facts: FactsByHost;
  /** Applies a remedy. Omitted when the plan is read-only. */
  onTry?: (remedy: Remedy, title: string) => void;
};

/** Lists plan changes that would mitigate the failure, best first, with their cost. */
export function RemedyList({ plan, model, failure, capability, facts, onTry }: RemedyListProps) {
  const t = useTranslations('what-if');
  const words = useTranslations('availability');
  const found = useMemo(() => remedies(plan, failure, capability, facts), [plan, failure, capability, facts]);
  return (
    <>
      <h3 className="keep">{t('keep')}</h3>
      {found.length === 0 && <p className="none">{t('keepNone')}</p>}
      <List>
        {found.map((remedy) => {
          const said = remedy.steps.map((step) => formatRemedyStep(words, step));
          const title = formatCommaList(
            words,
            said.map((each) => each.title),
          );
          const { declared, back } = remedy;
          return (
            <li key={remedy.steps.map(({ id }) => id).join(' ')}>
              <Tag className="state" data-tone={stateTones[remedy.state]}>
                <Glyph of={stateGlyphs[remedy.state]} size={12} />
                {formatVerdictState(words, remedy)}
              </Tag>
              <div className="what">
                <b>{title}</b>
                <small>
                  {formatCommaList(words, [
                    ...(back.kind === 'seconds' ? [words('backAfter', { time: formatSecondsRange(words, back) })] : []),
                    ...said.map((each) => each.cost),
                    ...(declared.length > 0
                      ? [words('restsOn', { services: formatHolders(words, model, declared) })]
                      : []),
                  ])}
                </small>
              </div>
              {onTry && (
                <Button
                  className="no-print"
                  aria-label={t('tryLabel', { remedy: title })}
                  sx={{ height: 28, fontSize: 12, px: 2.5 }}
                  onClick={() => onTry(remedy, title)}
                >
                  {t('try')}
                </Button>
              )}
            </li>
          );
        })}
      </List>
    </>
  );
}
