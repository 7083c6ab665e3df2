import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { scriptFile } from '@/lib/text/script-file';

/** Returns the output of `script`, then each deletion. `objects` are those with the clone label. */
function run(objects: string[], script: string): string[] {
  const text = `cd "$(mktemp -d)"; trap 'cat deleted; rm -r "$PWD"' EXIT; touch deleted
${scriptFile('lib/operations/volumes/temporary.sh').replace(/\/(run|etc|var)\//g, '.$&')}
kubectl() {
  case $* in
    get*backup-clone*) echo '${objects.join('\n')}' ;;
    *' delete '*) echo "$4 $5" >> deleted ;;
    *' exec '*) echo "file \${10}" >> deleted ;;
  esac
}
${script}`;
  return spawnSync('bash', ['--norc', '-Eeuo', 'pipefail', '-c', text], { encoding: 'utf8', timeout: 55_000 })
    .stdout.trim()
    .split('\n');
}

const clone = 'Volume mine-1 longhorn-system';

test('cleanup preserves other steps’ clones and team claims that have the clone label', () => {
  const objects = [clone, 'Volume other-1 longhorn-system', 'PersistentVolumeClaim mine-1 shop'];
  expect(run(objects, 'remove_temporary mine')).toEqual(['Volume.longhorn.io mine-1']);
});

test('keeps the record of a CephFS snapshot until Ceph has removed it', () => {
  const remove = (result: boolean) =>
    run(
      ['ConfigMap mine-1 slipway-storage volumes csi-vol-1 csi'],
      `subvolume_snapshot() { ${result}; }; remove_temporary mine || echo failed`,
    );
  expect([remove(false), remove(true)]).toEqual([['failed'], ['ConfigMap mine-1']]);
});

test.runIf(process.platform === 'linux')('the host removes clones and dumps when the lease expires', () => {
  const script = `timeout() { "\${@:2}"; }
mkdir -p var/lib/slipway/leases; lease_dump mine shop db main '/my data/dump'; take_lease mine 0
while [ -e var/lib/slipway/leases/mine ]; do sleep 0.1; done`;
  expect(run([clone], script)).toEqual(['Volume.longhorn.io mine-1', 'file /my data/dump']);
});

test.runIf(process.platform === 'linux')('a lease still expires after a power cut', () => {
  // The boot script inherits only the stand-ins.
  const script = `mkdir -p run/systemd/system etc/systemd/system
timeout() { "\${@:2}"; }; systemd-run() { :; }; systemctl() { [ "$1" != enable ] || echo "\${@: -1}" > enabled; }
take_lease mine 0; lease_dump mine shop db main /dump
rm -r run; export -f kubectl timeout
$(sed -n 's/^ExecStart=//p' "etc/systemd/system/$(cat enabled)")
ls var/lib/slipway/leases`;
  const objects = [clone, 'Volume other-1 longhorn-system'];
  expect(run(objects, script)).toEqual(['Volume.longhorn.io mine-1', 'file /dump']);
});
