import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { checkCommands, imageRequirements } from './programs';

test('every entry of the table matches an image that Slipway installs', () => {
  const images = [...imageRequirements().keys()];
  expect(() => imageRequirements(images.filter((image) => !image.includes('/rbd-db:')))).toThrow('image rbd-db');
});

test.each([
  ['cat sleep', 0, ''],
  ['absent-one cat absent-two sleep', 1, 'absent-one is missing\nabsent-two is missing\n'],
])('the check for "%s" exits with %i', (programs, status, stderr) => {
  const results = checkCommands({ programs }).map(([name = '', ...rest]) =>
    spawnSync(name, rest, { encoding: 'utf8' }),
  );
  expect(results).toMatchObject([{ status, stderr }]);
});
