import type { AvailabilityModel } from '../model';
import type { TimelineEvent } from '../timeline';
import { formatRecovery } from './format-verdict';
import { formatCapabilities, formatHolders, formatSecondsRange } from './names';
import type { Translate } from './translate';

/** Formats an event's time ("50 s"), title ("node-2 NotReady") and description. */
export function formatTimelineEvent(
  t: Translate,
  model: AvailabilityModel,
  event: TimelineEvent,
): { when: string; title: string; text: string } {
  const back = event.back ? formatRecovery(t, model, event.back) : null;
  const { singleReplica, slowestRequestSeconds } = model.applications;
  const values = {
    ready: formatSecondsRange(t, singleReplica.stateless),
    confirm: singleReplica.statefulSet === 'confirmation' ? 'yes' : 'no',
    retry: slowestRequestSeconds ?? 0,
    hosts: formatHolders(t, model, event.hosts),
    services: formatHolders(t, model, event.services),
    capabilities: formatCapabilities(t, event.capabilities),
    count: event.hosts.length,
    // ICU select keys can't contain hyphens.
    mode: (event.mode ?? '').replace('-', ''),
    stops: event.capabilities.length === 0 ? 'none' : 'some',
    back: back ? back.act || back.text : '',
  };
  return {
    when: event.at ? formatSecondsRange(t, event.at) : t('timeline.noEnd'),
    title: t(`timeline.${event.key}.title`, values),
    text: t(`timeline.${event.key}.text`, values),
  };
}
