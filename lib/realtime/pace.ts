import { flushSync } from 'react-dom';

/** A picture that takes longer is felt as a stutter, milliseconds. */
const slowMs = 50;
/** After such a picture the page rests so many times as long. */
const restFactor = 15;
const longestRestMs = 3_000;
/** What a person has asked for comes within this time, and is drawn without a rest. */
const answerMs = 2_000;

/** Calls back before the next picture is drawn, or a little later in a tab that draws none. */
export type FrameScheduler = (callback: () => void) => void;

export const nextFrame: FrameScheduler = (callback) => {
  // A hidden tab gets no animation frames; its log must go on and its batches must be acknowledged.
  if (typeof document === 'undefined' || document.hidden) setTimeout(callback, 100);
  else requestAnimationFrame(callback);
};

/**
 * Draws what changes by itself (lines, views, the clock) in one picture, and rests after a slow one. On a weak processor, as of a remote
 * desktop, a live page would otherwise take all of it, and answer no click.
 *
 * @param draw makes the changes, and has drawn them when it returns
 */
export function pacer(frame: FrameScheduler, draw: (changes: () => void) => void) {
  const waiting = new Set<() => void>();
  let busy = false;
  let rest: ReturnType<typeof setTimeout> | undefined;
  let askedAt = Number.NEGATIVE_INFINITY;
  const next = () => {
    clearTimeout(rest);
    rest = undefined;
    busy = waiting.size > 0;
    if (busy) frame(picture);
  };
  const picture = () => {
    const began = performance.now();
    const changes = [...waiting];
    waiting.clear();
    // It runs once the browser has laid out and painted.
    setTimeout(() => {
      const took = performance.now() - began;
      if (took < slowMs || began < askedAt + answerMs) next();
      else rest = setTimeout(next, Math.min(took * restFactor, longestRestMs));
    });
    draw(() => {
      for (const change of changes) change();
    });
  };
  return {
    paced(change: () => void): void {
      waiting.add(change);
      if (!busy) next();
    },
    /** A person has pressed something. */
    wake(): void {
      askedAt = performance.now();
      if (rest) next();
    },
  };
}

const ofPage = pacer(nextFrame, flushSync);
if (typeof document !== 'undefined')
  for (const input of ['click', 'keydown']) addEventListener(input, ofPage.wake, true);
export const { paced } = ofPage;

/** For values that replace each other: however long no picture is drawn, only the last one is kept. */
export function pacedLast<Value>(show: (value: Value) => void, pace: FrameScheduler = paced): (value: Value) => void {
  let last: Value;
  const change = () => show(last);
  return (value) => {
    last = value;
    pace(change);
  };
}
