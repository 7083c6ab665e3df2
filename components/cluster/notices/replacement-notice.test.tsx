import { expect, test, vi } from 'vitest';
import { htmlOf } from '@/components/ui/testing';
import { samplePlan } from '@/lib/plan/samples';
import { ReplacementNotice } from './replacement-notice';

vi.mock('next/navigation', () => ({ useRouter: () => ({}) }));
const plan = samplePlan();
const [host] = plan.hosts;
if (!host) throw new Error('the sample has no host');

test.each([
  ['etcd', 'href="/plans/p/operations/restore-etcd"'],
  ['remove', 'href="/plans/p/operations/remove-host?host=node-1&amp;gone=yes"'],
  ['add', `value="${host.address}"`],
  ['install', 'href="/plans/p/review"'],
] as const)('renders host replacement stage %s in both languages', async (stage, control) => {
  const notice = <ReplacementNotice planId="p" {...{ host, stage }} edited={{ plan, revision: 1, save: vi.fn() }} />;
  for (const language of ['en', 'zh'] as const) {
    const html = await htmlOf(notice, language);
    expect(html).toContain(control);
    expect(html).not.toContain('cluster.replace');
  }
});
