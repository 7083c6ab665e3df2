import { expect, test } from 'vitest';
import { corefileSays } from './corefile';

const block = (zone: string, template: string) => `${zone}:53 {\n  template ${template} {\n    rcode NOERROR\n  }\n}\n`;

test.each([
  // As the install writes it.
  ['apps.example', 'IN A', 'template'],
  ['apps.example.', 'ANY ANY', 'template'],
  ['.', 'IN A apps.example', 'template'],
  ['.', 'IN A other.example', 'nobody'],
  ['other.example', 'IN A', 'nobody'],
  ['.', 'ANY AAAA', 'nobody'],
])('in the zone %s, “template %s” has a name of apps.example answered by %s', (zone, template, by) => {
  expect(corefileSays(block(zone, template), 'shop.apps.example').by).toBe(by);
});
