'use client';
import Button from '@mui/material/Button';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { type Dispatch, type ReactNode, type SetStateAction, useEffect, useState } from 'react';
import { PlanDiff } from '@/components/plan-editor/document/plan-diff';
import { Topology } from '@/components/topology/topology';
import type { EditPlan } from '@/components/topology/topology-props';
import { useHostFailureNotes } from '@/components/topology/use-losses';
import { Notice } from '@/components/ui/notice';
import { modelPartsForNode } from '@/components/what-if/diagram-parts';
import { EventStrip } from '@/components/what-if/event-strip';
import { type SimulatedFailures, toggle } from '@/components/what-if/failing';
import { useOutcome } from '@/components/what-if/use-outcome';
import { VerdictPanel } from '@/components/what-if/verdict-panel';
import { WhatIfBar } from '@/components/what-if/what-if-bar';
import type { AvailabilityModel } from '@/lib/plan/availability/model';
import type { FactsByHost } from '@/lib/plan/facts';
import type { Plan } from '@/lib/plan/schema';

const Columns = styled('main')({
  flex: 1,
  minHeight: 0,
  display: 'flex',
  '& .left': { flex: 1, minWidth: 0, minHeight: 0, display: 'flex', flexDirection: 'column' },
  '& .stage': { flex: 1, minHeight: 0, position: 'relative' },
});

export type WhatIfViewProps = {
  plan: Plan;
  model: AvailabilityModel;
  facts: FactsByHost;
  failing: SimulatedFailures;
  onFailing: Dispatch<SetStateAction<SimulatedFailures>>;
  onLeave: () => void;
  /** URL of the shareable page. */
  share: string;
  /** Edits the plan. Omitted when the plan is read-only. */
  edit?: EditPlan;
  undo: () => void;
  status?: ReactNode;
  notices?: ReactNode;
};

/** Simulates host, failure domain and service failures, and shows the outages with their causes and remedies. */
export function WhatIfView(props: WhatIfViewProps) {
  const { plan, model, facts, failing, onFailing, onLeave, share, edit, undo, status, notices } = props;
  const { states, ...outcome } = useOutcome(model, failing);
  const losses = useHostFailureNotes(plan);
  const [tried, setTried] = useState<{ title: string; before: Plan; after: Plan } | null>(null);
  useEscape(onLeave);
  return (
    <>
      <WhatIfBar
        {...{ model, failing, share, onLeave, status }}
        onChange={onFailing}
        onToggle={(part) => onFailing((now) => toggle(model, now, [part]))}
      />
      <Columns>
        <div className="left">
          <div className="stage">
            <Topology
              plan={plan}
              mode="what-if"
              facts={facts}
              losses={losses}
              states={failing.parts.length > 0 ? states : undefined}
              onToggleFailure={(id) => onFailing((now) => toggle(model, now, modelPartsForNode(plan, id)))}
            />
          </div>
          <EventStrip model={model} events={outcome.events} />
        </div>
        <VerdictPanel
          {...{ plan, model, facts, failing, outcome, onFailing }}
          onTry={
            edit &&
            ((remedy, title) => {
              setTried({ title, before: plan, after: remedy.plan });
              edit(() => remedy.plan);
            })
          }
          notices={
            <>
              {notices}
              {tried && tried.after === plan && <TriedNotice {...tried} onUndo={undo} />}
            </>
          }
        />
      </Columns>
    </>
  );
}

/** Escape exits the simulation, even when a card has focus. Open menus and dialogs close first. */
function useEscape(onLeave: () => void): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape' || event.isComposing) return;
      if (event.target instanceof Element && event.target.closest('[role="menu"], [role="dialog"]')) return;
      event.preventDefault();
      onLeave();
    };
    // Use the capture phase, because the diagram consumes Escape to clear its selection.
    window.addEventListener('keydown', onKey, { capture: true });
    return () => window.removeEventListener('keydown', onKey, { capture: true });
  }, [onLeave]);
}

type TriedNoticeProps = { title: string; before: Plan; after: Plan; onUndo: () => void };

/** Shows the remedy that was just applied, with its diff and an undo button. */
function TriedNotice({ title, before, after, onUndo }: TriedNoticeProps) {
  const t = useTranslations('what-if.tried');
  const [shown, show] = useState(false);
  return (
    <div style={{ marginTop: 12 }}>
      <Notice
        title={t('title', { remedy: title })}
        acts={
          <>
            <Button sx={small} onClick={onUndo}>
              {t('undo')}
            </Button>
            <Button variant="text" sx={small} aria-expanded={shown} onClick={() => show(!shown)}>
              {t(shown ? 'hide' : 'show')}
            </Button>
          </>
        }
      >
        {t('text')}
      </Notice>
      {shown && (
        <div style={{ marginTop: 8, maxHeight: 180, overflowY: 'auto' }}>
          <PlanDiff before={before} after={after} />
        </div>
      )}
    </div>
  );
}

const small = { height: 28, fontSize: 12, px: 2.5 };
