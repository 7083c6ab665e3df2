import { assess } from '@/lib/plan/availability/assess';
import { type FailureMode, failureModes, failureOf, hostsOfDomain } from '@/lib/plan/availability/failure';
import { headlineOf } from '@/lib/plan/availability/headline';
import { isLastingOutage } from '@/lib/plan/availability/lasting';
import { type AvailabilityModel, modelOf } from '@/lib/plan/availability/model';
import type { HostOrServiceId } from '@/lib/plan/availability/requirement';
import { ruleSources } from '@/lib/plan/availability/rules';
import { analyzeFaultTolerance } from '@/lib/plan/availability/survives';
import type { Affected, Verdict } from '@/lib/plan/availability/verdict';
import { formatHeadline } from '@/lib/plan/availability/words/format-headline';
import {
  formatAvailabilityRule,
  formatCaution,
  formatComponentCounts,
  formatRecovery,
  formatVerdictState,
} from '@/lib/plan/availability/words/format-verdict';
import { formatCommaList, formatDomain, formatHolder, formatHolders } from '@/lib/plan/availability/words/names';
import { findDomainByLabel } from '@/lib/plan/network/domain-name';
import { type Command, type CommandContext, exitCodes, UnreadableError } from '../command';
import { readFacts, readPlan } from '../read-files';

/**
 * Prints a plan's fault tolerance. With failed hosts, domains or services, prints each capability's state with its rule
 * and source.
 */
const command: Command = {
  arguments: 1,
  options: {
    json: { type: 'boolean' },
    fail: { type: 'string', multiple: true },
    mode: { type: 'string' },
    facts: { type: 'string' },
  },
  async run(context, [file = ''], options) {
    const mode = modeOf(context, options.mode);
    const { plan } = await readPlan(context, file);
    const facts = typeof options.facts === 'string' ? await readFacts(context, options.facts) : {};
    const model = modelOf(plan, facts);
    const failed = (Array.isArray(options.fail) ? options.fail : []).map((name) => failedBy(context, model, name));
    const failure = failureOf(
      model,
      failed.flatMap(({ holders }) => holders),
      mode,
    );
    const verdicts = assess(model, failure);
    const found = analyzeFaultTolerance(model);
    const words = wordsOf(context);
    const headline = formatHeadline(words, model, headlineOf(model, found));
    const said = verdicts.map((verdict) => spoken(context, model, verdict));
    if (options.json) {
      const names = failed.map(({ name }) => name);
      context.print(
        JSON.stringify(
          { plan: plan.name, file, headline, failed: names, mode, verdicts: said, survives: found },
          null,
          2,
        ),
      );
    } else {
      const { title: first, text: second } = headline;
      context.print(second === '' ? first : context.translate('ui.sentences', { first, second }));
      if (failed.length > 0) {
        // Failure modes apply only to hosts. Anything else is described as unreachable.
        const how = Object.keys(failure.hosts).length === 0 ? 'reach' : mode.replace('-', '');
        const names = formatCommaList(
          words,
          failed.map(({ shown }) => shown),
        );
        context.print(`\n${context.translate('cli.availability.failed', { names, mode: how })}`);
      }
      for (const line of said.flatMap((verdict) => linesOf(context, verdict))) context.print(line);
    }
    // An outage of Slipway itself doesn't count: the cluster runs without it.
    const out = verdicts.some(
      (verdict) => !['slipway', 'uploads'].includes(verdict.capability) && isLastingOutage(verdict),
    );
    return out ? exitCodes.blocked : exitCodes.done;
  },
};
export default command;

function modeOf(context: CommandContext, asked: unknown): FailureMode {
  const mode = failureModes.find((each) => each === (asked ?? 'powered-off'));
  if (mode) return mode;
  const values = { option: '--mode', found: String(asked), needed: failureModes.join(', ') };
  throw new UnreadableError(context.translate('cli.optionValue', values));
}

const idsOf = (found: { id: HostOrServiceId }[]): HostOrServiceId[] => found.map(({ id }) => id);

type Failed = { name: string; shown: string; holders: HostOrServiceId[] };

/** Resolves a `--fail` value: a host name, a failure domain's name or display name, a service ID or a VIP. */
function failedBy(context: CommandContext, model: AvailabilityModel, name: string): Failed {
  const hosts = model.hosts.filter((host) => host.name === name).map(({ id }) => id);
  if (hosts.length > 0) return { name, shown: name, holders: hosts };
  const domain = findDomainByLabel(model.domains, name);
  const inside = domain ? hostsOfDomain(model, domain.name) : [];
  if (domain && inside.length > 0) return { name, shown: formatDomain(wordsOf(context), domain), holders: inside };
  const services = [...model.services.map(({ id }) => id), ...Object.keys(model.onHosts)];
  if (services.includes(name)) return { name, shown: name, holders: [name] };
  const vips = model.services.filter(({ address }) => address !== '' && address === name.replace(/^VIP\s+/i, ''));
  if (vips.length > 0)
    return { name, shown: formatHolders(wordsOf(context), model, idsOf(vips)), holders: idsOf(vips) };
  const known = [...model.hosts.map((host) => host.name), ...model.hosts.map((host) => host.domain), ...services];
  const needed = [...new Set(known)].filter((each) => each !== '').join(', ');
  throw new UnreadableError(context.translate('cli.availability.unknown', { found: name, needed }));
}

function wordsOf({ translate }: CommandContext) {
  return (key: string, values?: Record<string, string | number>) => translate(`availability.${key}`, values);
}

type Spoken = ReturnType<typeof spoken>;

/** Adds translated messages to a verdict, for both JSON and text output. */
function spoken(context: CommandContext, model: AvailabilityModel, verdict: Verdict) {
  const t = wordsOf(context);
  const reason = (affected: Affected) => ({
    rule: affected.rule,
    text: formatAvailabilityRule(t, affected),
    numbers: formatComponentCounts(t, affected),
    lost: affected.lost.map((holder) => formatHolder(t, model, holder)),
    source: t(`sources.${ruleSources[affected.rule]}`),
  });
  return {
    capability: verdict.capability,
    title: t(`capabilities.${verdict.capability}`),
    state: verdict.state,
    certain: verdict.certain,
    text: formatVerdictState(t, verdict),
    declared: verdict.declared.map((holder) => formatHolder(t, model, holder)),
    reasons: verdict.affected.map(reason),
    standing: verdict.standing.map((standing) => formatComponentCounts(t, standing)),
    back: formatRecovery(t, model, verdict.back),
    cautions: verdict.cautions.map((caution) => formatCaution(t, model, caution)),
  };
}

function linesOf(context: CommandContext, verdict: Spoken): string[] {
  const [worst] = verdict.reasons;
  const numbers = worst?.numbers ?? verdict.standing[0] ?? '';
  const head = `${verdict.title}: ${verdict.text}${numbers ? ` (${numbers})` : ''}`;
  const back = verdict.state === 'up' ? [] : [verdict.back.text, verdict.back.act].filter((text) => text !== '');
  const source = worst
    ? [`${worst.text} ${context.translate('cli.availability.source', { source: worst.source })}`]
    : [];
  return [head, ...[...source, ...back, ...verdict.cautions].map((text) => `    ${text}`)];
}
