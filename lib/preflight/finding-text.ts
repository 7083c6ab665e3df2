import { withFailureSummary } from '@/lib/artifacts/resolve/failure-texts';
import type { Translate } from '@/lib/plan/availability/words/translate';
import type { Finding, FindingValues } from '@/lib/plan/finding';
import { localizeFindingValues } from '@/lib/plan/finding-values';
import { largestOffsetMs } from '@/lib/plan/hosts/clocks';
import { installFixes, stateKeyOf } from '@/lib/plan/releases/install-fixes';
import { checkGroups } from './check-groups';

/** Translates full keys, such as `findings.plan.name.title`, and tests whether a key exists. */
export type Texts = Translate & { has: (key: string) => boolean };

/**
 * Maps fact-based plan rules to the equivalent check, whose messages they reuse, and the extra values for those
 * messages. The rules' own values can't be renamed, because plans store them with accepted findings.
 */
export const checkOfRule: Readonly<Record<string, (values: FindingValues) => [check: string, values?: FindingValues]>> =
  {
    'plan.bundle.arch': ({ needed = '' }) => ['bundle.sha256', { problem: 'arch', architecture: needed }],
    'plan.data.unused': () => ['disk.unused'],
    'plan.disk.rotational': ({ found = '', use }) => [
      'disk.rotational',
      { device: found, turns: 'yes', path: use === 'etcd' ? '/var/lib/etcd' : '/var/lib/containerd' },
    ],
    'plan.disk.size': ({ found = 0 }) => ['disk.size', { gb: found }],
    'plan.disk.space': ({ found = 0 }) => ['disk.avail', { gib: found, why: 'bundle' }],
    'plan.disk.used': ({ found = 0 }) => ['disk.used', { percent: found, gib: 0 }],
    'plan.host.cgroup': () => ['cgroup.controllers', { version: 'v1', count: 0, problem: 'v1' }],
    'plan.host.cpu': () => ['cpu.min'],
    'plan.host.identity': ({ problem, other = '' }) => [
      problem === 'machineId' ? 'machine-id.unique' : 'hostname.unique',
      { others: other, why: 'clone', hosts: 2 },
    ],
    'plan.host.kernel': () => ['os.kernel'],
    'plan.host.memory': ({ found = 0 }) => ['mem.min', { gib: found }],
    'plan.host.port': ({ port, protocol, found = '' }) => [
      'port.local.free',
      { taken: 1, listener: `${port}/${protocol}`, process: found, inUnit: 'no' },
    ],
    'plan.host.route': () => ['route.default', { routes: 0 }],
    'plan.host.service': ({ problem, found = '' }) => [
      `service.conflict.${problem}`,
      { count: 1, units: found, containers: 0, by: 'nobody' },
    ],
    'plan.host.systemd': () => ['os.systemd', { problem: 'missing' }],
    'plan.os.supported': () => ['os.supported'],
    'plan.time.skew': ({ found = 0, fast = '', slow = '' }) => [
      'time.skew',
      { host: fast, seconds: found, direction: 'ahead', to: slow, tried: 0 },
    ],
    'plan.time.sync': () => ['time.sync', { state: 'alone', by: 'nobody', most: largestOffsetMs }],
    'plan.time.zone': ({ found = '' }) => ['time.zone', { zone: found, problem: 'local' }],
  };

/** Strips a final full stop, because the enclosing message adds its own. */
const withoutStop = (text: string) => text.replace(/[.。]$/, '');

/** `several`: the title for a group of hosts with the same finding. `why`: the explanation that ends a check's `detail`. */
type FindingText = { title: string; several: string; detail: string; why?: string };

/** Returns the localized messages for a finding from a plan rule or preflight check. */
export function findingText(t: Texts, finding: Pick<Finding, 'id' | 'values' | 'hosts'>): FindingText {
  const { id } = finding;
  const [check, more] = checkOfRule[id]?.(finding.values) ?? [id];
  const words: Translate = (key, values) => t(`availability.${key}`, values);
  const values = withFailureSummary(t, { ...localizeFindingValues(words, finding), ...more });
  /**
   * Returns '' if the check has no such message. Returns null if a result from an older Slipway lacks a placeholder
   * value, in which case next-intl returns the key.
   */
  const textOf = (part: 'title' | 'name' | 'found' | 'needed' | 'why') => {
    const key = checkTextKey(check, part, t.has);
    const said = key && t(key, values);
    return said === key && key !== null ? null : (said ?? '');
  };
  if (!checkTextKey(check, 'title', t.has)) {
    const own = `findings.${id}`;
    // Older reports may refer to rules or checks that no longer exist.
    if (!t.has(`${own}.title`)) return { title: id, several: id, detail: '' };
    const title = t(`${own}.title`, values);
    const several = t.has(`${own}.several`) ? t(`${own}.several`, values) : title;
    const skipped = id === 'preflight.incomplete' && values.checks ? `\n${skippedText(t, String(values.checks))}` : '';
    const details = id === 'plan.update' ? { ...values, fixes: pendingFixesText(t, finding.values) } : values;
    return { title, several, detail: t(`${own}.detail`, details) + skipped };
  }
  const several = textOf('title') || textOf('name') || id;
  const host = check === id ? undefined : (values.host ?? values.hosts);
  const title = host === undefined ? several : t('findings.check.of', { host, title: several });
  const [found, needed, why] = [textOf('found'), textOf('needed'), textOf('why') ?? ''];
  if (found === null || needed === null) return { title, several, detail: t('findings.check.older', values) };
  const parts = { found: withoutStop(found), needed: withoutStop(needed), why };
  return { title, several, detail: t('findings.check.detail', parts), ...(why && { why }) };
}

/** One line per pending fix. A finding stored by an older release has no state for newer fixes. */
function pendingFixesText(t: Texts, values: FindingValues): string {
  return installFixes
    .map((fix) => {
      const state = values[stateKeyOf(fix)] ?? 'no';
      return state === 'no' ? '' : `\n• ${t(`findings.plan.update.fixes.${fix}`, { ...values, state })}`;
    })
    .join('');
}

/** Maximum number of skipped checks to list. An unreachable host has about a hundred. */
const mostNamed = 12;

/** Formats the names of skipped checks from a space-separated list of IDs. */
function skippedText(t: Texts, ids: string): string {
  const names = ids.split(' ').map((id) => {
    const key = checkTextKey(id, 'name', t.has);
    return key ? t(key) : id;
  });
  return t('findings.check.skipped', {
    names: names.slice(0, mostNamed).join(' · '),
    more: Math.max(0, names.length - mostNamed),
  });
}

/** Message keys of a check. Plan rules use `title` and `detail` in the `findings` namespace instead. */
type CheckText = 'name' | 'title' | 'why' | 'found' | 'needed' | 'fix';

/**
 * The key of a check's message, such as `checks-system.swap.off.title`; null if there is none. Searches with `has`, so
 * that the browser doesn't need the check catalogue and its scripts.
 */
function checkTextKey(id: string, part: CheckText, has: (key: string) => boolean): string | null {
  for (const group of checkGroups) {
    const key = `checks-${group}.${id}.${part}`;
    if (has(key)) return key;
  }
  return null;
}
