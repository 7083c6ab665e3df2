import { expect, test } from 'vitest';
import { htmlOf } from '@/components/ui/testing';
import type { EtcdSpace } from '@/lib/cluster/readings';
import { samplePlan } from '@/lib/plan/samples';
import { EtcdSpaceNotice } from './etcd-space-notice';

const notice = (space: Partial<EtcdSpace>) =>
  htmlOf(
    <EtcdSpaceNotice
      planId="p"
      plan={samplePlan()}
      space={{ bytes: 1_700_000_000, used: 300_000_000, of: 2_000_000_000, full: false, ...space }}
    />,
  );

test('warns when the etcd database nears its quota and links to defragmentation', async () => {
  expect(await notice({ bytes: 1_599_000_000 })).toBe('');
  const html = await notice({});
  expect(html).toContain('almost full');
  expect(html).toContain('1,700 MB of 2,000 MB, of which 1,400 MB are unused');
  expect(html).toContain('href="/plans/p/operations/defragment-etcd"');
});

test('warns when an etcd member rejects writes, regardless of database size', async () => {
  expect(await notice({ bytes: 9_000_000, used: 1_000_000, full: true })).toContain('nothing can be created');
});
