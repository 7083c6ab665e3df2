/** Rainbond's namespace, which the charts and the operator hard-code. */
export const namespace = 'rbd-system';
/** Temporary namespace of the test application. */
export const testApplicationNamespace = 'slipway-proof';
export const release = 'rainbond';
/** Labels the application volume admission policy and its bindings with a digest of their contents. */
export const volumePolicyLabel = 'slipway.io/application-volumes';

/** Marks the objects that a console migration created, so that a rollback removes only those. */
export const movedConsoleLabel = 'slipway.io/migrated-console';
