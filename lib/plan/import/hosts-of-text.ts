import type { DocumentError } from '../document/document-error';
import type { PlanHost } from '../schema';
import type { ColumnView } from './columns';
import { importAny, type TableOptions } from './import-any';
import type { Imported, ImportFormat } from './imported';
import { hasSshCommands } from './ssh-words';

/** Hosts read from a structured file, as opposed to plain host lines. */
export type FileHosts = {
  /** Null only if `errors` isn't empty. */
  format: ImportFormat | null;
  /** Parse errors for a file in a recognized format. If there are any, `hosts` is empty. */
  errors: DocumentError[];
  columns?: ColumnView[];
  hosts: PlanHost[];
  /** Indices in `hosts` of machines outside the cluster, which are added only on request. */
  nonMembers: ReadonlySet<number>;
  notCarriedOver: Imported['notCarriedOver'];
  guesses: Imported['guesses'];
  secrets: Imported['secrets'];
};

/**
 * Reads hosts from an inventory, table, SSH config, cluster definition or plan. Returns null for plain host lines,
 * which are parsed as the user types.
 * @param planName the target plan, used to name imported credentials
 */
export function hostsOfText(
  text: string,
  filename = '',
  encoding = '',
  planName?: string,
  table?: TableOptions,
): FileHosts | null {
  if (text.trim() === '') return null;
  const { format, imported, errors, columns } = importAny(text, filename, encoding, planName, table);
  if (!imported) {
    // Errors in plain host lines are displayed separately, next to the valid lines.
    if (errors.some(({ code }) => code === 'unknownFormat' || code === 'hostLine')) return null;
    return { format, errors, columns, hosts: [], nonMembers: new Set(), notCarriedOver: [], guesses: [], secrets: [] };
  }
  const { plan, nonMembers = [], notCarriedOver, secrets } = imported;
  // The preview of plain lines has no list of skipped addresses.
  const skips = notCarriedOver.some(({ value }) => value !== '');
  if (format === null || (format === 'csv' && !columns && !skips && !hasSshCommands(text))) return null;
  // Adding hosts doesn't change the plan's API endpoint.
  const guesses = imported.guesses.filter(({ reason }) => reason !== 'apiAddress');
  const hosts = [...plan.hosts, ...nonMembers];
  const places = new Set(nonMembers.map((_, index) => plan.hosts.length + index));
  return { format, errors: [], columns, hosts, nonMembers: places, notCarriedOver, guesses, secrets };
}
