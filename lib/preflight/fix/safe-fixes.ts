/**
 * Checks whose fixes are offered together. Each only sets a tunable, adds an entry or installs a package. A fix that stops a
 * service, moves data, renames a host or lowers a protection is a decision of its own, and isn't listed.
 */
export const safeFixes: readonly string[] = [
  'apparmor.tools',
  'cpu.governor',
  'hostname.resolves',
  'limits.somaxconn',
  'proxy.bypass',
  'service.conflict.networkmanager',
  'swap.off',
  'sysctl.bridge_nf',
  'sysctl.inotify.instances',
  'sysctl.inotify.watches',
  'sysctl.ip_forward',
  'thp.mode',
  'time.sync',
  'tools.iscsi',
  'tools.nfs',
  'tools.present',
];
