import { type CheckContext, finding, type Outcome } from '../../check';

/** Lowers a risk to a warning for a cluster that already uses the service, so that its install can run again. */
export const warnIfInstalled = (outcome: Outcome, { installedOn = [] }: Pick<CheckContext, 'installedOn'>): Outcome =>
  outcome.state === 'finding' && outcome.risk && installedOn.length > 0
    ? finding('warn', outcome.values, outcome.evidence)
    : outcome;
