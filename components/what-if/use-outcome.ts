'use client';
import { useTranslations } from 'next-intl';
import { useMemo } from 'react';
import type { NodeStates } from '@/components/topology/node-state';
import { assess } from '@/lib/plan/availability/assess';
import type { AvailabilityModel } from '@/lib/plan/availability/model';
import { timeline } from '@/lib/plan/availability/timeline';
import { formatComponentCounts, formatVerdictState } from '@/lib/plan/availability/words/format-verdict';
import { formatCapabilities, formatHolders, formatSecondsRange } from '@/lib/plan/availability/words/names';
import { type DiagramStateLabels, diagramStates, type Outcome } from './diagram-states';
import { failureFrom, type SimulatedFailures } from './failing';
import type { HostLine } from './host-line';

/** Computes a failure's effects on a plan, and the translated diagram states. */
export function useOutcome(model: AvailabilityModel, failing: SimulatedFailures): Outcome & { states: NodeStates } {
  const t = useTranslations('availability');
  const own = useTranslations('what-if');
  return useMemo(() => {
    const failure = failureFrom(model, failing);
    const outcome = { failure, verdicts: assess(model, failure), events: timeline(model, failure) };
    const words: DiagramStateLabels = {
      host: (line) => own(`host.${line.key}`, hostValues(line)),
      verdict: (verdict) => {
        const [worst] = verdict.affected;
        return worst ? formatComponentCounts(t, worst) : formatVerdictState(t, verdict);
      },
    };
    return { ...outcome, states: diagramStates(model, failing, outcome, words) };

    function hostValues(line: HostLine): Record<string, string> {
      if (line.key === 'stops') return { capabilities: formatCapabilities(t, line.capabilities) };
      if (line.key === 'takes') return { time: line.event.at ? formatSecondsRange(t, line.event.at) : '' };
      return line.key === 'carries' ? { hosts: formatHolders(t, model, line.hosts) } : {};
    }
  }, [model, failing, t, own]);
}
