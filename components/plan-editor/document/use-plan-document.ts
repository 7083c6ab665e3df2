'use client';
import { useCallback, useEffect, useReducer, useRef, useState } from 'react';
import type { EditorActions, SaveOutcome } from '@/components/plan-editor/editor-actions';
import { type ActionError, offline } from '@/lib/auth/action-failure';
import type { Plan } from '@/lib/plan/schema';

/**
 * - saved: the server has the current plan.
 * - dirty: waiting for a pause in typing.
 * - saving: a request is in flight.
 * - conflict: another user saved first, and this user must choose a version.
 * - failed: the server was unreachable or rejected the plan. Retried on the next change or on request.
 */
export type SaveState =
  | { kind: 'saved'; at: number }
  | { kind: 'dirty' | 'saving' }
  | { kind: 'conflict'; theirs: Extract<SaveOutcome, { kind: 'conflict' }> }
  /** `refused`: a plan that the server rejected permanently, so retrying is pointless. */
  | ({ kind: 'failed'; refused?: Plan } & ActionError);

const refusals = new Set(['plan-text', 'invalid-input', 'credential-service', 'credential-destination']);

const pauseMs = 600;

type HistoryMove = { type: 'change'; plan: Plan; field: string; at: number } | { type: 'undo' } | { type: 'redo' };

function move(history: DocumentHistory, action: HistoryMove): DocumentHistory {
  if (action.type === 'undo') return undo(history);
  if (action.type === 'redo') return redo(history);
  return change(history, action.plan, action.field, action.at);
}

type Start = { planId: string; plan: Plan; revision: number; savedAt: number; readOnly: boolean };

/** Unsaved edits by plan ID, left over when the editor closed. Restored when it reopens in the same tab. */
const unsent = new Map<string, { plan: Plan; baseRevision: number }>();

/**
 * Holds the edited plan with undo and autosave. `onLeft` runs once the editor has unmounted and all edits are saved,
 * because the next page may be stale by then, and so is the cached editor that the Back button shows.
 */
export function usePlanDocument(start: Start, savePlan: EditorActions['savePlan'], onLeft: () => void) {
  const [history, dispatch] = useReducer(move, start.plan, startHistory);
  const [revision, setRevision] = useState(start.revision);
  const [save, setSave] = useState<SaveState>({ kind: 'saved', at: start.savedAt });
  const stored = useRef(start.plan);
  const savedAt = useRef(start.savedAt);
  if (save.kind === 'saved') savedAt.current = save.at;
  const inFlight = useRef(false);
  const plan = history.present;
  const latest = useRef(plan);
  latest.current = plan;
  const left = useRef(false);

  const write = useCallback(
    async (baseRevision: number) => {
      if (inFlight.current) return;
      inFlight.current = true;
      const sent = latest.current;
      setSave({ kind: 'saving' });
      const answer = await savePlan({ planId: start.planId, baseRevision, plan: sent }).catch(offline);
      inFlight.current = false;
      const saved = answer.ok && answer.data.kind === 'saved' ? answer.data : null;
      if (left.current) {
        if (!saved) unsent.set(start.planId, { plan: latest.current, baseRevision });
        else if (latest.current === sent) onLeft();
        else void write(saved.revision);
      }
      if (!answer.ok)
        return setSave({ kind: 'failed', ...answer.error, ...(refusals.has(answer.error.code) && { refused: sent }) });
      if (answer.data.kind === 'gone') return setSave({ kind: 'failed', code: 'plan-gone' });
      if (answer.data.kind === 'conflict') return setSave({ kind: 'conflict', theirs: answer.data });
      stored.current = sent;
      setRevision(answer.data.revision);
      // The dirty state is derived below, because a redo may restore exactly the plan that was sent.
      setSave({ kind: 'saved', at: answer.data.savedAt });
    },
    [savePlan, start.planId, onLeft],
  );

  // Save pending edits if the user navigates away before the debounce timer fires.
  const leave = useRef(() => {});
  leave.current = () => {
    if (start.readOnly) return;
    if (latest.current === stored.current) {
      // Wait until React has finished unmounting the page.
      if (revision !== start.revision) setTimeout(onLeft);
    } else if (save.kind === 'conflict') unsent.set(start.planId, { plan: latest.current, baseRevision: revision });
    else void write(revision);
  };
  useEffect(() => {
    left.current = false;
    const kept = unsent.get(start.planId);
    unsent.delete(start.planId);
    if (kept && !start.readOnly) {
      dispatch({ type: 'change', plan: kept.plan, field: '', at: Date.now() });
      setRevision(kept.baseRevision);
    }
    return () => {
      left.current = true;
      leave.current();
    };
  }, [start.planId, start.readOnly]);

  const refused = save.kind === 'failed' ? save.refused : undefined;
  // An undo may return to the stored plan, which needs no save.
  if (refused && plan === stored.current) setSave({ kind: 'saved', at: savedAt.current });

  // Pause autosave until a conflict is resolved, because saving would only conflict again.
  const waits = save.kind === 'conflict' || save.kind === 'saving' || refused === plan || start.readOnly;
  useEffect(() => {
    if (waits || plan === stored.current) return;
    const timer = setTimeout(() => void write(revision), pauseMs);
    return () => clearTimeout(timer);
  }, [plan, revision, waits, write]);

  const unsaved = plan !== stored.current && !start.readOnly;
  useEffect(() => {
    if (!unsaved) return;
    const warn = (event: BeforeUnloadEvent) => event.preventDefault();
    window.addEventListener('beforeunload', warn);
    return () => window.removeEventListener('beforeunload', warn);
  }, [unsaved]);

  const edit = useCallback((next: (plan: Plan) => Plan, field = '') => {
    dispatch({ type: 'change', plan: next(latest.current), field, at: Date.now() });
  }, []);

  return {
    plan,
    revision,
    save: unsaved && save.kind === 'saved' ? ({ kind: 'dirty' } as const) : save,
    canUndo: history.past.length > 0,
    canRedo: history.future.length > 0,
    edit,
    undo: useCallback(() => dispatch({ type: 'undo' }), []),
    redo: useCallback(() => dispatch({ type: 'redo' }), []),
    /** Saves immediately, skipping the debounce. */
    saveNow: useCallback(() => write(revision), [write, revision]),
    /** Resolves a conflict by loading the other user's version. Undo restores the local edits. */
    loadTheirs: useCallback((theirs: Extract<SaveOutcome, { kind: 'conflict' }>) => {
      stored.current = theirs.plan;
      dispatch({ type: 'change', plan: theirs.plan, field: '', at: Date.now() });
      setRevision(theirs.revision);
      setSave({ kind: 'saved', at: theirs.at });
    }, []),
    /** Resolves a conflict by saving the local version as the next revision. The other stays in the history. */
    keepMine: useCallback(
      (theirs: Extract<SaveOutcome, { kind: 'conflict' }>) => {
        setRevision(theirs.revision);
        void write(theirs.revision);
      },
      [write],
    ),
  };
}

type PlanDocument = ReturnType<typeof usePlanDocument>;
export type EditPlan = PlanDocument['edit'];

/** In-memory undo history. A new change clears the redo stack. Edits of one field within a second are merged. */
export type DocumentHistory = {
  past: Plan[];
  present: Plan;
  future: Plan[];
  /** Field and time of the last change, used to merge typing. Null after undo, redo or a change without a field. */
  last: { field: string; at: number } | null;
};

const foldMs = 1000;
const kept = 200;

export function startHistory(plan: Plan): DocumentHistory {
  return { past: [], present: plan, future: [], last: null };
}

/**
 * @param field the field being typed in, or '' for a change that is never merged
 * @param at time in milliseconds
 */
export function change(history: DocumentHistory, plan: Plan, field: string, at: number): DocumentHistory {
  if (plan === history.present) return history;
  const folds = field !== '' && history.last?.field === field && at - history.last.at < foldMs;
  return {
    past: folds ? history.past : [...history.past, history.present].slice(-kept),
    present: plan,
    future: [],
    last: field === '' ? null : { field, at },
  };
}

export function undo(history: DocumentHistory): DocumentHistory {
  const before = history.past.at(-1);
  if (!before) return history;
  return { past: history.past.slice(0, -1), present: before, future: [history.present, ...history.future], last: null };
}

export function redo(history: DocumentHistory): DocumentHistory {
  const [next, ...future] = history.future;
  if (!next) return history;
  return { past: [...history.past, history.present], present: next, future, last: null };
}
