import { buildMirrors, hasRegistrySchemeMismatch } from '@/lib/plan/rainbond/build-registries';
import { internetAccessOf } from '@/lib/plan/rainbond/internet-access';
import type { Plan } from '@/lib/plan/schema';
import { builtInRegistry } from '../images/registry';

/**
 * Generates buildkitd.toml. Returns null if Rainbond's configuration suffices, since that also includes the Docker Hub
 * mirrors that rbd-chaos discovers.
 */
export function buildKitConfig(plan: Plan): string | null {
  const mirrors = buildMirrors(plan);
  if (!internetAccessOf(plan) || (mirrors.length === 0 && !hasRegistrySchemeMismatch(plan))) return null;
  // One server can be a mirror, a mirrored registry and the registry for applications, and TOML allows no table twice.
  const tables = new Map<string, { http?: boolean; mirrors?: string[] }>();
  for (const { registry, location, http } of mirrors) {
    const table = tables.get(registry);
    tables.set(registry, { ...table, mirrors: [...(table?.mirrors ?? []), location] });
    // BuildKit 0.12 looks up a mirror's settings by its whole location, path included.
    tables.set(location, { http, ...tables.get(location) });
  }
  const { registry } = plan;
  if (registry.kind === 'external') tables.set(registry.address, { http: registry.scheme === 'http' });
  else tables.set(builtInRegistry, { http: true });
  return [...tables]
    .flatMap(([name, table]) => [
      `[registry.${JSON.stringify(name)}]\n`,
      ...Object.entries(table).map(([key, value]) => `  ${key} = ${JSON.stringify(value)}\n`),
    ])
    .join('');
}
