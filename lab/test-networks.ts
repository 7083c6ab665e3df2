import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { labOfWorker } from './worker';

/**
 * The networks of both workers' labs, from before the first browser starts until the last one has ended. Chromium drops all that it is
 * loading when this machine gets or loses an address (net::ERR_NETWORK_CHANGED): one test's new lab would fail the test beside it.
 */
export default function setUp(): () => void {
  const labs = [0, 1].map((place) => ({ ...process.env, ...labOfWorker(place), LAB_KEEP_NETWORK: '' }));
  for (const env of labs) execFileSync(path.resolve('lab/lab'), ['network'], { env });
  return () => {
    if (!process.env.SLIPWAY_E2E_KEEP) for (const env of labs) execFileSync(path.resolve('lab/lab'), ['down'], { env });
  };
}
