'use client';
import Button from '@mui/material/Button';
import { styled } from '@mui/material/styles';
import { usePathname, useRouter } from 'next/navigation';
import { useTranslations } from 'next-intl';
import { useMemo } from 'react';
import { planEditorUrl } from '@/components/plan-editor/editor-address';
import { Topology } from '@/components/topology/topology';
import { useHostFailureNotes } from '@/components/topology/use-losses';
import { ClockTime } from '@/components/ui/clock-time';
import Link from '@/components/ui/link';
import { ScrollingPage } from '@/components/ui/page-frame';
import { Segmented } from '@/components/ui/segmented';
import { Glyph, stateTextColors } from '@/components/ui/state';
import { EventStrip } from '@/components/what-if/event-strip';
import type { SimulatedFailures } from '@/components/what-if/failing';
import { simulationUrlParameters } from '@/components/what-if/failing-address';
import type { FaultToleranceSummary } from '@/components/what-if/outlook';
import { FaultToleranceView } from '@/components/what-if/outlook-view';
import { StateBar } from '@/components/what-if/state-bar';
import { useSimulationLabels } from '@/components/what-if/use-failing-words';
import { useOutcome } from '@/components/what-if/use-outcome';
import { VerdictDetail, type VerdictDetailProps } from '@/components/what-if/verdict-detail';
import { VerdictLine } from '@/components/what-if/verdict-line';
import { stateGlyphs, worstFirst } from '@/components/what-if/verdict-list';
import { formatVerdictRecovery } from '@/components/what-if/verdict-words';
import { type Language, languages } from '@/lib/i18n/languages';
import { modelOf } from '@/lib/plan/availability/model';
import { formatVerdictState } from '@/lib/plan/availability/words/format-verdict';
import type { FactsByHost } from '@/lib/plan/facts';
import type { Plan } from '@/lib/plan/schema';

/** Width of an A4 page with 14 mm margins, so that the diagram has the same size in print and on screen. */
const paperWidth = 688;

const Sheet = styled('article')({
  width: paperWidth + 96,
  maxWidth: '100%',
  margin: '0 auto',
  padding: '32px 48px 48px',
  background: 'var(--surface)',
  border: '1px solid var(--line)',
  borderRadius: 8,
  flex: 'none',
  printColorAdjust: 'exact',
  WebkitPrintColorAdjust: 'exact',
  '&:lang(zh)': { '--smallest': '12px' },
  '& h1': { fontSize: 20, lineHeight: '28px', fontWeight: 600, letterSpacing: '-0.015em', margin: 0 },
  '& > section > h2': { fontSize: 15, lineHeight: '22px', fontWeight: 600, margin: '24px 0 6px', breakAfter: 'avoid' },
  '& .meta': { margin: '2px 0 0', color: 'var(--ink2)', fontSize: 12, lineHeight: '18px' },
  '& .note': { margin: '24px 0 0', color: 'var(--ink3)', fontSize: 12, lineHeight: '18px' },
  '& .diagram': {
    width: paperWidth,
    height: 590,
    marginTop: 14,
    border: '1px solid var(--line)',
    borderRadius: 8,
    overflow: 'hidden',
    breakInside: 'avoid',
    pointerEvents: 'none',
    // Hide the zoom buttons on the printable page.
    '& button': { display: 'none' },
  },
  '& .verdicts': { listStyle: 'none', margin: 0, padding: 0 },
  '& .events': { height: 'auto', padding: '24px 0 0', border: 0 },
  '& .events ol': { flexWrap: 'wrap', rowGap: 10 },
  '& .events ol::before': { display: 'none' },
  '& .events li': { flex: '0 1 33%', padding: '3px 14px 0 0' },
  '& .events h2': { fontSize: 15, lineHeight: '22px' },
  '& .events b': { display: 'block' },
  '& .events small': { whiteSpace: 'normal' },
  '@media print': {
    width: 'auto',
    border: 0,
    padding: 0,
    '& .breaks': { breakBefore: 'page' },
  },
});

const Tools = styled('div')({
  width: paperWidth + 96,
  maxWidth: '100%',
  margin: '0 auto',
  display: 'flex',
  alignItems: 'center',
  gap: 10,
  flex: 'none',
  '@media print': { display: 'none' },
});

const names: Record<Language, string> = { en: 'English', zh: '中文' };

export type WhatIfSheetProps = {
  planId: string;
  plan: Plan;
  facts: FactsByHost;
  failing: SimulatedFailures;
  outlook: FaultToleranceSummary;
  revision: number;
  /** Time of the last save, in milliseconds since the epoch. */
  savedAt: number;
  savedBy: string;
  language: Language;
};

/** A shareable, printable page with a simulated failure and all its effects. */
export function WhatIfSheet(props: WhatIfSheetProps) {
  const { planId, plan, facts, failing, outlook, revision, savedAt, savedBy, language } = props;
  const t = useTranslations('what-if');
  const router = useRouter();
  const pathname = usePathname();
  const { title } = useSimulationLabels();
  const model = useMemo(() => modelOf(plan, facts), [plan, facts]);
  const { failure, verdicts, events, states } = useOutcome(model, failing);
  const losses = useHostFailureNotes(plan);
  const parameters = simulationUrlParameters(model, failing);
  const failed = failing.parts.length > 0;
  return (
    <ScrollingPage>
      <Tools>
        <Button component={Link} href={planEditorUrl(planId, 'hosts', parameters)} variant="text" sx={small}>
          {t('sheet.back')}
        </Button>
        <span style={{ flex: 1 }} />
        <Segmented
          label={t('sheet.language')}
          value={language}
          options={languages.map((value) => ({ value, label: <span lang={langOf(value)}>{names[value]}</span> }))}
          onChange={(next) => router.replace(`${pathname}?${new URLSearchParams([...parameters, ['language', next]])}`)}
        />
        <Button variant="contained" sx={small} onClick={() => window.print()}>
          {t('sheet.print')}
        </Button>
      </Tools>
      <Sheet lang={langOf(language)}>
        <h1>{plan.name}</h1>
        <p className="meta">
          {t.rich('sheet.meta', { revision, name: savedBy, time: () => <ClockTime at={savedAt} day /> })}
        </p>
        <section>
          <h2>{failed ? title(model, failing) : t('idle')}</h2>
          {failed ? <StateBar verdicts={verdicts} /> : <p className="meta">{t('sheet.nothing')}</p>}
          <div className="diagram" role="img" aria-label={t('sheet.diagram')}>
            <div inert style={{ height: '100%' }}>
              <Topology plan={plan} facts={facts} losses={losses} states={failed ? states : undefined} />
            </div>
          </div>
        </section>
        {failed && (
          <section>
            <EventStrip model={model} events={events} />
          </section>
        )}
        {failed && (
          <section className="breaks">
            <h2>{t('verdicts')}</h2>
            <ul className="verdicts">
              {worstFirst(verdicts).map((verdict) => (
                <SheetVerdict key={verdict.capability} {...{ plan, model, failure, facts, verdict }} />
              ))}
            </ul>
          </section>
        )}
        <section className={failed ? 'breaks' : undefined}>
          <h2>{failed ? t('idle') : t('grade')}</h2>
          <FaultToleranceView model={model} outlook={outlook} />
        </section>
        <p className="note">{t('sheet.note')}</p>
      </Sheet>
    </ScrollingPage>
  );
}

const langOf = (language: Language): string => (language === 'zh' ? 'zh-CN' : 'en');

const small = { height: 28, fontSize: 12, px: 2.5 };

const Item = styled('li')({
  borderTop: '1px solid var(--line)',
  padding: '8px 0',
  '& .line': { display: 'flex', alignItems: 'baseline', gap: 12, breakInside: 'avoid', breakAfter: 'avoid' },
  '& .state': {
    width: 110,
    flex: 'none',
    display: 'flex',
    gap: 7,
    alignItems: 'center',
    fontWeight: 600,
    fontSize: 12,
  },
  '& h3': { width: 150, flex: 'none', margin: 0, fontSize: 13, lineHeight: '20px', fontWeight: 600 },
  '& .numbers': { flex: 1, minWidth: 0, fontSize: 12, color: 'var(--ink2)' },
  '& .back': { maxWidth: 180, textAlign: 'right', fontSize: 12, lineHeight: '18px', color: 'var(--ink2)' },
  '& .more': { padding: '8px 0 4px 122px' },
  '& dl, & ol': { breakInside: 'avoid' },
});

/** A fully expanded simulation result, for printing. */
function SheetVerdict(detail: VerdictDetailProps) {
  const { model, verdict } = detail;
  const words = useTranslations('availability');
  const glyph = stateGlyphs[verdict.state];
  return (
    <Item>
      <div className="line">
        <span className="state" style={{ color: verdict.state === 'up' ? 'var(--ok)' : stateTextColors[glyph] }}>
          <Glyph of={glyph} size={14} />
          {formatVerdictState(words, verdict)}
        </span>
        <h3>{words(`capabilities.${verdict.capability}`)}</h3>
        <span className="numbers">
          <VerdictLine model={model} verdict={verdict} />
        </span>
        <span className="back">{formatVerdictRecovery(words, model, verdict)}</span>
      </div>
      {verdict.affected.length > 0 && (
        <div className="more">
          <VerdictDetail {...detail} />
        </div>
      )}
    </Item>
  );
}
