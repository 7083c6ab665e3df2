import { expect, test } from 'vitest';
import { rainbondCauses } from '@/components/run/testing/rainbond-run-fixture';
import { htmlOf } from '@/components/ui/testing';
import { internalCheckErrors } from '@/lib/cluster/reading';
import type { ClusterChangeEvent } from '@/lib/kubernetes/cluster-news';
import { useProblemText } from '../overview/use-problem-text';
import { EventList } from './event-list';

const { database: cause } = rainbondCauses(Date.parse('2026-11-27T12:00:00Z'));
const of = [cause.component, cause.subject].filter(Boolean).join(', ');

const news: [ClusterChangeEvent, en: string | RegExp, zh: string | RegExp][] = [
  [{ kind: 'nodeJoined', node: 'n1', state: 'NotReady' }, 'Node n1 joined: NotReady', '节点 n1 已加入：NotReady'],
  [{ kind: 'nodeState', node: 'n1', state: 'Ready' }, 'Node n1: Ready', '节点 n1：Ready'],
  [{ kind: 'nodeRemoved', node: 'n1' }, 'Node n1 was removed', '节点 n1 已移除'],
  [{ kind: 'podState', pod: 'a/b', state: 'Pending', node: '' }, 'Pod a/b: Pending', 'Pod a/b：Pending'],
  [{ kind: 'podState', pod: 'a/b', state: 'Ready', node: 'n1' }, 'Pod a/b: Ready on n1', 'Pod a/b：Ready（n1）'],
  [{ kind: 'podRemoved', pod: 'a/b' }, 'Pod a/b was removed', 'Pod a/b 已删除'],
  [
    { kind: 'condition', condition: 'DatabaseRegion', said: 'False DatabaseFailed dial tcp' },
    'RainbondCluster, condition DatabaseRegion: False DatabaseFailed dial tcp',
    'RainbondCluster 状况 DatabaseRegion：False DatabaseFailed dial tcp',
  ],
  [
    { kind: 'component', component: 'rbd-api', ready: 1, of: 2 },
    'Component rbd-api: 1 of 2 ready',
    '组件 rbd-api：1 / 2 就绪',
  ],
  [{ kind: 'componentRemoved', component: 'rbd-mq' }, 'Component rbd-mq was removed', '组件 rbd-mq 已删除'],
  [{ kind: 'cause', cause }, ` (${of}): ${cause.evidence}`, `（${of}）：${cause.evidence}`],
  [{ kind: 'causeGone', cause }, /^Resolved: .*MySQL/, /^已消除：.*MySQL/],
  [{ kind: 'event', said: 'pod a/b: Warning Failed x' }, 'pod a/b: Warning Failed x', 'pod a/b: Warning Failed x'],
];

async function lineOf(one: ClusterChangeEvent, language: 'en' | 'zh'): Promise<string> {
  const event = { kind: 'api', id: 1, at: 0, news: one, warning: false } as const;
  const html = await htmlOf(<EventList planId="p" past={[]} events={[event]} />, language);
  const text = /<span class="text"[^>]*>(.*?)<\/span>/.exec(html)?.[1] ?? '';
  return text.replaceAll('&#x27;', "'").replaceAll('&quot;', '"');
}

test.each(news)('translates the event %j but not its Kubernetes API message', async (one, en, zh) => {
  const matching = (text: string | RegExp) =>
    typeof text !== 'string'
      ? expect.stringMatching(text)
      : one.kind === 'cause'
        ? expect.stringContaining(text)
        : text;
  expect(await lineOf(one, 'en')).toEqual(matching(en));
  expect(await lineOf(one, 'zh')).toEqual(matching(zh));
});

function Problem({ of: problem }: { of: string }) {
  return useProblemText()(problem);
}

test('translates Slipway’s own errors and leaves other messages unchanged', async () => {
  for (const own of internalCheckErrors) expect(await htmlOf(<Problem of={own} />, 'zh')).toMatch(/^\p{Script=Han}.*/u);
  expect(await htmlOf(<Problem of="watch-cut" />)).toBe('The Kubernetes API watch was interrupted');
  expect(await htmlOf(<Problem of="connect ECONNREFUSED" />, 'zh')).toBe('connect ECONNREFUSED');
});
