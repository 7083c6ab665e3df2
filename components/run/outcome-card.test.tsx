import { expect, test } from 'vitest';
import { htmlOf } from '@/components/ui/testing';
import { languages } from '@/lib/i18n/languages';
import { goldenRunbook } from '@/lib/runbook/testing';
import type { RunView } from '@/lib/runs/view';
import { OutcomeCard } from './outcome-card';

const asked = async () => ({ ok: true as const, data: null });

async function cardOf(
  golden: string,
  language: 'en' | 'zh',
  consoleUrl: string | null = null,
  maySeeLogin = false,
  skipped = false,
): Promise<string> {
  const { kind, hosts, phases, steps } = goldenRunbook(golden);
  const view: RunView = {
    ...{ id: 'r', number: 3, planId: 'p', planName: 'prod', kind, version: 1, state: 'succeeded', hosts, phases },
    ...{ createdAt: 0, startedAt: 0, finishedAt: 1, createdBy: 'Wei', cancelRequested: false, lastSeq: 0 },
    ...{ redactedLines: 0, cluster: null, hasKubeconfig: false },
    steps: steps.map((step) => ({
      ...step,
      state: 'succeeded',
      attempts: [],
      uploadBytes: 0,
      ...(skipped && { skipped }),
    })),
  };
  return htmlOf(
    <OutcomeCard
      view={view}
      consoleUrl={consoleUrl}
      maySeeLogin={maySeeLogin}
      actions={{ retryStep: asked, skipStep: asked, retryFailed: asked, cancelRun: asked }}
      onError={() => {}}
    />,
    language,
  );
}

test.each(languages)(
  'after console migration, shows the new URL, the retained data and a rollback link (%s)',
  async (language) => {
    const html = await cardOf('migrate-console', language);
    expect(html).toContain('href="http://10.0.0.11:7071"');
    for (const said of ['rainbond-allinone', 'node-2', '/root/rainbonddata']) expect(html).toContain(said);
    expect(html).toMatch(/href="\/plans\/p\/console\?host=node-2[^"]*to=back"/);
  },
);

test.each(languages)(
  'after a rollback, shows the original console URL and a link to migrate again (%s)',
  async (language) => {
    const html = await cardOf('migrate-console-back', language);
    expect(html).toContain('href="http://10.0.0.12:7070"');
    expect(html).toMatch(/href="\/plans\/p\/console\?host=node-2"/);
  },
);

test.each(languages)(
  'after an install, links to the Rainbond console and explains the first account (%s)',
  async (language) => {
    const url = 'http://10.0.0.101:7070';
    const html = await cardOf('rainbond-6', language, url);
    expect(html.match(new RegExp(`<a[^>]*href="${url}"`, 'g'))).toHaveLength(2);
    expect(html).toContain(
      { en: 'register in the Rainbond console now', zh: '请立即在 Rainbond 控制台注册' }[language],
    );
  },
);

test.each(languages)(
  'explains how to connect another Rainbond console when none was installed (%s)',
  async (language) => {
    expect(await cardOf('rainbond-6', language)).toContain('region');
    expect(await cardOf('three-hosts-debian', language)).not.toContain('region');
  },
);

test.each(languages)('shows the new version after an upgrade (%s)', async (language) => {
  const html = await cardOf('upgrade-kubernetes', language);
  expect(html).toContain('v1.37.3');
  expect(html).toContain('href="/plans/p/cluster"');
});

test.each(languages)('offers authorized users the Rainbond login that the run created (%s)', async (language) => {
  const url = 'http://10.0.0.101:7070';
  const button = { en: 'Show login</button>', zh: '查看登录信息</button>' }[language];
  expect(await cardOf('console-setup', language, url, true)).toContain(button);
  expect(await cardOf('console-setup', language, url, false)).not.toContain(button);
  expect(await cardOf('rainbond-6', language, url, true)).not.toContain(button);
});

test.each(languages)('advises a DNS change after a restore, but not after a rehearsal (%s)', async (language) => {
  const change = { en: 'update their DNS records', zh: '请更新应用的 DNS 记录' }[language];
  expect(await cardOf('restore-platform', language)).toContain(change);
  const rehearsal = await cardOf('rehearsal', language);
  expect(rehearsal).not.toContain(change);
  expect(rehearsal).toContain({ en: 'don’t change DNS', zh: '请勿修改 DNS' }[language]);
});

test.each(languages)('says when a restore skipped parts (%s)', async (language) => {
  const except = { en: 'except for the skipped parts', zh: '除跳过的部分外' }[language];
  expect(await cardOf('restore-platform', language, null, false, true)).toContain(except);
  expect(await cardOf('restore-platform', language)).not.toContain(except);
});

test.each(languages)('a platform restore names the volumes that it didn’t load (%s)', async (language) => {
  expect(await cardOf('restore-platform', language)).not.toContain('shop/manual7');
  expect(await cardOf('restore-platform', language, null, false, true)).toContain('<li>shop/manual7');
});
