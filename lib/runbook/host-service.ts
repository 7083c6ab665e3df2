import { file, type StepDraft, scriptHead, verifyFilesScript } from './step';

/**
 * The files and scripts of a step that keeps a bash script running as the systemd service `slipway-NAME`.
 * remove-host-services.sh lists the same names.
 */
export function hostService(
  name: 'host-return' | 'volume-failover',
  description: string,
  script: string,
  settings: string[] = [],
): Pick<StepDraft, 'files' | 'observe' | 'act' | 'verify' | 'estimateSeconds'> {
  const unit = `slipway-${name}.service`;
  const path = `/etc/slipway/${name}.sh`;
  const files = [
    file(path, '0644', `#!/bin/bash\n${scriptHead}${script}\n`),
    file(
      `/etc/systemd/system/${unit}`,
      '0644',
      `[Unit]
Description=${description}

[Service]
Environment=HOME=/root
ExecStart=/bin/bash ${path}
${[...settings, 'Restart=always'].join('\n')}
RestartSec=5

[Install]
WantedBy=multi-user.target
`,
    ),
  ];
  return {
    files,
    observe: `${verifyFilesScript(files)}\nsystemctl is-enabled --quiet ${unit} && systemctl is-active --quiet ${unit} || exit 1`,
    act: `systemctl daemon-reload\nsystemctl enable --quiet ${unit}\nsystemctl restart ${unit}`,
    verify: `systemctl is-active ${unit}`,
    estimateSeconds: 2,
  };
}
