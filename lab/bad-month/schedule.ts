import { defaultSeeds, drawEvents, formatEvent, type MonthEvent, parseEvent } from './draw';

/** `setting` is the variable that selects these events, and `from` is the number of the first one to run. */
export type Schedule = { name: string; setting: string; events: MonthEvent[]; from: number };

const wordsOf = (text = '') => text.split(/[\s,]+/).filter(Boolean);

/** Reads the scenario's variables (docs/develop/bad-month.md). @throws Error if they are invalid */
export function schedulesOf(env: Record<string, string | undefined>): Schedule[] {
  const seeds = [...new Set(wordsOf(env.SLIPWAY_E2E_SEED))];
  const listed = wordsOf(env.SLIPWAY_E2E_EVENTS);
  if (seeds.length > 0 && listed.length > 0) throw new Error('Set SLIPWAY_E2E_SEED or SLIPWAY_E2E_EVENTS, not both');
  const ofSeed = (seed: string) => ({
    name: `seed ${seed}`,
    setting: `SLIPWAY_E2E_SEED=${seed}`,
    events: drawEvents(seed),
  });
  const all =
    listed.length > 0
      ? [{ name: 'listed events', setting: `SLIPWAY_E2E_EVENTS=${listed.join()}`, events: listed.map(parseEvent) }]
      : (seeds.length > 0 ? seeds : defaultSeeds).map(ofSeed);
  const from = Number(env.SLIPWAY_E2E_FROM || 1);
  const count = all[0]?.events.length ?? 0;
  if (!Number.isInteger(from) || from < 1 || from > count)
    throw new Error(`SLIPWAY_E2E_FROM is '${env.SLIPWAY_E2E_FROM}': use a number from 1 to ${count}`);
  return all.map((each, index) => ({ ...each, from: index === 0 ? from : 1 }));
}

/** Lists the events, and the commands that replay them. @param plan URL of the plan if the cluster is kept */
export function failureReport({ name, setting, events }: Schedule, failed: number, plan?: string): string {
  const command = './slipway test lab e2e/bad-month.lab.spec.ts';
  return [
    `bad-month failed in event ${failed} of ${name}:`,
    ...events.map((event, index) => `${index + 1 === failed ? '>' : ' '} ${index + 1}. ${formatEvent(event)}`),
    `Replay on new hosts: SLIPWAY_E2E_KEEP=1 ${setting} ${command}`,
    ...(plan
      ? [`Continue on these hosts: SLIPWAY_E2E_PLAN=${plan} ${setting} SLIPWAY_E2E_FROM=${failed} ${command}`]
      : []),
  ].join('\n');
}
