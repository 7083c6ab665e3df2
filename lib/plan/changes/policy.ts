import type { z } from 'zod';

/** What restarts, and the expected downtime. Texts: `review.changes.effects.<effect>`. */
export const effects = [
  'none',
  'join',
  'roles',
  'firewall',
  'vip',
  'entry',
  'controlPlane',
  'runtime',
  'podNetwork',
  'eviction',
  'addition',
  'newVolumes',
  'storage',
  'mysql',
  'migration',
  'rainbond',
] as const;
export type Effect = (typeof effects)[number];

/** Why a field can't change. Texts: `findings.plan.change.fixed.detail`. */
export const fixedReasons = [
  'identity',
  'node',
  'network',
  'apiAddress',
  'distribution',
  'encryption',
  'oneWay',
  'firewall',
  'override',
  'volumes',
  'dataFolder',
  'mysqlPort',
  'data',
] as const;
export type FixedReason = (typeof fixedReasons)[number];

/** What a change leaves behind. Texts: `findings.plan.change.risk.detail`. */
type ChangeRisk = 'volumes' | 'data' | 'images' | 'vip';

/** What must be installed for a restriction to apply: a cluster that Slipway created, or Rainbond. */
type Scope = 'cluster' | 'rainbond';

export type Verdict = { scope?: Scope | undefined } & (
  | { class: 'in-place'; effect: Effect; risk?: ChangeRisk }
  | { class: 'operation'; operation: string }
  | { class: 'fixed'; reason: FixedReason }
);

/** How a field of an installed plan may change. `from` has exceptions by the installed value; `unset` stands for absent or false. */
export type Policy = Verdict & { from?: Record<string, Verdict> };

export const inPlace = (effect: Effect, scope?: Scope): Verdict => ({ class: 'in-place', effect, scope });
export const harmless = inPlace('none');
/** Applied in place once the risk is accepted. */
export const risky = (risk: ChangeRisk, effect: Effect, scope?: Scope): Verdict => ({
  class: 'in-place',
  effect,
  risk,
  scope,
});
export const byOperation = (operation: string, scope?: Scope): Verdict => ({ class: 'operation', operation, scope });
export const fixed = (reason: FixedReason, scope?: Scope): Verdict => ({ class: 'fixed', reason, scope });
/** A switch that an install can turn on, but not off. */
export const oneWay = (effect: Effect, scope?: Scope): Policy => ({
  ...fixed('oneWay', scope),
  from: { unset: inPlace(effect) },
});

const policies = new WeakMap<z.core.$ZodType, Policy>();

/**
 * Classifies fields of the plan's schema. A policy covers everything below its field, except on a choice of modules: there it covers the switch to
 * another module, unless that module classifies its own `kind`.
 */
export function classify<S extends z.ZodRawShape>(shape: S, fields: { [K in keyof S]?: Policy }): void {
  for (const [name, field] of Object.entries(shape)) {
    const policy = fields[name];
    if (policy) policies.set(field, policy);
  }
}

export const policyOf = (field: z.core.$ZodType | undefined): Policy | undefined => field && policies.get(field);
