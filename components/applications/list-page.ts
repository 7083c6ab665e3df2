import { z } from 'zod';
import { applicationsOf } from '@/lib/cluster/applications/applications-of';
import { componentStates, fullName, outcomes, serviceState } from '@/lib/cluster/applications/component';
import type { ComponentWithBackups } from '@/lib/operations/volumes/application-backups';

export const pageSize = 50;

/** Filters parsed from the URL query. Invalid values are ignored. */
const filterSchema = z.object({
  search: z.string().trim().catch(''),
  state: z.enum(['', ...componentStates]).catch(''),
  outcome: z.enum(['', ...outcomes]).catch(''),
  host: z.string().catch(''),
  page: z.coerce.number().int().min(1).catch(1),
});

export type ListPage = ReturnType<typeof listPage>;

/**
 * Filters on the server, so that the browser gets one page of components however large the cluster is. An application's
 * verdict also covers its components that the search hides, or that are on another page.
 */
export function listPage(components: ComponentWithBackups[], query: object) {
  const { page: wanted, ...filter } = filterSchema.parse(query);
  const { search, state, outcome, host } = filter;
  const words = search.toLowerCase().split(/\s+/);
  const listed = host ? components.flatMap((each) => forHost(each, host)) : components;
  const all = applicationsOf(listed);
  const members = Map.groupBy(listed, ({ applicationId }) => applicationId);
  const matching = all
    .flatMap((each) => (!outcome || each.outcome === outcome ? (members.get(each.id) ?? []) : []))
    .filter((each) => {
      const text = [fullName(each), each.id, ...each.urls].join(' ').toLowerCase();
      return (!state || serviceState(each) === state) && words.every((word) => text.includes(word));
    });
  const page = Math.max(1, Math.min(wanted, Math.ceil(matching.length / pageSize)));
  const rows = matching.slice((page - 1) * pageSize, page * pageSize);
  const shown = new Set(rows.map(({ applicationId }) => applicationId));
  return {
    filter,
    page,
    matching: matching.length,
    rows,
    applications: all.filter(({ id }) => shown.has(id)),
    applicationCount: all.length,
    counts: outcomes.map((each) => ({ outcome: each, count: all.filter((one) => one.outcome === each).length })),
  };
}

/**
 * Narrows the component's failure impact to one host. Returns an empty list if the component doesn't depend on that
 * host.
 */
function forHost(component: ComponentWithBackups, host: string): ComponentWithBackups[] {
  const losses = component.losses
    .filter(({ hosts }) => hosts.includes(host))
    .map((loss) => ({ ...loss, hosts: [host] }));
  // Any gateway's loss pauses every exposed component, which is no reason to list them all.
  const depends =
    component.hosts.includes(host) || losses.some(({ reasons }) => reasons.some((each) => each !== 'entry-failover'));
  return depends ? [{ ...component, losses }] : [];
}
