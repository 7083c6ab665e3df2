import { z } from 'zod';
import { pemProblem } from '@/lib/plan/credentials/pem-certificates';
import { fix } from '@/lib/plan/fixes/fix';
import { isPort, isServiceAddress } from '@/lib/plan/network/service-address';
import { type RuleFinding, rule } from '@/lib/plan/rule';

const values = z.strictObject({ address: z.string().min(1), scheme: z.enum(['https', 'http']) });

/** Moves the scheme from the registry address to its own field. */
export const setRegistryAddress = fix('set-registry-address', values, ({ registry }, { address, scheme }) => {
  if (registry.kind !== 'external' || (registry.address === address && registry.scheme === scheme)) return false;
  Object.assign(registry, { address, scheme });
  return true;
});

function isRegistry(text: string): boolean {
  const [, host = '', port] = /^([^/:\s]+)(?::(\d+))?$/.exec(text) ?? [];
  return isServiceAddress(host) && (port === undefined || isPort(port));
}

/** The address prefixes image names, so it must be `host` or `host:port`. */
export const planRegistryAddress = rule('plan.registry.address', 'registry', ({ plan }) => {
  if (plan.registry.kind !== 'external') return [];
  const { address } = plan.registry;
  const path = 'registry.address';
  if (address === '') return [{ severity: 'block', path, values: { problem: 'empty', found: '' } }];
  if (isRegistry(address)) return [];
  const [, scheme = '', rest = ''] = /^(https?):\/\/(.*?)\/*$/.exec(address) ?? [];
  const fix =
    (scheme === 'https' || scheme === 'http') && isRegistry(rest)
      ? setRegistryAddress.offer({ address: rest, scheme })
      : null;
  const problem = scheme !== '' ? 'scheme' : address.includes('/') ? 'path' : 'format';
  return [{ severity: 'block', path, values: { problem, found: address }, fix }];
});

/** A path component of a repository name in the OCI distribution specification. */
const pathComponent = /^[a-z0-9]+(?:(?:\.|__?|-+)[a-z0-9]+)*$/;

/** Rainbond prefixes image names with the namespace, so an invalid one would fail only at the first push. */
export const planRegistryNamespace = rule('plan.registry.namespace', 'registry', ({ plan, installed }) => {
  if (plan.registry.kind !== 'external' || plan.rainbond.kind === 'none') return [];
  const found = plan.registry.namespace;
  if (found === '' || found.split('/').every((part) => pathComponent.test(part))) return [];
  // Rainbond tolerates some mistakes, such as a trailing slash, and an installed cluster must stay operable.
  const inUse = installed?.registry.kind === 'external' && installed.registry.namespace === found;
  return [{ severity: inUse ? 'warn' : 'block', path: 'registry.namespace', values: { found } }];
});

export const planRegistryCa = rule('plan.registry.ca', 'registry', ({ plan }) => {
  if (plan.registry.kind !== 'external' || plan.registry.ca.trim() === '') return [];
  const path = 'registry.ca';
  const found = pemProblem(plan.registry.ca);
  if (found) return [{ severity: 'block', path, values: { problem: found.problem, number: found.number } }];
  if (plan.registry.scheme === 'https') return [];
  return [{ severity: 'info', path, values: { problem: 'unused', number: 1 } } satisfies RuleFinding];
});

export const planRegistryHttp = rule('plan.registry.http', 'registry', ({ plan }) => {
  if (plan.registry.kind !== 'external' || plan.registry.scheme !== 'http') return [];
  return [{ severity: 'warn', path: 'registry.scheme', values: { found: plan.registry.address } }];
});

export default [planRegistryAddress, planRegistryNamespace, planRegistryCa, planRegistryHttp];
