import { normalizeFullWidth, normalizeSpaces } from '../document/misleading-character';
import { isSpecialAddress } from '../network/ipv4';
import { addressesIn, expandedEndpointsOf } from './cell-values';
import type { Imported, ImportReason } from './imported';

/** Reasons for skipping a whole row, which explain its addresses too. */
const ofRows: ImportReason[] = ['aboveTitles', 'noAddress', 'switchedOff', 'struckThrough'];

/**
 * Lists each address of the text that no host uses and no note names. It reads the source rather than the table, so
 * that a misread layout can't lose a host silently.
 * @param secretTexts cells that must not be quoted, even in part
 */
export function withUnusedAddresses(imported: Imported, lines: readonly string[], secretTexts: string[]): Imported {
  const { plan, nonMembers = [], secrets } = imported;
  const notes = imported.notCarriedOver.map((note) => ({ ...note }));
  const known = new Set([
    ...[...plan.hosts, ...nonMembers].flatMap(({ address, internalAddress, ssh }) => [
      ...[address, internalAddress],
      ...(ssh.via ?? []).map((hop) => hop.address),
    ]),
    ...[...secretTexts, ...[...secrets, ...notes].map(({ value }) => value)].flatMap(addressesIn),
  ]);
  const isKnown = (written: string) => {
    if (known.has(written) || isSpecialAddress(written)) return true;
    const all = expandedEndpointsOf(written);
    return all.length > 0 && all.every(({ address }) => known.has(address));
  };
  const rowNotes = new Map(notes.filter(({ reason }) => ofRows.includes(reason)).map((note) => [note.line, note]));
  for (const [at, content] of lines.entries()) {
    const unused = new Set(addressesIn(normalizeFullWidth(normalizeSpaces(content))).filter((each) => !isKnown(each)));
    if (unused.size === 0) continue;
    for (const address of unused) known.add(address);
    const [value, note] = [[...unused].join(', '), rowNotes.get(at + 1)];
    if (note) note.value = value;
    else notes.push({ path: '', line: at + 1, value, reason: 'unusedAddress' });
  }
  return { ...imported, notCarriedOver: notes.sort((a, b) => a.line - b.line) };
}
