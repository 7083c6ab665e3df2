import { finding, passed } from '@/lib/preflight/check';
import { testTexts } from '@/lib/preflight/probes/services/testing';
import probes from './checks';
import {
  evaluateExportSpace,
  evaluateFileLocking,
  evaluateNfsPorts,
  evaluateNfsVersions,
  evaluateSquash,
  evaluateSyncLatency,
} from './checks/judge';

testTexts(probes, {
  'nfs.ports': [evaluateNfsPorts('s', '3', new Map()), evaluateNfsPorts('s', '3', new Map([[111, 'X']]))],
  'nfs.versions': [evaluateNfsVersions(['3'], '3'), evaluateNfsVersions(['3'], '4'), evaluateNfsVersions([], '4')],
  'nfs.mount': [
    ...['none', 'squash'].map((problem) => passed({ export: 's:/p', version: '4.1', problem, found: 'none' })),
    ...['mount', 'write', 'readOnly', 'notExported', 'noClient'].map((problem) =>
      finding('block', { export: 's:/p', version: '4.1', problem, found: 'X' }),
    ),
  ],
  'nfs.squash': [
    { readOnly: '', owner: '12345:12345', user: '12345' },
    { readOnly: '', owner: '65534:65534', user: '12345' },
    { readOnly: '', owner: '12345:12345', user: '0' },
    { readOnly: 'mkdir: Permission denied', owner: null, user: null },
  ].map(evaluateSquash),
  'nfs.lock': [
    [true, false],
    [true, true],
    [false, false],
  ].map(([a = false, b = false]) =>
    evaluateFileLocking(
      new Map([
        ['a', a],
        ['b', b],
      ]),
    ),
  ),
  'nfs.fsync': [evaluateSyncLatency(1), evaluateSyncLatency(99)],
  'nfs.space': [evaluateExportSpace(1), evaluateExportSpace(1e12)],
});
