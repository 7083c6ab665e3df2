import { limitsBuildCache } from '@/lib/plan/rainbond/build-cache';
import { sharesPackages } from '@/lib/plan/rainbond/uploaded-packages';
import { scriptFile } from '@/lib/text/script-file';
import type { Step } from '../../runbook';
import { file, scriptHead, step, stepId, verifyFilesScript } from '../../step';
import type { RainbondTarget } from '../target';
import { packagesMount } from './packages';

const unit = 'slipway-build-cache';
const path = '/etc/slipway/build-cache.sh';
const folder = '/opt/rainbond/cache/buildkit';
const mostKib = 20 * 2 ** 20;

/**
 * Rainbond keeps all layers of every Dockerfile build on the build host, often on the disk of etcd and MySQL. It also
 * keeps every uploaded package.
 */
export function buildCacheSteps({ plan, nodes, runner }: RainbondTarget): Step[] {
  if (!limitsBuildCache(plan)) return [];
  const functions = scriptFile('lib/runbook/rainbond/builds/trim-build-cache.sh');
  const packages = sharesPackages(plan)
    ? `${scriptFile('lib/runbook/rainbond/builds/trim-packages.sh', { shared_folder: packagesMount.mountPath })}\ntrim_packages\n`
    : '';
  const files = [
    file(path, '0644', `#!/bin/bash\n${scriptHead}${functions}\ntrim_build_cache ${folder} ${mostKib}\n${packages}`),
    file(
      `/etc/systemd/system/${unit}.service`,
      '0644',
      `[Unit]
Description=Limit the size of Rainbond's build caches
${packages ? '' : `ConditionPathIsDirectory=${folder}\n`}
[Service]
Type=oneshot
Nice=19
ExecStart=/bin/bash ${path}
`,
    ),
    file(
      `/etc/systemd/system/${unit}.timer`,
      '0644',
      `[Unit]
Description=Limit the size of Rainbond's build caches hourly

[Timer]
OnCalendar=hourly
RandomizedDelaySec=600

[Install]
WantedBy=timers.target
`,
    ),
  ];
  return nodes
    .filter(({ build }) => build)
    .map(({ name }) =>
      step({
        action: 'build-cache',
        host: name,
        phase: 'rainbond',
        // Before that step, a builder may still have the host's folder in place of the volume.
        needs: [stepId(packages ? 'rainbond-packages' : 'rainbond-helm', { name: runner.host })],
        files,
        observe: `${verifyFilesScript(files)}\nsystemctl is-enabled --quiet ${unit}.timer && systemctl is-active --quiet ${unit}.timer || exit 1`,
        act: `systemctl daemon-reload\nsystemctl enable --quiet ${unit}.timer\nsystemctl restart ${unit}.timer`,
        verify: `systemctl is-active ${unit}.timer`,
        estimateSeconds: 1,
      }),
    );
}
