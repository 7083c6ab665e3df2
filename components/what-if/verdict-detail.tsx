'use client';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { Glyph } from '@/components/ui/glyph';
import { Mono } from '@/components/ui/mono';
import { FailureChain } from '@/components/what-if/loss-chain';
import { RemedyList } from '@/components/what-if/remedy-list';
import { stateGlyphs } from '@/components/what-if/verdict-list';
import type { Failure } from '@/lib/plan/availability/failure';
import type { AvailabilityModel } from '@/lib/plan/availability/model';
import type { Remedy } from '@/lib/plan/availability/remedies/remedies';
import { ruleSources, sourceLinks } from '@/lib/plan/availability/rules';
import type { Affected, Verdict } from '@/lib/plan/availability/verdict';
import {
  formatAvailabilityRule,
  formatCaution,
  formatComponentCounts,
  formatRecovery,
  formatVerdictState,
} from '@/lib/plan/availability/words/format-verdict';
import { formatCommaList, formatHolders } from '@/lib/plan/availability/words/names';
import type { FactsByHost } from '@/lib/plan/facts';
import type { Plan } from '@/lib/plan/schema';

const Detail = styled('div')({
  '& .keep': { fontSize: 12, lineHeight: '16px', fontWeight: 500, color: 'var(--ink2)', margin: '12px 0 6px' },
  '& .none, & .plain': { margin: 0, fontSize: 12, lineHeight: '18px', color: 'var(--ink3)' },
  '& .also': { borderTop: '1px solid var(--line)', marginTop: 10, paddingTop: 10 },
  '& .also > h3': {
    display: 'flex',
    alignItems: 'center',
    gap: 6,
    margin: '0 0 8px',
    fontSize: 12,
    lineHeight: '16px',
    fontWeight: 500,
    color: 'var(--ink2)',
  },
  '& .caution': {
    display: 'flex',
    gap: 7,
    margin: '10px 0 0',
    fontSize: 12,
    lineHeight: '18px',
    color: 'var(--warn)',
    '& svg': { marginTop: 2 },
  },
});

export type VerdictDetailProps = {
  plan: Plan;
  model: AvailabilityModel;
  failure: Failure;
  facts: FactsByHost;
  verdict: Verdict;
  onTry?: (remedy: Remedy, title: string) => void;
};

/** Explains a verdict: the chain from failure to capability, the reason, caveats and remedies. */
export function VerdictDetail({ plan, model, failure, facts, verdict, onTry }: VerdictDetailProps) {
  const t = useTranslations('what-if');
  const words = useTranslations('availability');
  const { affected, cautions, capability, state, declared, standing } = verdict;
  const [worst, ...others] = affected;
  return (
    <Detail>
      {worst ? (
        <>
          <FailureChain model={model} affected={worst} capability={capability} />
          <VerdictReason model={model} affected={worst} />
        </>
      ) : (
        <p className="plain">
          {standing.length > 0
            ? t('untouched', {
                numbers: formatCommaList(words, [
                  ...new Set(standing.map((each) => formatComponentCounts(words, each))),
                ]),
              })
            : t('untouchedDeclared')}
        </p>
      )}
      {declared.length > 0 && (
        <p className="plain">{words('restsOn', { services: formatHolders(words, model, declared) })}</p>
      )}
      {cautions.map((caution) => (
        <p key={caution.key} className="caution">
          <Glyph of="warning" size={14} />
          {formatCaution(words, model, caution)}
        </p>
      ))}
      {others.map((each) => (
        <div key={each.rule} className="also">
          <h3>
            <Glyph of={stateGlyphs[each.state]} size={12} />
            {t('also', { state: formatVerdictState(words, each) })}
          </h3>
          <FailureChain model={model} affected={each} capability={capability} />
          <VerdictReason model={model} affected={each} />
        </div>
      ))}
      {state !== 'up' && <RemedyList {...{ plan, model, failure, capability, facts, onTry }} />}
    </Detail>
  );
}

const Facts = styled('dl')({
  display: 'grid',
  gridTemplateColumns: 'minmax(82px, max-content) 1fr',
  columnGap: 8,
  rowGap: 3,
  margin: 0,
  fontSize: 12,
  lineHeight: '18px',
  '& dt': { color: 'var(--ink3)' },
  '& dd': { margin: 0, minWidth: 0, overflowWrap: 'anywhere' },
  '& .id': { color: 'var(--ink2)', fontSize: 'var(--smallest)' },
});

/** Shows the rule behind a verdict with its ID and source, the counts, and how the capability recovers. */
function VerdictReason({ model, affected }: { model: AvailabilityModel; affected: Affected }) {
  const t = useTranslations('what-if');
  const words = useTranslations('availability');
  const back = formatRecovery(words, model, affected.back);
  return (
    <Facts>
      <dt>{t('rule')}</dt>
      <dd>
        {formatAvailabilityRule(words, affected)} <Mono className="id">{affected.rule}</Mono>
      </dd>
      <dt>{t('numbers')}</dt>
      <dd>{formatComponentCounts(words, affected)}</dd>
      <dt>{t('comesBack')}</dt>
      <dd>{back.act ? t('backAct', { back: back.text, act: back.act }) : back.text}</dd>
      <dt>{t('source')}</dt>
      <dd>
        <RuleSource rule={affected.rule} />
      </dd>
    </Facts>
  );
}

function RuleSource({ rule }: { rule: Affected['rule'] }) {
  const words = useTranslations('availability.sources');
  const source = ruleSources[rule];
  const link = sourceLinks[source];
  if (!link) return words(source);
  return (
    <a href={link} target="_blank" rel="noreferrer">
      {words(source)}
    </a>
  );
}
