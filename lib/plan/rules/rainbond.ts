import { z } from 'zod';
import { lineOf, rainbondOf, traitsOf } from '@/lib/modules/of-plan';
import { setSharedVolumes } from '@/lib/modules/rainbond/6.x/rules';
import { volumePlacementOf } from '@/lib/plan/availability/requirements/volumes';
import { podReplacementSeconds } from '@/lib/plan/availability/times';
import type { FindingFix } from '@/lib/plan/finding';
import { fix } from '@/lib/plan/fixes/fix';
import { storageClassOf } from '@/lib/plan/kubernetes/storage-class';
import { isDnsName } from '@/lib/plan/network/host-name';
import { looksNumeric } from '@/lib/plan/network/ipv4';
import { usesSingleNodeVolumes } from '@/lib/plan/rainbond/attached-volumes';
import { chartSourceOf } from '@/lib/plan/rainbond/chart-source';
import { operatorReplicas } from '@/lib/plan/rainbond/rainbond-failover';
import { releaseOf, versionsOf } from '@/lib/plan/releases/rainbond-releases';
import { type RuleContext, type RuleFinding, rule } from '@/lib/plan/rule';
import type { Plan } from '@/lib/plan/schema';

/** Selects a release and its chart version. */
export const setRainbondRelease = fix(
  'set-rainbond-release',
  z.strictObject({ release: z.string(), chart: z.string() }),
  ({ rainbond }, { release }) => {
    if (rainbond.kind === 'none') return false;
    const found = lineOf(rainbond.kind).releases.find((each) => each.release === release);
    if (!found || releaseOf(rainbond) === found) return false;
    Object.assign(rainbond, versionsOf(found));
    return true;
  },
);

/** Uses one Rainbond console replica when more would all depend on the same host. */
export const setSingleConsoleReplica = fix('single-console', z.strictObject({}), ({ rainbond }) => {
  if (rainbond.kind === 'none' || rainbond.consoleReplicas === 1) return false;
  rainbond.consoleReplicas = 1;
  return true;
});

const values = z.strictObject({ domain: z.string().min(1) });

/** Normalises the domain to the form that Kubernetes accepts. */
export const setDomain = fix('set-domain', values, ({ rainbond }, { domain }) => {
  if (rainbond.kind === 'none' || rainbond.domainSuffix === domain) return false;
  rainbond.domainSuffix = domain;
  return true;
});

/** Whether the bundle contains this exact chart, regardless of its origin. */
function isBundled({ plan, bundle }: RuleContext): boolean {
  const source = chartSourceOf(plan);
  return source?.kind === 'bundle' && (bundle?.index?.files.some(({ path }) => path === source.file) ?? false);
}

/**
 * The version must belong to the selected release line and have a chart. The lines use different charts, and some
 * releases have none.
 */
export const planRainbondVersion = rule('plan.rainbond.version', 'rainbond', (context) => {
  const { rainbond } = context.plan;
  if (rainbond.kind === 'none') return [];
  const { pattern, example } = lineOf(rainbond.kind).version;
  const path = 'rainbond.version';
  const values = { problem: 'format', found: rainbond.version, line: rainbond.kind, needed: example };
  if (!pattern.test(rainbond.version)) return [{ severity: 'block', path, values }];
  const known = lineOf(rainbond.kind).releases.find(({ release }) => release === rainbond.version);
  if (!known || known.chart === known.release || isBundled(context)) return [];
  const fix = setRainbondRelease.offer(known);
  return [{ severity: 'warn', path, values: { ...values, problem: 'noChart', needed: known.chart }, fix }];
});

/**
 * Rainbond console replicas can run on separate hosts only with a shared database and volume. Otherwise the claim
 * `rbd-app-ui-data` pins them to one host or prevents the second from starting.
 */
function obstaclesOf(plan: Plan): { problem: string; fix: FindingFix }[] {
  const { rainbond, database } = plan;
  const storage = storageClassOf(plan);
  const obstacles: { problem: string; fix: FindingFix }[] = [];
  if (rainbondOf(plan).singleConsole) obstacles.push({ problem: 'sessions', fix: setSingleConsoleReplica.offer({}) });
  if (database.kind === 'built-in') obstacles.push({ problem: 'database', fix: setSingleConsoleReplica.offer({}) });
  if (usesSingleNodeVolumes(plan)) obstacles.push({ problem: 'attached', fix: setSingleConsoleReplica.offer({}) });
  else if (!storage?.shared)
    obstacles.push({ problem: storage ? 'oneNode' : 'storage', fix: setSingleConsoleReplica.offer({}) });
  else if ('sharedVolumes' in rainbond && !rainbond.sharedVolumes) {
    obstacles.push({ problem: 'volumes', fix: setSharedVolumes.offer({ shared: 'yes' }) });
  }
  return obstacles;
}

export const planRainbondConsole = rule('plan.rainbond.console', 'rainbond', ({ plan }) => {
  const { rainbond } = plan;
  if (rainbond.kind === 'none' || !rainbond.console || rainbond.consoleReplicas < 2) return [];
  return obstaclesOf(plan).map(
    ({ problem, fix }): RuleFinding => ({
      severity: problem === 'attached' ? 'block' : 'warn',
      path: 'rainbond.consoleReplicas',
      values: { problem, found: rainbond.consoleReplicas },
      fix,
    }),
  );
});

/** Without a domain, the chart uses `<entry address>.nip.io`, which requires public DNS. */
export const planRainbondDomain = rule('plan.rainbond.domain', 'rainbond', ({ plan }) => {
  const { rainbond, artifacts } = plan;
  if (rainbond.kind === 'none') return [];
  const path = 'rainbond.domainSuffix';
  const found = rainbond.domainSuffix;
  if (found === '') {
    return artifacts.kind === 'bundle' ? [{ severity: 'warn', path, values: { problem: 'offline', found } }] : [];
  }
  if (found.includes('*')) return [{ severity: 'block', path, values: { problem: 'star', found } }];
  // Upper case and a trailing dot are valid DNS (RFC 4343, RFC 1034 3.1), but not in an Ingress host.
  const spelled = found.toLowerCase().replace(/\.$/, '');
  if (spelled.includes('.') && !looksNumeric(spelled) && isDnsName(spelled)) {
    if (spelled === found) return [];
    const fix = setDomain.offer({ domain: spelled });
    return [{ severity: 'block', path, values: { problem: 'spelling', found, needed: spelled }, fix }];
  }
  return [{ severity: 'block', path, values: { problem: 'format', found } }];
});

/**
 * Reports single-replica components. They restart elsewhere after eviction, unless they have a local volume or belong
 * to a StatefulSet, whose pod is replaced only once it is confirmed gone.
 */
export const planRainbondSingleReplicas = rule('plan.rainbond.single', 'rainbond', ({ plan }) => {
  if (plan.rainbond.kind === 'none') return [];
  const onHost = volumePlacementOf(plan) === 'host';
  const { freesPods } = traitsOf('storage', plan.storage.kind);
  const consoleOnce = plan.rainbond.console && plan.rainbond.consoleReplicas === 1 && { console: 'volume' };
  const once = Object.entries({ ...consoleOnce, ...lineOf(plan.rainbond.kind).once(plan) });
  return once
    .filter(([component]) => component !== 'operator' || operatorReplicas(plan) === 1)
    .map(
      ([component, runs]): RuleFinding => ({
        severity: 'info',
        path: 'rainbond.kind',
        values: {
          component,
          pinned: onHost && runs !== 'stateless' ? 'yes' : 'no',
          minutes: Math.round(podReplacementSeconds(plan, component !== 'db').to / 60),
          waits: runs === 'stateful-set' && !freesPods ? 'yes' : 'no',
        },
      }),
    );
});

/** Rainbond's console reaches platform plugins at `*.svc.cluster.local`. The domain can't change after the install. */
export const planRainbondDns = rule('plan.rainbond.dns', 'kubernetes', ({ plan, installed }) => {
  const found = plan.kubernetes.clusterDomain;
  if (plan.rainbond.kind === 'none' || found === 'cluster.local' || installed) return [];
  return [{ severity: 'warn', path: 'kubernetes.clusterDomain', values: { found } }];
});

export default [
  planRainbondVersion,
  planRainbondConsole,
  planRainbondDomain,
  planRainbondSingleReplicas,
  planRainbondDns,
];
