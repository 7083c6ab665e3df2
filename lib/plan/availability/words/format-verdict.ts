import type { AvailabilityModel } from '../model';
import type { Affected, Caution, Recovery, RequirementStatus, Verdict } from '../verdict';
import { formatHolders, formatSecondsRange } from './names';
import type { Translate } from './translate';

/** Formats an availability state, such as "down" or "may be down". */
export const formatVerdictState = (t: Translate, { state, certain }: Pick<Verdict, 'state' | 'certain'>): string =>
  t(`${certain ? 'states' : 'may'}.${state}`);

/** The rule's message, filled in with this plan's counts. */
export const formatAvailabilityRule = (t: Translate, { rule, alive, of, need, values }: Affected): string =>
  t(`rules.${rule}`, { ...values, alive, of, need });

/** Formats a component's counts, such as "2 of 3 members, quorum 2". */
export const formatComponentCounts = (
  t: Translate,
  { component, alive, of, need }: Pick<Affected | RequirementStatus, 'component' | 'alive' | 'of' | 'need'>,
): string => t(`numbers.${component}`, { alive, of, need });

/** Describes the recovery. `act` is the operator's task, or '' if there is none. */
export function formatRecovery(t: Translate, model: AvailabilityModel, back: Recovery): { text: string; act: string } {
  const act = (hosts: string[]) =>
    'act' in back ? t(`acts.${back.act}`, { hosts: formatHolders(t, model, hosts) }) : '';
  switch (back.kind) {
    case 'none':
      return { text: t('back.none'), act: '' };
    case 'seconds':
      return { text: t('back.seconds', { time: formatSecondsRange(t, back) }), act: '' };
    case 'hosts': {
      const hosts = formatHolders(t, model, back.hosts);
      return { text: t(`back.${back.mode}`, { hosts, count: back.count, all: back.hosts.length }), act: '' };
    }
    case 'declared':
      return {
        text: t('back.declared', { services: formatHolders(t, model, back.services) }),
        act: t('acts.mend-service'),
      };
    case 'person':
    case 'never':
      return { text: t(`back.${back.kind}`), act: act(back.hosts) };
  }
}

export const formatCaution = (t: Translate, model: AvailabilityModel, { key, hosts }: Caution): string =>
  t(`cautions.${key}`, { hosts: formatHolders(t, model, hosts) });
