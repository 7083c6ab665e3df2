import { pool } from './pool';

export const passiveRestriction = 'passive';

/**
 * Whether this instance is a restored copy that no owner has resumed. The original may still be running, so background
 * work must not change clusters or backup targets, or send alerts or heartbeats. Schedules don't check this: a restore
 * pauses them, and operators may resume them. Don't cache the result: `slipway restore` changes it from another process.
 */
export const isPassive = async (): Promise<boolean> =>
  (await pool().query('SELECT 1 FROM restriction WHERE name = $1', [passiveRestriction])).rowCount === 1;

/** Returns false if the instance was already active. */
export const endPassiveMode = async (): Promise<boolean> =>
  (await pool().query('DELETE FROM restriction WHERE name = $1', [passiveRestriction])).rowCount === 1;
