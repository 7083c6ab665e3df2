'use client';
import { memo } from 'react';
import { markedParts } from '@/components/run/marked-parts';
import { clockTime } from '@/components/ui/clock-time';
import type { LogStore } from '@/lib/realtime/log-store';
import { fetchPhase } from '@/lib/runbook/console-steps';
import type { AttemptState } from '@/lib/runs/view';

/** Row height in pixels. It is fixed so that any line's position can be computed without measuring. */
export const rowHeight = 20;

/** Returns a row's offset from the top of the log in pixels, including the top padding. */
export const rowTop = (row: number): number => 6 + row * rowHeight;

type LogRowProps = {
  store: LogStore;
  seq: number;
  top: number;
  /** The search text, or '' if there is no search. */
  needle: string;
  /** Whether this is the current search match. */
  current: boolean;
  /** Whether the URL links to this line. */
  linked: boolean;
  /** State of the attempt that wrote the line, if any. */
  attemptState: AttemptState | undefined;
  /** Label for lines that belong to no host. */
  clusterWord: string;
  consoleWord: string;
  linkWord: string;
  onLink: (seq: number) => void;
};

/** A log line. Memoized so that appending lines doesn't re-render existing rows, whose text never changes. */
export const LogRow = memo(function LogRow(props: LogRowProps) {
  const { store, seq, top, needle, current, linked, attemptState, clusterWord, consoleWord, linkWord, onLink } = props;
  const at = store.at(seq);
  const step = store.step(seq);
  const text = store.text(seq);
  const tone = store.tone(seq);
  // The tone is guessed from keywords that also occur in success messages: "cannot reach", "no failover failed".
  const harmless = tone === 'error' && (attemptState === 'succeeded' || attemptState === 'satisfied');
  return (
    <div
      className="line"
      style={{ top }}
      data-tone={harmless ? 'plain' : tone}
      data-failing={(tone === 'error' && attemptState === 'failed') || undefined}
      data-linked={linked || undefined}
      data-seq={seq}
    >
      <a
        className="no"
        href={`#L${seq}`}
        aria-label={linkWord}
        tabIndex={-1}
        onClick={(event) => {
          event.preventDefault();
          onLink(seq);
        }}
      >
        {seq}
      </a>
      <span className="time">{`${clockTime(at)}.${String(at % 1000).padStart(3, '0')}`}</span>
      <span className="host">{store.host(seq) || (step.startsWith(`${fetchPhase}/`) ? consoleWord : clusterWord)}</span>
      <span className="step">{step.split('/')[0]}</span>
      <span className="text">
        {needle === ''
          ? text
          : markedParts(text, needle).map((part, index) =>
              part.marked ? (
                // biome-ignore lint/suspicious/noArrayIndexKey: line segments have no ID
                <mark key={index} data-current={current || undefined}>
                  {part.text}
                </mark>
              ) : (
                part.text
              ),
            )}
      </span>
    </div>
  );
});
