'use client';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { useRunLabels } from '@/components/run/run-words';
import { useCauseMessages } from '@/components/run/use-cause-words';
import { ClockTime } from '@/components/ui/clock-time';
import { Glyph, type StateName } from '@/components/ui/glyph';
import Link from '@/components/ui/link';
import type { ClusterEvent } from '@/lib/cluster/view';
import type { ClusterChangeEvent } from '@/lib/kubernetes/cluster-news';
import { stateGlyphs } from '../state-looks';

/** A past run or preflight. Unlike Kubernetes API events, these are persisted. */
export type PastEvent =
  | { kind: 'run'; at: number; number: number; runKind: string; state: string }
  | { kind: 'preflight'; at: number; passed: number; found: number };

const List = styled('ol')({
  listStyle: 'none',
  margin: 0,
  padding: '6px 14px 8px',
  '& li': {
    display: 'flex',
    gap: 8,
    padding: '3px 0',
    fontSize: 12,
    lineHeight: '18px',
    color: 'var(--ink2)',
    minWidth: 0,
  },
  '& li > svg': { marginTop: 2 },
  '& time': { font: '400 var(--smallest)/18px var(--mono)', color: 'var(--ink3)', flex: 'none' },
  '& .text': { minWidth: 0, overflow: 'hidden', textOverflow: 'ellipsis', whiteSpace: 'nowrap' },
});

const shown = 8;

type EventListProps = { planId: string; events: ClusterEvent[]; past: PastEvent[] };

/** Lists live cluster events together with past runs and preflights, newest first. */
export function EventList({ planId, events, past }: EventListProps) {
  const t = useTranslations('cluster.events');
  const all = [...events, ...past].toSorted((a, b) => b.at - a.at).slice(0, shown);
  if (all.length === 0) return null;
  return (
    <List aria-label={t('title')}>
      {all.map((event) => (
        <li key={'id' in event ? event.id : `${event.kind} ${event.at}`}>
          <ClockTime at={event.at} day={!('id' in event)} />
          <Line planId={planId} event={event} />
        </li>
      ))}
    </List>
  );
}

const runGlyphs: Record<string, StateName> = { succeeded: 'satisfied', failed: 'failed', cancelled: 'not-run' };

function Line({ planId, event }: { planId: string; event: ClusterEvent | PastEvent }) {
  const t = useTranslations('cluster.events');
  const words = useTranslations('availability');
  const { operation } = useRunLabels();
  switch (event.kind) {
    case 'capability': {
      const { capability, state } = event;
      const name = capability === 'storage-io' ? words('storage') : words(`capabilities.${capability}`);
      return (
        <>
          <Glyph of={state === 'up' ? 'satisfied' : stateGlyphs[state]} size={14} />
          <span className="text">{t(`capability.${state}`, { name })}</span>
        </>
      );
    }
    case 'api':
      return (
        <>
          <Glyph of={event.warning ? 'warning' : 'note'} size={14} />
          <News news={event.news} />
        </>
      );
    case 'run':
      return (
        <>
          <Glyph of={runGlyphs[event.state] ?? 'waiting'} size={14} />
          <Link className="text" href={`/plans/${planId}/runs/${event.number}`}>
            {t('run', { number: event.number, operation: operation(event.runKind), state: event.state })}
          </Link>
        </>
      );
    case 'preflight':
      return (
        <>
          <Glyph of={event.found > 0 ? 'warning' : 'satisfied'} size={14} />
          <Link className="text" href={`/plans/${planId}/preflight`}>
            {t('preflight', { passed: event.passed, found: event.found })}
          </Link>
        </>
      );
  }
}

/** Shows an event's message truncated to the list width, with the full text in a tooltip. */
function News({ news }: { news: ClusterChangeEvent }) {
  const text = useNewsText()(news);
  return (
    <span className="text" title={text}>
      {text}
    </span>
  );
}

function useNewsText(): (news: ClusterChangeEvent) => string {
  const t = useTranslations('cluster.events.news');
  const words = useCauseMessages();
  return (news) => {
    switch (news.kind) {
      case 'event':
        return news.said;
      case 'podState':
        return t('podState', { ...news, placed: news.node ? 'yes' : 'no' });
      case 'cause':
      case 'causeGone': {
        const { component, subject, evidence } = news.cause;
        const of = [component, subject].filter(Boolean).join(', ');
        return t(news.kind, { title: words(news.cause).title, of, said: evidence });
      }
      default:
        return t(news.kind, news);
    }
  };
}
