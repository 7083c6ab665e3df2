import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { scriptFile } from '@/lib/text/script-file';

test.each([
  ['had no effect', ':', 2],
  ['took effect', 'touch deleted starting', 1],
])('spreads CoreDNS after a failed deletion that %s', (_case, effect, requests) => {
  const script = `set -Eeuo pipefail
cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT
kubectl() {
  case $* in
    *'get nodes'*) echo node-1; echo node-2 ;;
    *'get pods'*)
      [ -e deleted ] || echo 'a node-1 True'
      echo 'b node-1 True'
      if [ -e starting ]; then rm starting; echo 'c node-2 False'; elif [ -e deleted ]; then echo 'c node-2 True'; fi ;;
    *delete*)
      echo "$5" >> requests
      [ -e failed ] || { touch failed; ${effect}; return 1; }
      touch deleted ;;
  esac
}
${scriptFile('lib/runbook/kubernetes/spread-dns.sh')}
spread_dns > /dev/null
cat requests`;
  expect(execFileSync('bash', ['-c', script], { encoding: 'utf8' })).toBe('a\n'.repeat(requests));
});
