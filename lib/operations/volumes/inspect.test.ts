import type { V1PersistentVolumeClaim, V1Pod } from '@kubernetes/client-node';
import { expect, test } from 'vitest';
import { safetyCopyName } from '../restore-volume/destination';
import { classifyVolumes } from './inspect';

function claim(place: string, spec = {}, metadata = {}, phase = 'Bound'): V1PersistentVolumeClaim {
  const [namespace, name] = place.split('/');
  return { metadata: { namespace, name, ...metadata }, spec: { volumeName: 'made', ...spec }, status: { phase } };
}
const pod = (claimName: string, phase = 'Running'): V1Pod => ({
  metadata: { namespace: 'shop' },
  spec: { containers: [], volumes: [{ name: 'v', persistentVolumeClaim: { claimName } }] },
  status: { phase },
});
const made = { annotations: { 'pv.kubernetes.io/provisioned-by': 'driver' } };
const onNode = { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['node-2'] }] };
const volumes = [
  { metadata: { name: 'made', ...made } },
  { metadata: { name: 'local', ...made }, spec: { nodeAffinity: { required: { nodeSelectorTerms: [onNode] } } } },
  { metadata: { name: 'nas' } },
  { metadata: { name: 'root', labels: { 'nfs-subdir-external-provisioner': 'nfs' } } },
];

test('every bound claim is backed up or listed as omitted, with Rainbond’s claims last', () => {
  const claims = [
    claim('rbd-system/rbd-hub'),
    claim('rbd-system/data-rbd-monitor-0'),
    claim('shop/used', { volumeName: 'local' }),
    claim('shop/of-a-finished-job', { volumeName: 'nas' }),
    claim('default/pvc-nfs', { volumeName: 'root' }),
    claim('shop/disk', { volumeMode: 'Block' }),
    claim('shop/single', { accessModes: ['ReadWriteOncePod'] }),
    claim('shop/logs', {}, { annotations: { 'slipway.io/backup': 'exclude' } }),
    claim('slipway-storage/slipway-backup-1'),
    claim('shop/waiting', {}, {}, 'Pending'),
  ];
  const found = classifyVolumes({
    claims,
    volumes,
    pods: [pod('used'), pod('single'), pod('of-a-finished-job', 'Succeeded')],
  });
  expect(found.volumes).toEqual([
    { namespace: 'shop', claim: 'of-a-finished-job', use: 'idle', static: true },
    { namespace: 'shop', claim: 'single', use: 'live' },
    { namespace: 'shop', claim: 'used', use: 'live', node: 'node-2' },
    { namespace: 'rbd-system', claim: 'rbd-hub', use: 'idle' },
  ]);
  expect(found.leftOut.map(({ claim: name, why }) => `${name} ${why}`)).toEqual([
    'pvc-nfs export',
    'disk block',
    'logs excluded',
    'slipway-backup-1 disposable',
    'data-rbd-monitor-0 disposable',
  ]);
});

test('a second restore keeps the first safety copy, and annotations cannot inject commands', () => {
  const copyOf = (original: string) => ({
    labels: { 'slipway.io/kept-copy': 'true' },
    annotations: { 'slipway.io/kept-copy': original },
  });
  const claims = [claim('shop/data-before-restore-1', {}, copyOf('data')), claim('rbd-system/odd', {}, copyOf('a; b'))];
  const { kept, volumes: saved } = classifyVolumes({ claims, volumes, pods: [] });
  expect(saved).toEqual([]);
  expect(kept).toMatchObject([{ claim: 'data', copy: 'data-before-restore-1', complete: false }]);
  expect(safetyCopyName({ namespace: 'shop', claim: 'data' }, kept)).toBe('data-before-restore-2');
  expect(safetyCopyName({ namespace: 'other', claim: 'data' }, kept)).toBe('data-before-restore-1');
});

test('a Terminating claim is backed up for as long as a pod uses it', () => {
  const claims = ['shop/used', 'shop/unused'].map((name) => claim(name, {}, { deletionTimestamp: new Date() }));
  expect(classifyVolumes({ claims, volumes, pods: [pod('used')] })).toMatchObject({
    volumes: [{ claim: 'used', use: 'live' }],
    leftOut: [{ claim: 'unused' }],
  });
});
