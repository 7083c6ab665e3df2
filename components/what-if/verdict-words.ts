import { isHost } from '@/lib/plan/availability/holders';
import { type AvailabilityModel, capabilityOf } from '@/lib/plan/availability/model';
import type { CapabilityId, ComponentId } from '@/lib/plan/availability/requirement';
import type { RequirementStatus, Verdict } from '@/lib/plan/availability/verdict';
import { formatComponentCounts, formatRecovery } from '@/lib/plan/availability/words/format-verdict';
import { formatHolders } from '@/lib/plan/availability/words/names';
import type { Translate } from '@/lib/plan/availability/words/translate';

/** The main component to count for a capability that depends on several. */
const counted: Partial<Record<CapabilityId, ComponentId>> = {
  'kubernetes-api': 'api-server',
  'application-entry': 'gateway',
  builds: 'builder',
  registry: 'image-hub',
  'rainbond-console': 'console-pod',
};

/** Formats the counts of a capability's most affected or main component. Returns '' if there is no such component. */
export function formatVerdictCounts(t: Translate, model: AvailabilityModel, verdict: Verdict): string {
  const [worst] = verdict.affected;
  if (worst && verdict.state !== 'up') return formatComponentCounts(t, worst);
  const standing = toldFirst(verdict);
  if (standing && !declaredOnly(model, verdict)) return formatComponentCounts(t, standing);
  return verdict.declared.length > 0 ? t('restsOn', { services: formatHolders(t, model, verdict.declared) }) : '';
}

const toldFirst = ({ capability, standing }: Verdict): RequirementStatus | undefined =>
  standing.find(({ component }) => component === counted[capability]) ?? standing[0];

/** Formats the recovery time, or a "declared" label if the capability is up and depends only on external services. */
export function formatVerdictRecovery(t: Translate, model: AvailabilityModel, verdict: Verdict): string {
  const declared = verdict.state === 'up' && declaredOnly(model, verdict);
  return declared ? t('declared') : formatRecovery(t, model, verdict.back).text;
}

/** Whether the capability depends only on external services. */
function declaredOnly(model: AvailabilityModel, { capability, declared }: Verdict): boolean {
  const requirements = capabilityOf(model, capability)?.requirements ?? [];
  return declared.length > 0 && !requirements.some(({ holders }) => holders.some(isHost));
}

/** Returns the remaining and total worker vCPUs; null while a worker's facts are unknown. */
export function cpusLeft(model: AvailabilityModel, verdict: Verdict): { left: number; all: number } | null {
  if (verdict.capability !== 'scheduling') return null;
  const workers = model.hosts.filter(({ worker }) => worker);
  if (workers.length === 0 || workers.some(({ cpus }) => cpus === null)) return null;
  const lost = new Set(verdict.affected.flatMap((each) => (each.component === 'worker' ? each.lost : [])));
  const sum = (hosts: typeof workers) => hosts.reduce((total, { cpus }) => total + (cpus ?? 0), 0);
  return { left: sum(workers.filter(({ id }) => !lost.has(id))), all: sum(workers) };
}
