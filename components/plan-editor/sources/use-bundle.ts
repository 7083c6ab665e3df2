'use client';
import { useCallback, useEffect, useMemo, useState } from 'react';
import type { BundleReadResult } from '@/lib/plan/images/bundle-reading';
import type { EditorActions } from '../editor-actions';

const pauseMs = 600;

type Read = { folder: string; reading: BundleReadResult | null; error: string | null };

/** Reads the bundle folder on Slipway's machine, debounced while the user types its path. */
export function useBundle(folder: string, start: BundleReadResult | null, readBundle: EditorActions['readBundle']) {
  const [read, setRead] = useState<Read | null>(start && { folder: start.folder, reading: start, error: null });
  const [round, setRound] = useState(0);
  const current = read?.folder === folder ? read : null;
  const wanted = folder !== '' && current === null;

  // biome-ignore lint/correctness/useExhaustiveDependencies: a new round refetches the same folder
  useEffect(() => {
    if (!wanted) return;
    let latest = true;
    const timer = setTimeout(async () => {
      const answer = await readBundle({ folder }).catch(() => null);
      if (!latest) return;
      if (answer?.ok) setRead({ folder, reading: answer.data, error: null });
      else setRead({ folder, reading: null, error: answer ? answer.error.code : 'offline' });
    }, pauseMs);
    return () => {
      latest = false;
      clearTimeout(timer);
    };
  }, [folder, wanted, round, readBundle]);

  const reading = current?.reading ?? null;
  const error = current?.error ?? null;
  const readAgain = useCallback(() => {
    setRead(null);
    setRound((before) => before + 1);
  }, []);
  return useMemo(() => ({ reading, error, busy: wanted, readAgain }), [reading, error, wanted, readAgain]);
}
