import { expect, test } from 'vitest';
import { goldenInput } from '@/lib/runbook/testing';
import { apiPause } from './api-pause';

const { plan } = goldenInput('three-hosts-debian');

test('the pause is that of four checks that hang, of the takeover and of an election', () => {
  expect(apiPause(plan)).toMatchObject([{ values: { address: '10.0.0.100', seconds: 15 } }]);
  const api = { ...plan.entry.api, advertIntervalSeconds: 2 };
  expect(apiPause({ ...plan, entry: { ...plan.entry, api } })).toMatchObject([{ values: { seconds: 21 } }]);
});

test('none is promised without a majority, or without a virtual address', () => {
  expect(apiPause({ ...plan, hosts: plan.hosts.slice(1) })).toEqual([]);
  expect(apiPause({ ...plan, entry: { ...plan.entry, api: { kind: 'host' } } })).toEqual([]);
});
