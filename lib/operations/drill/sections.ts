import type { Component } from '@/lib/cluster/applications/component';
import type { AvailabilityModel } from '@/lib/plan/availability/model';
import type { Plan } from '@/lib/plan/schema';
import { withAffectedApplications } from '../affected-applications';
import type { ReviewMessage, Section } from '../prepared';
import type { DrillBlocker } from './candidates';
import { capabilitiesLostWithHost, predict, probesOf } from './predict';
import { predictUrl } from './urls';

const hasWorker = ({ hosts }: AvailabilityModel, names: string[]) =>
  hosts.some(({ name, worker }) => worker && names.includes(name));

/** Risks that the user must accept before these hosts are disconnected. */
export function drillRisks(
  model: AvailabilityModel,
  names: string[],
  { localClaims, backedUp }: { localClaims: string[]; backedUp: boolean },
): ReviewMessage[] {
  const down = new Set(names.flatMap((name) => capabilitiesLostWithHost(model, name)));
  const below = [...down].map((id) => ({ text: `availability.capabilities.${id}` }));
  return [
    ...(backedUp ? [] : [{ text: 'risk.no-backup' }]),
    ...(localClaims.length > 0 ? [{ text: 'risk.local-volumes', values: { names: localClaims } }] : []),
    ...(below.length > 0 ? [{ text: 'risk.down', below }] : []),
  ];
}

type Chosen = {
  names: string[];
  skipped: { name: string; obstacle: DrillBlocker }[];
  minutes: number;
  risks: ReviewMessage[];
  urls: string[];
  components: Component[] | null;
  /** False until a cluster from an earlier release has been installed again. */
  gatewayRetries: boolean;
};

function urlLine(url: string, { components, names }: Chosen): ReviewMessage {
  const { components: serving, predicted } = predictUrl(components ?? [], url, names);
  const downtime =
    typeof predicted === 'number'
      ? { text: 'predicted.seconds', values: { seconds: predicted } }
      : { text: `predicted.${predicted === 'unknown' ? 'none' : predicted}` };
  return { text: serving.length > 0 ? 'url' : 'unmatchedUrl', values: { url, names: serving }, below: [downtime] };
}

function replicatedLine({ applications }: AvailabilityModel, { gatewayRetries }: Chosen): ReviewMessage {
  const seconds = gatewayRetries ? applications.slowestRequestSeconds : null;
  const requests = {
    text: seconds === null ? 'applications.hanging' : 'applications.retried',
    values: { seconds: seconds ?? applications.staleEndpointSeconds },
  };
  return { text: 'applications.replicated', below: [requests] };
}

/** Moving pods is the failover that a drill tests, so it needs no acceptance. */
function evictionLines(model: AvailabilityModel, { names, minutes }: Chosen): ReviewMessage[] {
  const seconds = model.times.evictionSeconds;
  return hasWorker(model, names) && seconds < minutes * 60 ? [{ text: 'what.moves', values: { seconds } }] : [];
}

export function drillSections(plan: Plan, model: AvailabilityModel, chosen: Chosen): Section[] {
  const { names, skipped, minutes, risks, urls, components } = chosen;
  const predictions = probesOf(plan).map((probe): ReviewMessage => {
    const all = names.map((name) => predict(plan, model, name, probe));
    const worst = (['stays-down', 'unknown'] as const).find((kind) => all.includes(kind));
    const seconds = Math.max(0, ...all.filter((each) => typeof each === 'number'));
    return { text: `probes.${probe}.name`, below: [{ text: `predicted.${worst ?? 'seconds'}`, values: { seconds } }] };
  });
  const steps = (...keys: string[]) => keys.map((key) => ({ text: `what.${key}`, values: { minutes } }));
  const sections: Section[] = [
    { title: { text: 'risks' }, lines: risks },
    {
      title: { text: 'happens', values: { names } },
      lines: [...steps('check', 'probes', 'cut'), ...evictionLines(model, chosen), ...steps('undo', 'report')],
      inOrder: true,
    },
    {
      title: { text: 'expected' },
      lines: [...predictions, ...(hasWorker(model, names) ? [replicatedLine(model, chosen)] : [])],
    },
    { title: { text: 'urls' }, lines: urls.map((url) => urlLine(url, chosen)) },
    {
      title: { text: 'skipped' },
      lines: skipped.map(({ name, obstacle }) => ({ text: `refused.${obstacle}`, values: { host: name } })),
    },
  ];
  const filled = sections.filter(({ lines }) => lines.length > 0);
  return withAffectedApplications(filled, components, 'cut-off', names);
}
