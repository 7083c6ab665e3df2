import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, test } from 'vitest';
import { emptyFolder } from '@/lib/artifacts/testing';
import { workbookOf } from '@/lib/plan/import/testing/workbook';
import { slipway } from '../testing';

test('--column overrides a detected column type without printing passwords or unknown columns', async () => {
  const folder = await emptyFolder();
  await writeFile(path.join(folder, 'a.csv'), '主机名,IP,备用,root密码,备注\nm1,10.0.0.1,10.1.0.1,Pw-one1,Pw-two2\n');
  const guessed = slipway(folder, ['plan', 'import', 'a.csv']);
  expect(guessed.stderr).toContain('3=internalAddress (备用), 4=password (root密码), 5=ignore (备注)');
  const chosen = slipway(folder, [
    'plan',
    'import',
    'a.csv',
    '--json',
    '--column',
    '2=ignore',
    '--column',
    '备用=address',
  ]);
  expect(JSON.parse(chosen.stdout).plan.hosts).toMatchObject([{ address: '10.1.0.1', internalAddress: '' }]);
  expect(JSON.parse(chosen.stdout).plan.rainbond.kind).toBe('none');
  expect(JSON.stringify([guessed, chosen])).not.toContain('Pw-');
  expect(slipway(folder, ['plan', 'import', 'a.csv', '--column', '2=ip'])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('one of: name, address'),
  });
});

test('imports a workbook', () => {
  const { code, stdout } = slipway(path.resolve('lib/plan/import/kinds'), ['plan', 'import', 'hosts.xlsx']);
  expect([code, stdout]).toEqual([0, expect.stringContaining('address: 192.0.2.21')]);
});

test('--sheet reads a hidden sheet of a workbook with a large picture', async () => {
  const folder = await emptyFolder();
  const sheets = [
    { name: 'prod', rows: ['name,ip', 'p1,10.0.0.1'] },
    { name: 'test', rows: ['name,ip', 't1,10.1.0.1'], state: 'hidden' as const },
  ];
  await writeFile(path.join(folder, 'a.xlsx'), workbookOf(sheets, { 'xl/media/a.png': new Uint8Array(1_300_000) }));
  const { stdout, stderr } = slipway(folder, ['plan', 'import', 'a.xlsx', '--sheet', 'test']);
  expect(stderr).toContain('Sheet: test. Available with --sheet: prod, test');
  expect(stdout).toContain('address: 10.1.0.1');
});

test('--rainbond adds Rainbond, and lists the added roles and the missing addresses', () => {
  const { stdout, stderr } = slipway(path.resolve('lib/plan/import/samples'), [
    'plan',
    'import',
    'hosts.csv',
    '--rainbond',
    '--json',
  ]);
  expect(JSON.parse(stdout).plan).toMatchObject({ rainbond: { kind: '6.x' }, storage: { kind: 'longhorn' } });
  expect(stderr).toContain('Added to w-1: control-plane, etcd');
  expect(stderr).toContain('Set entry.application.address to');
});
