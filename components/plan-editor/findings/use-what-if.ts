'use client';
import { useSearchParams } from 'next/navigation';
import { type SetStateAction, useCallback, useEffect, useMemo, useRef } from 'react';
import { emptySimulation, type SimulatedFailures } from '@/components/what-if/failing';
import { parseSimulatedFailures, simulationUrlParameters } from '@/components/what-if/failing-address';
import type { AvailabilityModel } from '@/lib/plan/availability/model';
import type { PlanSection } from '@/lib/plan/schema';
import { planEditorUrl, whatIfPageUrl } from '../editor-address';

/**
 * Stores the simulated failures in the URL, so that they survive a reload and can be linked to. Only entering and
 * leaving the simulation add history entries, so Back exits it. Updates read the URL directly, because a second click
 * may come before the next render.
 */
export function useWhatIf(planId: string, section: PlanSection, model: AvailabilityModel) {
  const search = useSearchParams();
  const failing = useMemo(() => parseSimulatedFailures(model, search), [model, search]);
  const inside = failing !== null;
  const wasInside = useRef(false);
  useEffect(() => {
    if (inside) wasInside.current = true;
  }, [inside]);
  const show = useCallback(
    (change: SetStateAction<SimulatedFailures>) => {
      const now = parseSimulatedFailures(model, new URLSearchParams(window.location.search));
      const next = typeof change === 'function' ? change(now ?? emptySimulation) : change;
      const address = planEditorUrl(planId, section, simulationUrlParameters(model, next));
      if (now) window.history.replaceState(null, '', address);
      else window.history.pushState(null, '', address);
    },
    [planId, section, model],
  );
  const leave = useCallback(
    () => window.history.pushState(null, '', planEditorUrl(planId, section)),
    [planId, section],
  );
  const share = failing ? whatIfPageUrl(planId, simulationUrlParameters(model, failing)) : '';
  return { failing, show, leave, share, returned: !inside && wasInside.current };
}
