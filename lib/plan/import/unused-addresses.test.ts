import fc from 'fast-check';
import { expect, test } from 'vitest';
import { importAny } from './import-any';

const address = fc
  .tuple(fc.constantFrom('10.0.0', '10.0.1', '203.0.113'), fc.integer({ min: 1, max: 30 }))
  .map((parts) => parts.join('.'));
const addresses = fc
  .tuple(fc.array(address, { minLength: 1, maxLength: 3 }), fc.constantFrom('、', ' ', ', ', ';', '/', ' or '))
  .map(([list, separator]) => list.join(separator));
const row = fc.tuple(
  fc.constantFrom('m1', 'm2', 'w1', 'worker', '', 'vip', 'Pod网段', '#old1', '同上'),
  fc.oneof(
    address,
    addresses,
    address.map((each) => `${each} (VIP)`),
  ),
  fc.constantFrom('master', 'worker', 'etcd', '虚拟IP', ''),
  fc.oneof(
    fc.constantFrom('', 'eth1', 'BMC'),
    addresses.map((each) => `原为${each}`),
    address,
  ),
);
const line = fc.oneof(
  { weight: 5, arbitrary: row },
  { weight: 1, arbitrary: fc.tuple(fc.oneof(fc.constant('Workers:'), addresses)) },
);
const layout = fc.constantFrom<(cells: string[]) => string>(
  (cells) => cells.map((cell) => `"${cell}"`).join(),
  (cells) => cells.join('\t'),
  (cells) => `| ${cells.join(' | ')} |`,
  (cells) => cells.map((cell) => cell || '-').join('   '),
);
const found = (text: string) => text.match(/\d+\.\d+\.\d+\.\d+/g) ?? [];

test('imported and skipped addresses match the addresses in the table', () => {
  let accepted = 0;
  fc.assert(
    fc.property(fc.array(line, { minLength: 2, maxLength: 6 }), layout, fc.boolean(), (rows, write, titled) => {
      const text = [...(titled ? [['name', 'ip', 'role', 'notes']] : []), ...rows].map(write).join('\n');
      const { imported } = importAny(text);
      if (!imported) return;
      accepted += 1;
      const used = imported.plan.hosts.flatMap((host) => [host.address, host.internalAddress]);
      // A skipped host without a name is listed under its address.
      const listed = imported.notCarriedOver.flatMap(({ path, value, reason }) =>
        found(reason === 'otherPurpose' ? value || path : value),
      );
      expect(new Set([...used, ...listed].filter(Boolean))).toEqual(new Set(found(text)));
    }),
    { seed: 54, numRuns: 150 },
  );
  expect(accepted).toBeGreaterThan(75);
});
