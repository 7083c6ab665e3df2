'use client';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { useEffect, useRef, useState } from 'react';
import { causeCommands, causeSearch } from '@/components/run/cause-commands';
import { useRunLabels } from '@/components/run/run-words';
import { causeKey } from '@/components/run/shown-causes';
import { useCauseMessages } from '@/components/run/use-cause-words';
import { ClockTime } from '@/components/ui/clock-time';
import { CommandBox } from '@/components/ui/command-box';
import { Glyph } from '@/components/ui/glyph';
import { LiveRegion } from '@/components/ui/live-region';
import { Tag } from '@/components/ui/tag';
import { useNameList } from '@/components/ui/use-name-list';
import { useSentences } from '@/components/ui/use-sentences';
import type { RainbondCause } from '@/lib/kubernetes/rainbond/state';

const Cards = styled('section')({
  // Below a failure card, this shrinks to leave room for the log, but only after the Rainbond panel has shrunk.
  flex: '0 1 auto',
  minHeight: 84,
  maxHeight: '34%',
  overflowY: 'auto',
  background: 'var(--surface)',
  borderBottom: '1px solid var(--line)',
  '&:empty': { display: 'none' },
  // Less prominent than the card titles below.
  '&& > h2': { fontSize: 12, lineHeight: '16px', color: 'var(--ink2)', padding: '8px 18px 0' },
  '& details': { borderLeft: '3px solid var(--bad)', padding: '0 18px' },
  '& details + details': { borderTop: '1px solid var(--line)' },
  '& details[data-quiet]': { borderLeftColor: 'var(--warn-fill)' },
  '& summary': {
    display: 'flex',
    alignItems: 'center',
    gap: 8,
    minHeight: 24,
    padding: '8px 0',
    cursor: 'pointer',
    listStyle: 'none',
    '&::-webkit-details-marker': { display: 'none' },
    '&:focus-visible': { outline: '2px solid var(--acc)', outlineOffset: -2, borderRadius: 4 },
  },
  '& h2': {
    fontSize: 15,
    lineHeight: '22px',
    fontWeight: 600,
    letterSpacing: '-0.01em',
    margin: 0,
    minWidth: 0,
    overflowWrap: 'anywhere',
  },
  '& .since': { marginLeft: 'auto', flex: 'none', fontSize: 12, lineHeight: '18px', color: 'var(--ink2)' },
  '& .body': { display: 'flex', gap: 24, padding: '0 0 8px 24px' },
  '& .what': { flex: 1, minWidth: 0 },
  '& .fix': { width: 340, flex: 'none', '@media (max-width: 1360px)': { width: 300 } },
  '& p': { margin: '0 0 8px', color: 'var(--ink2)', overflowWrap: 'anywhere' },
  '& h3': { font: '500 12px/16px var(--sans)', color: 'var(--ink3)', margin: '0 0 4px' },
  '& pre': {
    margin: '0 0 8px',
    padding: '6px 10px',
    background: 'var(--sunken)',
    border: '1px solid var(--line)',
    borderRadius: 6,
    font: '400 12px/20px var(--mono)',
    color: 'var(--bad)',
    whiteSpace: 'pre-wrap',
    overflowWrap: 'anywhere',
  },
  '& details[data-quiet] pre': { color: 'var(--ink)' },
  '& a': { color: 'var(--acc)', fontSize: 12, lineHeight: '18px' },
});

type RainbondCausesProps = {
  causes: RainbondCause[];
  /** A step failed with its own error, so these causes are only secondary observations. */
  beside: boolean;
  now: number;
  /** Narrows the log to the cluster's events and searches them. */
  onSearch: (text: string) => void;
};

/** Lists why Rainbond isn't starting, each cause with an explanation, a fix and the evidence. */
export function RainbondCauses({ causes, beside, now, onSearch }: RainbondCausesProps) {
  const t = useTranslations('rainbond.cards');
  return (
    <>
      <CauseAnnouncer causes={causes} />
      {causes.length > 0 && (
        <Cards aria-label={beside ? t('noticed') : t('title', { count: causes.length })}>
          {beside && <h2>{t('noticed')}</h2>}
          {causes.map((cause, index) => (
            <CauseCard
              key={causeKey(cause)}
              cause={cause}
              open={index === 0}
              quiet={beside || cause.kind === 'slow-pull'}
              now={now}
              onSearch={onSearch}
            />
          ))}
        </Cards>
      )}
    </>
  );
}

type CauseCardProps = {
  cause: RainbondCause;
  open: boolean;
  /** Whether to style the cause as a warning. */
  quiet: boolean;
  now: number;
  onSearch: (text: string) => void;
};

function CauseCard({ cause, open: first, quiet, now, onSearch }: CauseCardProps) {
  const t = useTranslations('rainbond.cards');
  const words = useCauseMessages()(cause);
  const inARow = useSentences();
  const list = useNameList();
  const { duration } = useRunLabels();
  // Null until the user toggles the card. By default, only the first card is open.
  const [chosen, setChosen] = useState<boolean | null>(null);
  const open = chosen ?? first;
  const search = causeSearch(cause);
  const affected = String(cause.values.affected ?? '');
  return (
    <details
      open={open}
      data-quiet={quiet || undefined}
      data-cause={cause.kind}
      onToggle={(event) => setChosen(event.currentTarget.open)}
    >
      <summary>
        <Glyph of={quiet ? 'warning' : 'failed'} />
        <h2>{words.title}</h2>
        <Tag data-tone={quiet ? 'warn' : undefined}>{words.kind}</Tag>
        <span className="since">
          {t.rich('since', { time: () => <ClockTime at={cause.since} />, duration: duration(now - cause.since) })}
        </span>
      </summary>
      <div className="body">
        <div className="what">
          <p>
            {inARow([
              words.means,
              affected &&
                t('affected', { count: Number(cause.values.affectedCount ?? 1), list: list(affected.split(', ')) }),
            ])}
          </p>
          <h3>{t('evidence')}</h3>
          <pre>{cause.evidence}</pre>
          <a
            href={`?step=kubernetes&q=${encodeURIComponent(search)}`}
            onClick={(event) => {
              event.preventDefault();
              onSearch(search);
            }}
          >
            {t('log')}
          </a>
        </div>
        <div className="fix">
          {words.fix !== '' && (
            <>
              <h3>{t('fix')}</h3>
              <p>{words.fix}</p>
            </>
          )}
          <h3>{t('check')}</h3>
          <CommandBox commands={causeCommands(cause)} />
        </div>
      </div>
    </details>
  );
}

/** Announces each new cause to screen readers once, and announces when all are resolved. */
function CauseAnnouncer({ causes }: { causes: RainbondCause[] }) {
  const t = useTranslations('rainbond.cards');
  const words = useCauseMessages();
  const [said, setSaid] = useState('');
  const before = useRef(new Set<string>());
  const announced = useRef(new Set<string>());
  const keys = causes.map(causeKey).join('\n');

  // biome-ignore lint/correctness/useExhaustiveDependencies: announce only when the set of causes changes
  useEffect(() => {
    const fresh = causes.filter((cause) => !announced.current.has(causeKey(cause)));
    for (const cause of fresh) announced.current.add(causeKey(cause));
    if (fresh.length > 0) setSaid(fresh.map((cause) => t('new', { title: words(cause).title })).join(' '));
    else if (causes.length === 0 && before.current.size > 0) setSaid(t('gone'));
    before.current = new Set(causes.map(causeKey));
  }, [keys]);

  return <LiveRegion>{said}</LiveRegion>;
}
