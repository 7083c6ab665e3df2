import { describe, expect, test } from 'vitest';
import { type Texts, textsOf } from '@/lib/i18n/messages';
import { type Texts as FindingTexts, findingText } from '@/lib/preflight/finding-text';
import { changesOf } from '../changes/changes';
import type { FindingValues } from '../finding';
import { findingsOf } from '../findings';
import { applyFix } from '../fixes/apply-fix';
import { installFixes } from '../releases/install-fixes';
import { sampleFactsOf, samplePlan } from '../samples';
import { type Plan, planSchema, rainbondSchema } from '../schema';
import { strictTranslator } from '../testing/texts';
import { fixesAfterInstall, fixesOfNextInstall } from './update';

type Edit = (plan: Plan) => unknown;

/** The first template as an earlier release stored it. */
const earlier = (edit: Edit = () => {}) =>
  samplePlan((plan) => {
    plan.adminNetworks = ['host-subnets'];
    plan.kubernetes.fastFailover = true;
    delete plan.kubernetes.applicationFailoverSeconds;
    plan.rainbond = rainbondSchema.parse({
      kind: '6.x',
      applicationVolumes: true,
      consoleTls: { domain: 'console.example', credential: 'tls' },
    });
    Object.assign(plan.entry.application, { address: '192.0.2.101' });
    edit(plan);
  }, 'rainbond-three-hosts');

const facts = sampleFactsOf(earlier(), ({ addresses }) => {
  addresses.push({ interface: 'users0', address: '192.0.2.11', prefix: 24, family: 'inet' });
});

const findingOf = (plan: Plan, installedFixes: readonly string[] | null = [], installed: Plan | null = plan) =>
  findingsOf({ plan, facts, bundle: null, installed, installedFixes }).find(({ id }) => id === 'plan.update');

function detailOf(language: 'en' | 'zh', values: FindingValues): string {
  const t = strictTranslator(language, textsOf(language)) as FindingTexts;
  return findingText(t, { id: 'plan.update', hosts: [], values }).detail;
}

function fixed(plan: Plan, installedFixes: string[] = []): Plan {
  const finding = findingOf(plan, installedFixes);
  return (finding && applyFix(plan, finding)) ?? plan;
}

describe('plan.update', () => {
  test.each<[string, Edit, string[]]>([
    ['every feature', () => {}, []],
    ['one network', ({ entry }) => Object.assign(entry.application, { address: '10.0.0.101' }), ['vip_network']],
    [
      'its own over-provisioning',
      ({ storage }) => Object.assign(storage, { overProvisioningPercent: 100 }),
      ['volume_capacity'],
    ],
    [
      'no admin networks',
      (plan) => delete plan.adminNetworks,
      ['ipv6_isolation', 'protection_watch', 'rainbond_plugins'],
    ],
    [
      'the built-in database',
      (plan) => Object.assign(plan, { database: { kind: 'built-in' } }),
      ['mysql_image', 'mysql_stop'],
    ],
    [
      'Rainbond 5.17',
      (plan) => Object.assign(plan, { rainbond: rainbondSchema.parse({ kind: '5.17' }) }),
      [
        'console_https',
        'new_volumes',
        'gateway_failover',
        'builds',
        'rainbond_plugins',
        'build_cache',
        'single_api',
        'shared_packages',
      ],
    ],
    [
      'no admission policies',
      ({ kubernetes }) => Object.assign(kubernetes, { version: 'v1.33.4', fastFailover: false }),
      ['new_volumes', 'application_failover', 'shared_packages'],
    ],
  ])('lists the pending fixes for a plan with %s in both languages', (_, edit, omitted) => {
    const { severity, values = {} } = findingOf(earlier(edit)) ?? {};
    expect(severity).toBe('warn');
    expect(Object.keys(values).filter((key) => values[key] === 'no')).toEqual(omitted);
    for (const language of ['en', 'zh'] as const) {
      expect(detailOf(language, values).match(/•/g)).toHaveLength(installFixes.length - omitted.length);
    }
  });

  test('a finding stored by an older release lists only the fixes that it knows', () => {
    const detail = detailOf('en', { count: 1, unset: 1, application_failover: 'unset' });
    expect(detail.match(/•.*/g)).toEqual([expect.stringContaining('Requires kubernetes.applicationFailoverSeconds')]);
  });

  test('reports no update before the first install completes or once all fixes are applied', () => {
    expect(findingOf(earlier(), [], null)).toBeUndefined();
    expect(findingOf(earlier(), null)).toBeUndefined();
    expect(findingOf(earlier(), [...installFixes, 'from-a-newer-release'])).toBeUndefined();
  });

  test('an install applies a fix only if its required plan field is set', () => {
    const cluster = { installed: earlier(), installedFixes: [], facts };
    expect(fixesOfNextInstall({ ...cluster, plan: earlier() })).not.toContain('builds');
    expect(fixesOfNextInstall({ ...cluster, plan: fixed(earlier()) })).toEqual(installFixes);
  });

  test('fixes with unset fields remain pending after an install, except on a new cluster', () => {
    const plan = earlier();
    const installedFixes = fixesAfterInstall({ plan, installed: plan, installedFixes: [] });
    expect(findingOf(plan, installedFixes)?.values).toMatchObject({ count: 2, unset: 2 });
    expect(fixesAfterInstall({ plan: fixed(plan), installed: plan, installedFixes })).toEqual(installFixes);
    expect(fixesAfterInstall({ plan, installed: null, installedFixes: null })).toEqual(installFixes);
  });

  test.each(['en', 'zh'] as const)('the %s update message mentions that BuildKit isn’t preloaded', (language) => {
    const told = [undefined, 'images', 'dockerfile', 'source'].map((preload) => {
      const { values = {} } = findingOf(earlier(({ rainbond }) => Object.assign(rainbond, { preload }))) ?? {};
      return detailOf(language, values).includes('BuildKit');
    });
    expect(told).toEqual([true, true, false, false]);
  });

  test.each(['en', 'zh'] as const)('the review describes the effect of every fix in %s', (language) => {
    expect(Object.keys((textsOf(language).review as Texts).fixes as Texts)).toEqual(['title', ...installFixes]);
  });
});

describe('enable-fixes', () => {
  test('enabling fixes sets their plan fields but keeps the finding until the next install', () => {
    const plan = fixed(earlier());
    expect(changesOf(earlier(), plan).map(({ path, verdict }) => [path, verdict.class])).toEqual([
      ['kubernetes.applicationFailoverSeconds', 'in-place'],
      [expect.stringContaining('rainbond.internetAccess'), 'in-place'],
    ]);
    expect(findingOf(plan, [], earlier())).toMatchObject({ values: { unset: 0 } });
    expect(findingOf(plan, [], earlier())).not.toHaveProperty('fix');
  });

  test.each([
    ['online', {}, 'dockerfile'],
    ['online', { imageRepository: 'harbor.example/rainbond' }, 'images'],
    ['online', { preload: 'source' }, 'source'],
    ['bundle', {}, 'images'],
  ])('enabling fixes with %s artifacts and %j sets preload to %s', (kind, more, preload) => {
    const plan = earlier((each) => {
      each.artifacts = planSchema.shape.artifacts.parse({ kind });
      Object.assign(each.rainbond, { preload: 'images' }, more);
    });
    expect(fixed(plan).rainbond).toMatchObject({ preload });
    expect(findingOf(plan)?.values.buildkit).toBe(preload === 'images' ? 'missing' : 'preloaded');
  });

  test('enabling fixes preserves user-configured values', () => {
    const plan = earlier(({ kubernetes }) => Object.assign(kubernetes, { applicationFailoverSeconds: 0 }));
    expect(fixed(plan).kubernetes.applicationFailoverSeconds).toBe(0);
  });

  test('doesn’t set the field of a fix that is already recorded as installed', () => {
    expect(fixed(earlier(), ['builds']).rainbond).not.toHaveProperty('internetAccess');
  });
});
