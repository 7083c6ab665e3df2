/**
 * Fixes that an installed cluster receives only when the install is run again. Runbooks store these names, so never
 * rename them.
 */
export const installFixes = [
  'ipv6-isolation',
  'console-https',
  'new-volumes',
  'open-files',
  'mysql-image',
  'mysql-stop',
  'gateway-failover',
  'application-failover',
  'volume-failover',
  'builds',
  'protection-watch',
  'rainbond-plugins',
  'host-network',
  'vip-network',
  'build-cache',
  'single-api',
  'shared-packages',
  'volume-capacity',
  'longhorn-memory',
  'volume-recovery',
] as const;

export type InstallFix = (typeof installFixes)[number];

/** The name of the value that holds a fix's state in the finding `plan.update`. */
export const stateKeyOf = (fix: InstallFix): string => fix.replaceAll('-', '_');
