import type { AcceptedRisk } from '../accepted-risks';
import type { StoredLine } from './lines';

/** Header lines for the log that list the accepted risks and their reasons. */
export function riskLines(risks: AcceptedRisk[]): Pick<StoredLine, 'seq' | 'at' | 'host' | 'step' | 'text'>[] {
  return risks.map(({ id, hosts, reason, by, at }) => ({
    seq: 0,
    at: Date.parse(at),
    host: hosts.join(','),
    step: '',
    text: `Accepted risk ${id}: ${reason.replaceAll(/\s+/g, ' ')} (${by})`,
  }));
}

/** Formats log lines as tab-separated number, UTC time, host, step and text. A missing host or step is shown as `-`. */
export function logText(lines: Pick<StoredLine, 'seq' | 'at' | 'host' | 'step' | 'text'>[]): string {
  return lines
    .map(
      ({ seq, at, host, step, text }) =>
        `${seq}\t${new Date(at).toISOString()}\t${host || '-'}\t${step || '-'}\t${text}\n`,
    )
    .join('');
}
