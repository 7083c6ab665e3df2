import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import { ApiClient } from '@/lib/kubernetes/api-client';
import { failed, type Given, type Host, healthy, serveCluster } from '@/lib/modules/storage/longhorn/testing';
import { samplePlan } from '@/lib/plan/samples';
import { storageSchema } from '@/lib/plan/schema';
import { apiForKubectl, hasKubectl, runWithKubectl } from '@/lib/runbook/rainbond/testing/kubectl';
import { scriptHead } from '@/lib/runbook/step';
import { prepareLeftoverRemoval } from './prepare';

const plan = { ...samplePlan(), storage: storageSchema.parse({ kind: 'longhorn' }) };
const server = await apiForKubectl();
const api = await ApiClient.open({ kubeconfig: server.kubeconfig() });
let restores: { createdAt: Date }[];
afterAll(() => api.close().then(() => server.close()));
vi.mock('@/lib/cluster/installed', () => ({ loadInstalledState: async () => ({ plan, revision: 1 }) }));
vi.mock('@/lib/cluster/open-reader', () => ({
  askCluster: (_: string, work: (client: ApiClient) => unknown) => work(api),
}));
vi.mock('@/lib/store/db', () => ({ db: () => ({ run: { findMany: async () => restores } }) }));
vi.mock('../reached-host', () => ({ chosenControlPlane: async () => plan.hosts[0] }));
beforeEach(() => {
  restores = [];
  server.asked.length = 0;
});

const orphan: Host = { orphan: 'data-000000n0' };
const unknown: Host = { orphan: 'newer-0a1b2c3d' };
const replaced = [failed, healthy, healthy, healthy];
const prepare = (unverified: 'yes' | 'no') => prepareLeftoverRemoval('p', { unverified });

test.each<[string, string, Host[], string?]>([
  ['an orphan beside a healthy replica', 'deleted deleted', [orphan, healthy]],
  ['a failed replica that was replaced', 'deleted deleted', replaced],
  ['an orphan of a backup’s clone', 'deleted deleted', [{ orphan: 'slipway-backup-1-0a1b2c3d' }]],
  ['an orphan of an unknown volume', 'unverified deleted', [unknown]],
  ['an orphan found after an etcd restore', 'unverified deleted', [orphan, healthy], '2026-03-01'],
  ['a replica that failed before an etcd restore', 'unverified deleted', replaced, '2026-03-03'],
  ['an orphan of a faulted volume', 'needed needed', [orphan, failed]],
  ['an orphan whose volume is on a host that is off', 'needed needed', [orphan, { ...healthy, state: 'down' }]],
  ['an orphan that a replica uses', 'none none', [{ ...orphan, ...healthy }, healthy]],
  ['a failed replica that can be reused', 'none none', [failed, healthy, healthy]],
  ['leftovers on a host that is off', 'none none', replaced.with(0, { ...failed, ...unknown, state: 'down' })],
  ['a folder that Longhorn did not name', 'none none', [{ orphan: '* $(id)-0a1b2c3d' }]],
])('for %s, the results without and with unverified replicas are: %s', async (_title, expected, hosts, restored) => {
  serveCluster(server, hosts);
  if (restored) restores = [{ createdAt: new Date(restored) }];
  const results = [await prepare('no'), await prepare('yes')];
  expect(results.map(({ runbook, why }) => (runbook ? 'deleted' : why?.code)).join(' ')).toBe(expected);
});

test('the review lists what is kept, and the runbook omits it', async () => {
  serveCluster(server, [orphan, unknown, healthy]);
  const { runbook, sections } = await prepare('no');
  expect(await sections?.()).toMatchObject([
    { title: { text: 'deleted' }, lines: [{ below: [{ values: { host: 'n0' } }] }] },
    { title: { text: 'kept' }, lines: [{ text: 'verdicts.unknown' }] },
  ]);
  expect(runbook?.steps[0]?.act).not.toContain('orphan-n1');
});

test.skipIf(!hasKubectl).each<[string, Host[], Host[], string[], Given?]>([
  ['Deleting data-', [orphan, healthy], [orphan, healthy, unknown], ['orphan-n0']],
  ['Deleting data-', replaced, replaced, ['replica-n0']],
  ['Deleting newer-', [unknown], [unknown], ['orphan-n0']],
  ['has 0 of 3 replicas', [orphan, healthy], [orphan, failed], []],
  ['uses it again', [orphan, healthy], [{ ...orphan, ...healthy }], []],
  ['uses it again', replaced, replaced.with(0, healthy), []],
  ['is unavailable', replaced, replaced.with(0, { ...failed, state: 'down' }), []],
  ['no longer exists', [orphan, healthy], [orphan], [], { name: 'other' }],
  ['exists again', [unknown], [unknown], [], { name: 'newer' }],
])(
  'the run checks the reviewed leftovers again (%#: %s)',
  { timeout: 120_000 },
  async (text, reviewed, now, deleted, given) => {
    serveCluster(server, reviewed);
    const act = (await prepare('yes')).runbook?.steps[0]?.act ?? '';
    serveCluster(server, now, given);
    expect(await runWithKubectl(server, act.replace(scriptHead, ''))).toEqual({
      code: deleted.length > 0 ? 0 : 1,
      out: expect.stringContaining(text),
    });
    expect(server.asked.filter(({ method }) => method === 'DELETE').map(({ path }) => path.split('/').at(-1))).toEqual(
      deleted,
    );
  },
);
