'use client';
import { useCallback, useEffect, useState } from 'react';
import type { SourceKind } from '@/lib/plan/sources/source-kind';

/** Result of partial test downloads from one source. All sources are tested with the same files. */
export type MeasuredSource = { name: SourceKind; answered: number; milliseconds: number };
/** `measured` is sorted best first. */
export type SourceMeasure = { questions: number; measured: MeasuredSource[] };

type State = { kind: 'none' | 'asking' | 'failed' } | ({ kind: 'done' } & SourceMeasure);

/** Measurements by endpoint URL, cached for the lifetime of the tab. */
const asked = new Map<string, Promise<State>>();

async function ask(url: string): Promise<State> {
  try {
    const response = await fetch(url, { method: 'POST' });
    return response.ok ? { kind: 'done', ...((await response.json()) as SourceMeasure) } : { kind: 'failed' };
  } catch {
    return { kind: 'failed' };
  }
}

/** Measures the download sources from Slipway's machine. With `byItself`, measures once automatically. */
export function useMeasuredSources(url: string, byItself: boolean) {
  const [state, setState] = useState<State>({ kind: 'none' });
  const follow = useCallback((answer: Promise<State>) => {
    setState({ kind: 'asking' });
    void answer.then(setState);
  }, []);
  const measure = useCallback(() => {
    const answer = ask(url);
    asked.set(url, answer);
    follow(answer);
  }, [url, follow]);
  useEffect(() => {
    const before = asked.get(url);
    if (before) follow(before);
    else if (byItself) measure();
  }, [url, byItself, follow, measure]);
  return { state, measure };
}
