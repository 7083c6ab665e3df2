import { expect, test } from 'vitest';
import { runWith } from '@/lib/runbook/kubernetes/testing/host';
import { scriptFile } from '@/lib/text/script-file';

/** Longhorn objects by KIND/NAME. */
type Records = Record<string, object>;
type Request = { request_put?: { key: string; value: string }; request_delete_range?: { key: string } };

const encode = (text: string) => Buffer.from(text).toString('base64');
const decode = (text: string) => Buffer.from(text, 'base64').toString();
const keyOf = (name: string) => encode(`/registry/longhorn.io/${name.replace('/', '/longhorn-system/')}`);
const nameOf = (key: string) => decode(key).replace(/^.*\/(\w+)\/longhorn-system/, '$1');
const record = (generation: number, spec = {}, metadata = {}) => ({
  metadata: { ...metadata, generation, uid: 'u' },
  spec,
});

/** A bash function body that answers range requests at revision 50 of cluster 7, and prints transactions. */
function gateway(records: Records, marker = ''): string {
  const answer = (pairs: string[][]) =>
    `echo '${JSON.stringify({
      header: { cluster_id: '7', revision: '50' },
      kvs: pairs.map(([key, value = '']) => ({ key, mod_revision: '3', value: encode(value) })),
    })}'`;
  const ranges = [...Map.groupBy(Object.keys(records), (name) => name.split('/')[0])].map(
    ([kind, names]) =>
      `*'"${keyOf(`${kind}/`)}"'*) ${answer(names.map((name) => [keyOf(name), JSON.stringify(records[name])]))} ;;`,
  );
  return `local request; read -r request; case $request in
*success*) echo "$request" >&2 ;;
${ranges.join('\n')}
*range_end*) ${answer([])} ;;
*) ${answer(marker ? [['marker', marker]] : [])} ;;
esac`;
}

function restore(snapshot: Records, previous: Records, marker = ''): Records {
  const { exitCode, said } = runWith(
    {},
    `${scriptFile('lib/modules/storage/longhorn/etcd-records.sh')}
restored_etcd() { ${gateway(snapshot, marker)}; }
previous_etcd() { ${gateway(previous)}; }
read_previous_records; write_previous_records`,
  );
  expect(exitCode, said).toBe(0);
  const result = { ...snapshot };
  const requests = (said.match(/^\{.*/gm) ?? []).flatMap((line): Request[] => JSON.parse(line).success);
  for (const { request_put: put, request_delete_range: deleted } of requests) {
    if (put) result[nameOf(put.key)] = JSON.parse(decode(put.value));
    if (deleted) delete result[nameOf(deleted.key)];
  }
  return result;
}

const common = { 'volumes/my-r-db': record(2), 'engines/my-r-db-e-0': record(2), 'replicas/my-r-db-r-a': record(2) };
const healthy = { ...common, 'replicas/my-r-db-r-b': record(2) };
const failed = { ...common, 'replicas/my-r-db-r-b': record(3, { failedAt: '2026-03-03T00:00:00Z' }) };

test.each<[string, Records]>([
  ['a failed replica', failed],
  ['a replica on a new host', { ...common, 'replicas/my-r-db-r-c': record(1), 'nodes/new': record(1) }],
  ['an expansion', { ...healthy, 'volumes/my-r-db': record(3, { size: '2' }) }],
  ['a moved engine', { ...healthy, 'engines/my-r-db-e-0': record(10, { nodeID: 'b' }) }],
])('an etcd restore preserves the record of %s', (_, previous) => {
  expect(restore(healthy, previous)).toEqual(previous);
});

test.each<[string, Records]>([
  ['empty data', {}],
  ['a newer volume', { ...failed, 'volumes/new': record(1), 'replicas/new-r-a': record(1) }],
  ['a pending deletion', { 'volumes/my-r-db': record(3, {}, { deletionTimestamp: '2026-03-03T00:00:00Z' }) }],
  ['a member that stopped before the snapshot', healthy],
])('an etcd restore ignores %s', (_, previous) => {
  expect(restore(failed, previous)).toEqual(failed);
});

test('the member with the highest revision in this restore wins', () => {
  const results = ['7 60', '7 40', '6 60'].map((marker) => restore(healthy, failed, marker));
  expect(results).toEqual([healthy, failed, failed]);
});
