import fc from 'fast-check';
import { expect, it } from 'vitest';
import { healthOf } from '@/lib/cluster/health/health';
import { disk, mysqlGroupSamplePlan, type Situation, sampleClusterView } from '@/lib/cluster/health/testing';
import { successfulReading } from '@/lib/cluster/reading';
import { type Language, languages } from '@/lib/i18n/languages';
import { textsOf } from '@/lib/i18n/messages';
import { operationLink } from '@/lib/operations/link';
import { strictTranslator } from '@/lib/plan/testing/texts';
import type { IncidentAlert } from './alert';
import { messageOf } from './message';
import { protocols } from './protocols';

const translators = { en: strictTranslator('en', textsOf('en')), zh: strictTranslator('zh', textsOf('zh')) };

function textIn(
  situation: Situation,
  language: Language = 'en',
  event: IncidentAlert['event'] = 'opened',
  more: Partial<IncidentAlert> = {},
): string {
  const health = healthOf({
    planId: 'p',
    plan: mysqlGroupSamplePlan,
    view: sampleClusterView(situation),
    now: 0,
    operationLink,
  });
  const head = { incident: 'i', topic: 'availability', severity: 'critical', since: 0, at: 3_900_000 } as const;
  const alert = { ...health, ...head, event, cluster: { id: 'p', name: 'prod' }, applications: undefined, ...more };
  return messageOf(alert, { t: translators[language], linkBase: 'https://slipway.test', timeZone: 'Asia/Shanghai' })
    .text;
}

it('an alert lists the failure, working services, the impact of another failure and a repair link', () => {
  const text = textIn({ off: ['node-2'] });
  expect(text).toMatch(/^Slipway \[Critical\] prod: Host node-2 is down\n/);
  expect(text).toMatch(/Platform services available: Kubernetes API, .*Database/);
  expect(text).toMatch(/Next failure: Losing any one of node-1, node-3 would take down: Kubernetes API, .*Database/);
  expect(text).toContain('Since: 1970-01-01 08:00:00 GMT+8');
  expect(text).toContain('Replace node-2: https://slipway.test/plans/p/operations/remove-host?host=node-2&gone=yes');
});

it('an alert links to outage recovery when several hosts are down', () => {
  expect(textIn({ off: ['node-1', 'node-2'] })).toContain('/operations/restore-etcd');
});

it('an alert for an unreachable cluster omits service availability', () => {
  expect(textIn({ blind: true })).not.toMatch(/Next failure|services available/);
});

it('a resolved alert includes the incident’s duration', () => {
  expect(textIn({ off: ['node-2'] }, 'en', 'resolved')).toMatch(/^Slipway \[Resolved\].*Lasted 1 h 5 min/s);
  expect(textIn({ off: ['node-2'] }, 'zh', 'resolved')).toMatch(/^Slipway【已恢复】.*持续 1 小时 5 分钟/s);
});

it('an alert and its link fit WeCom’s 2,048-byte limit for any number of problems', () => {
  const names = fc.array(fc.string({ unit: 'grapheme', maxLength: 120, size: 'max' }), { maxLength: 30 });
  const fits = fc.property(names, fc.constantFrom(...languages), (mounts, language) => {
    const filesystems = successfulReading(
      mounts.map((name) => disk('node-1', 99, { name })),
      0,
    );
    const text = textIn({ off: ['node-2'], mysql: 0, readings: { filesystems } }, language);
    expect(Buffer.byteLength(text)).toBeLessThanOrEqual(2048);
    expect(text).toMatch(/\/plans\/p\/cluster$/);
  });
  fc.assert(fits, { seed: 35, numRuns: 30 });
});

const off = { off: ['node-2'] };
const stopped = (...names: string[]) => ({
  applications: {
    affected: names.map((name) => ({
      id: name,
      team: 'sales',
      application: name,
      component: name,
      state: 'down' as const,
      hosts: ['node-2'],
    })),
    others: 0,
  },
});

it('an alert lists stopped applications instead of working services', () => {
  const text = textIn(off, 'en', 'opened', stopped('shop', '订单'));
  expect(text).toContain('Host node-2 is down, and applications are down\n');
  expect(text).toContain('Applications down:\n- sales / shop / shop\n- sales / 订单 / 订单\n');
  expect(text).not.toContain('services available');
});

it('an alert lists an application once, with the components that wait for a dependency', () => {
  const affected = stopped('db', 'web', 'jobs').applications.affected.map((each) => ({
    ...each,
    application: 'orders',
    ...(each.id === 'web' && { blockedBy: { id: 'db', name: 'db' } }),
    ...(each.id === 'jobs' && { state: 'degraded' as const }),
  }));
  const text = textIn(off, 'en', 'opened', { applications: { affected, others: 0 } });
  expect(text).toContain('Applications down:\n- sales / orders / db, web (depends on db)\n\n');
});

it('escapes application names in every chat format without exceeding the size limit', () => {
  const piece = fc.constantFrom(
    '<at user_id="all">',
    '<@all>',
    '<!channel>',
    '@all',
    '[a](b)',
    'http://x',
    '\nSince: ',
    '\u202e',
    '{n}',
    '订单',
    '😀',
  );
  const names = fc.array(fc.string({ unit: piece, maxLength: 40 }), { minLength: 1, maxLength: 50, size: 'max' });
  const events = fc.constantFrom('opened', 'worsened', 'improved', 'reminder');
  const plain = fc.property(names, fc.constantFrom(...languages), events, (all, language, event) => {
    const text = textIn({ ...off, mysql: 0 }, language, event, {
      ...stopped(...all),
      run: { number: 2, kind: 'drill' },
    });
    for (const kind of ['feishu', 'dingtalk', 'wecom', 'slack'] as const) {
      const body = JSON.parse(
        protocols[kind].request({ url: 'http://127.0.0.1', secret: '', text, document: {}, now: 0 }).body,
      );
      const sent: string = body.content?.text ?? body.text.content ?? body.text;
      expect(sent).not.toMatch(/[<@\u202e]|\]\(|http:\/\/x|\nSince: (?!1970)/);
      expect(sent).toMatch(/\n- sales.*\/cluster\/applications$/s);
      expect(sent.isWellFormed()).toBe(true);
      expect(Buffer.byteLength(sent)).toBeLessThanOrEqual(kind === 'slack' ? 4000 : 2048);
    }
  });
  fc.assert(plain, { seed: 53, numRuns: 30 });
});

it('translates the reasons for a partial backup', () => {
  const missing = [
    { what: 'build-folder', name: 'node-2', why: 'unreachable', detail: 'node-2' },
    { what: 'volume', name: 'shop/data', why: 'new', detail: 'bound during the backup' },
    { what: 'keys', name: '', why: 'lost', detail: '' },
  ];
  const head = {
    id: 'backup/partial',
    topic: 'backups',
    kind: 'backup-partial',
    severity: 'warning',
    holdSeconds: 0,
  } as const;
  const text = textIn({}, 'zh', 'opened', {
    problems: [{ ...head, values: { count: 3 }, missing, action: { name: 'back-up', href: '/' } }],
  });
  expect(text.match(/缺少 3 项.*/)?.[0].match(/[a-z][\w/-]+/gi)).toEqual(['node-2', 'node-2', 'shop/data']);
});
