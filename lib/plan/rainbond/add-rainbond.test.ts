import { expect, test } from 'vitest';
import { roleChanges } from '../assign/complete-roles';
import { headlineOf } from '../availability/headline';
import { schedulable, withRole } from '../availability/holders';
import { modelOf } from '../availability/model';
import { blocking, findingsOf } from '../findings';
import { addHosts } from '../hosts/add-hosts';
import { parseHostLines } from '../hosts/parse-host-lines';
import { importAny } from '../import/import-any';
import { importedWithRainbond } from '../import/with-rainbond';
import { newPlan } from '../new-plan';
import { planAnswersSchema, withAnswers } from '../plan-answers';
import { requestedPlan } from '../plan-request';
import { sampleFactsOf } from '../samples';
import { hostsWithRole, type Plan } from '../schema';
import { fitToAddedHosts } from './add-rainbond';

/** With addresses and a login, the plan installs on hosts of the minimum size. From three, any one may fail. */
function expectUsable(draft: Plan) {
  const answers = planAnswersSchema.parse({ ssh: { credential: 'key' }, api: '10.0.0.100', application: '10.0.0.101' });
  const plan = withAnswers(draft, { ...answers, hosts: draft.hosts.map((_host, index) => `10.0.0.${11 + index}`) });
  expect(plan.rainbond.kind).toBe('6.x');
  expect(blocking(findingsOf({ plan, facts: sampleFactsOf(plan), bundle: null }))).toEqual([]);
  expect(headlineOf(modelOf(plan)).tolerates).toBe(plan.hosts.length < 3 ? 0 : 1);
  const builders = withRole(plan, 'build');
  expect(builders.filter((host) => !schedulable(plan).includes(host))).toEqual([]);
  expect(builders.length > 1).toBe(plan.hosts.length >= 3);
  expect(plan.domains).toEqual([]);
}

const empty = requestedPlan({ name: 'prod', template: 'empty', rainbond: true });
const paste = (plan: Plan, text: string) => fitToAddedHosts(plan, addHosts(plan, parseHostLines(text).hosts).plan);

/** @param cells the hosts' roles, separated by commas */
function table(cells: string): Plan {
  const rows = cells.split(',').map((roles, index) => `h${index + 1},10.0.0.${11 + index},${roles}`);
  return importAny(['name,ip,roles', ...rows].join('\n')).imported?.plan ?? expect.fail(cells);
}

test.each(['rainbond-one-host', 'rainbond-six-hosts', 'rainbond-nine-hosts'] as const)(
  'the template %s needs only addresses and a login',
  (template) => expectUsable(newPlan('prod', template)),
);

test.each([1, 2, 3, 4, 5, 6, 9, 20])('%i pasted hosts need no further edits', (count) => {
  expectUsable(paste(empty, `10.0.0.[11-${10 + count}]`));
});

test('hosts pasted one at a time need no further edits', () => {
  let plan = empty;
  for (const last of [11, 12, 13, 14]) {
    plan = paste(plan, `10.0.0.${last}`);
    expectUsable(plan);
  }
});

test('pasting preserves the user’s choices', () => {
  const local: Plan = { ...paste(empty, '10.0.0.[11-13]'), storage: { kind: 'built-in' } };
  expect(paste(local, '10.0.0.14').storage).toEqual(local.storage);
  expect(paste(newPlan('prod', 'empty'), '10.0.0.[11-13]').storage.kind).toBe('none');
});

test.each([
  'worker',
  'master,worker',
  'master,master',
  ',,',
  'master,worker,worker',
  'master,master,master',
  'worker,worker,worker',
  'master,etcd,worker',
  'master,master,master,master',
  'master,master,master,master,worker,worker',
  'master etcd,master etcd,worker etcd,worker',
  'master,master,master,worker,worker',
  'master,master,etcd,etcd,etcd',
  'master,etcd,etcd,etcd,worker,worker',
  'master,etcd,etcd,etcd,etcd,worker,worker',
  'master,master,master,etcd,worker,gateway,build',
  'master gateway build,master gateway build,master,worker,worker,worker',
  'master,worker,mysql,mysql,mysql,mysql,nfs server',
])('an imported table needs no further edits: %s', (cells) => expectUsable(importedWithRainbond(table(cells), 'csv')));

test('keeps sufficient roles from a file, and reports the added ones', () => {
  const given = table('etcd,etcd,etcd,master,master,worker gateway build,worker gateway build,worker');
  expect(roleChanges(given, importedWithRainbond(given, 'csv'))).toEqual([
    { host: 'h4', added: ['mysql'], removed: [] },
    { host: 'h5', added: ['mysql'], removed: [] },
    { host: 'h8', added: ['control-plane', 'mysql'], removed: [] },
  ]);
});

test('spreads added control planes across the file’s racks', () => {
  const given = table('master,worker,worker,worker,worker');
  const hosts = given.hosts.map((host, index) => ({ ...host, failureDomain: 'AABBC'.charAt(index) }));
  const controlPlanes = hostsWithRole(importedWithRainbond({ ...given, hosts }, 'csv'), 'control-plane');
  expect(controlPlanes.map((host) => host.failureDomain)).toEqual(['A', 'B', 'C']);
});

test('a Slipway plan without Rainbond is imported unchanged', () => {
  const plan = newPlan('prod', 'three-hosts');
  expect(importedWithRainbond(plan, 'slipway')).toEqual(plan);
});
