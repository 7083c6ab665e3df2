'use client';
import { useState } from 'react';

/**
 * Remembers the fields of each kind of a section while the form is mounted, so that switching kinds loses no input.
 *
 * @param fresh creates a kind with the schema's defaults
 */
export function useChoice<T extends { kind: string }>(current: T, fresh: (kind: T['kind']) => T) {
  const [left, setLeft] = useState<Partial<Record<string, T>>>({});
  const of = (kind: T['kind']): T => (kind === current.kind ? current : (left[kind] ?? fresh(kind)));
  /** Call this before changing the kind in the plan. */
  const leave = () => setLeft({ ...left, [current.kind]: current });
  return { of, leave };
}
