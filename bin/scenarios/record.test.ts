import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { type Pass, readRecord, recordPass } from './record';

test('passes with a stand-in preserve an earlier pass with real software, and its commit', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'slipway-record-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = path.join(folder, 'verified.json');
  const common = { date: '2026-01-01', seconds: 1, inputs: 'hash' };
  const pass = (commit: string, more?: Partial<Pass>) => {
    recordPass(file, 'smoke', { ...common, commit, ...more });
    return readRecord(file).smoke;
  };
  const real = { with: ['real-rainbond'] };
  expect(pass('a')).toEqual({ ...common, commit: 'a' });
  pass('b', real);
  pass('c');
  expect(pass('d')).toEqual({ ...common, ...real, commit: 'd', realCommit: 'b' });
  expect(pass('e', real)).toEqual({ ...common, ...real, commit: 'e' });
});
