export type StoreErrorCode =
  | 'no-database' // neither an embedded PostgreSQL was started nor DATABASE_URL is set
  | 'no-binaries'
  | 'no-account'
  | 'in-use'
  | 'not-ours'
  | 'other-owner' // the files belong to another user
  | 'database-elsewhere' // the data folder was moved or copied without its database
  | 'wrong-version'
  | 'did-not-start'
  | 'disk-full'
  | 'migration-failed'
  | 'migration-edited'
  | 'migration-unknown'
  | 'no-backup' // the pre-upgrade backup failed
  | 'bad-master-key'
  | 'wrong-master-key'
  | 'damaged-secret';

/**
 * A storage error that needs manual intervention. The message gives the actual state, the expected state and the fix.
 */
export class StoreError extends Error {
  override name = 'StoreError';
  constructor(
    readonly code: StoreErrorCode,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}
