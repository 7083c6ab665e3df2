import { expect, test } from 'vitest';
import { gib } from '../volumes/claim-spec';
import { checkLonghornRoom, readLonghornRoom } from './longhorn-room';

/** A 100 GiB disk, of which Longhorn allocates 210 and keeps 10 free. */
type Host = { free?: number; scheduled?: number; failing?: string };
const nodeOf = ({ free = 60, scheduled = 130, failing = 'Multipathd' }: Host, index: number) => ({
  metadata: { name: `node-${index + 1}` },
  spec: { allowScheduling: true, disks: { a: { allowScheduling: true, storageReserved: 30 * gib } } },
  status: {
    conditions: [{ type: failing, status: 'False' }],
    diskStatus: { a: { storageMaximum: 100 * gib, storageAvailable: free * gib, storageScheduled: scheduled * gib } },
  },
});
const current = {
  spec: { size: String(10 * gib) },
  status: { actualSize: 8 * gib, kubernetesStatus: { namespace: 'shop', pvcName: 'data', pvStatus: 'Bound' } },
};

/** Restores 2 GiB for a 10 GiB claim that now holds 8. */
async function check(hosts: Host[] | null, mode: 'new' | 'copy' | 'overwrite', provisioner = 'driver.longhorn.io') {
  const longhorn = await readLonghornRoom({
    get: async <T>(path: string) => ({ value: path.includes('minimal') ? '10' : '300' }) as T,
    list: async <T>(path: string) => {
      if (!hosts) throw new Error('timed out');
      return (path.endsWith('/nodes') ? hosts.map(nodeOf) : [current]) as T[];
    },
  });
  const classes = [{ metadata: { name: 'fast' }, provisioner, parameters: { numberOfReplicas: '3' } }];
  const spec = { storageClassName: 'fast', accessModes: [], resources: { requests: { storage: '10Gi' } } };
  const destination = { mode, volume: { namespace: 'shop', claim: 'data' }, created: { claim: 'copy', spec } };
  const result = checkLonghornRoom({ longhorn, classes }, destination, 2 * gib);
  return 'why' in result ? result.why : result;
}
const three = (host: Host) => [host, host, host];
const twoReplicas = [{ text: 'note.fewer-replicas', values: { replicas: 2, wanted: 3 } }];

test.each<[string, Host[] | null, object]>([
  ['exactly enough left to allocate', three({ scheduled: 200 }), []],
  ['too little left to allocate', three({ scheduled: 201 }), { code: 'allocated', values: { size: '10Gi', left: 9 } }],
  ['disks that are 85% full', three({ free: 15 }), []],
  ['full disks', three({ free: 5 }), { code: 'disk-full', values: { missing: 8 } }],
  ['a disk that the data would fill', [{}, { free: 11 }, {}], { code: 'disk-full', values: { hosts: 'node-2' } }],
  ['such a disk and three others', [{}, { free: 11 }, {}, {}], []],
  ['a disk that Longhorn skips as full', [{}, { free: 9 }, {}], twoReplicas],
  ['a host that is down', [{}, {}, { failing: 'Ready', free: 11 }], twoReplicas],
  ['only cordoned hosts', three({ failing: 'Schedulable' }), { code: 'no-disk' }],
  ['no answer from Longhorn', null, [{ text: 'note.room-unknown' }]],
])('reviews a new claim with %s', async (_title, hosts, expected) => {
  expect(await check(hosts, 'new')).toMatchObject(expected);
});

test('a safety copy needs space for the current data', async () => {
  expect(await check(three({ free: 15 }), 'copy')).toMatchObject({ code: 'disk-full', values: { missing: 4 } });
});

test('overwriting and other storage need no new Longhorn volume', async () => {
  expect(await check(three({ scheduled: 210 }), 'overwrite')).toEqual([]);
  expect(await check(three({ scheduled: 210 }), 'new', 'rancher.io/local-path')).toEqual([]);
});
