import { scriptFile } from '@/lib/text/script-file';

/** Labels third-party CRDs that the install created, which an uninstall may delete. */
export const createdCrdLabel = 'slipway.io/made-for-rainbond';

/**
 * Bash that applies the chart's CRDs before Helm runs, because Helm never upgrades them. Third-party CRDs (APISIX,
 * Prometheus operator) are created only if missing: other software may own them, and an older schema would drop fields.
 * @param chart path of the chart archive
 */
export const applyCrds = (chart: string): string =>
  scriptFile('lib/runbook/rainbond/chart/apply-crds.sh', { chart_path: chart });
