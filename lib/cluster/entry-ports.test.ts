import { expect, it } from 'vitest';
import { samplePlan, withRainbond } from '@/lib/plan/samples';
import { consoleAddress, entryPorts, probedAddress } from './entry-ports';

const plan = samplePlan((each) => withRainbond(each));

it('includes the application, WebSocket, Rainbond console and region API ports', () => {
  expect(entryPorts(plan)).toEqual([80, 443, 6060, 7070, 8443]);
  expect(consoleAddress(plan)).toBe('http://10.0.0.101:7070');
});

it('omits the port and link when the Rainbond console is disabled', () => {
  const bare = samplePlan((each) => {
    withRainbond(each);
    if (each.rainbond.kind !== 'none') each.rainbond.console = false;
  });
  expect(entryPorts(bare)).not.toContain(7070);
  expect(consoleAddress(bare)).toBeNull();
});

it('returns no ports without Rainbond', () => {
  expect(entryPorts(samplePlan())).toEqual([]);
});

it('the Rainbond console URL falls back to the first gateway and brackets IPv6 addresses', () => {
  const on = (address: string) =>
    samplePlan((each) => {
      withRainbond(each);
      each.entry.application = { kind: 'none' };
      for (const host of each.hosts) host.address = address;
    });
  expect(consoleAddress(on('10.0.0.11'))).toBe('http://10.0.0.11:7070');
  expect(consoleAddress(on('fd00::11'))).toBe('http://[fd00::11]:7070');
});

it('probes the first gateway of a Rainbond without an entry, and nothing without Rainbond', () => {
  const plan = samplePlan((each) => {
    withRainbond(each);
    each.entry.application = { kind: 'none' };
    for (const host of each.hosts) host.internalAddress = host.address.replace('10.0.', '10.9.');
  });
  expect(probedAddress(plan)).toBe('10.9.0.11');
  expect(probedAddress({ ...plan, rainbond: { kind: 'none' } })).toBe('');
});
