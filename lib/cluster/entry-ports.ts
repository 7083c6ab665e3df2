import { isVirtual } from '@/lib/modules/entry/of-plan';
import { consoleTlsOf } from '@/lib/plan/rainbond/console-tls';
import { hostsWithRole, internalAddressOf, type Plan } from '@/lib/plan/schema';

export const consolePort = 7070;

/** The address that application clients connect to; '' if the plan has none. */
export function applicationAddress({ entry: { application } }: Plan): string {
  return application.kind === 'none' ? '' : application.address;
}

/** The address that health checks probe. Without an entry, Rainbond uses its first gateway. */
export function probedAddress(plan: Plan): string {
  const [gateway] = plan.rainbond.kind === 'none' ? [] : hostsWithRole(plan, 'gateway');
  return applicationAddress(plan) || (gateway ? internalAddressOf(gateway) : '');
}

/**
 * The application entry's ports: HTTP, HTTPS, WebSocket, the Rainbond console and the region API. Empty without
 * Rainbond, since nothing listens.
 */
export function entryPorts({ rainbond }: Plan): number[] {
  if (rainbond.kind === 'none') return [];
  return [80, 443, 6060, ...(rainbond.console ? [consolePort] : []), 8443];
}

/** The application entry's virtual IP; null for other kinds of entry. */
export function virtualAddress({ entry: { application } }: Plan): string | null {
  return isVirtual(application) && application.address !== '' ? application.address : null;
}

/** The Rainbond console's URL: its domain, else the application entry, else the first gateway. Null if disabled. */
export function consoleAddress(plan: Plan): string | null {
  if (plan.rainbond.kind === 'none' || !plan.rainbond.console) return null;
  const tls = consoleTlsOf(plan);
  if (tls) return `https://${tls.domain}`;
  const address = applicationAddress(plan) || hostsWithRole(plan, 'gateway')[0]?.address;
  if (!address) return null;
  return `http://${address.includes(':') ? `[${address}]` : address}:${consolePort}`;
}
