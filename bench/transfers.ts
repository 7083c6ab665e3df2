import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { localHost } from '../lib/recovery/testing/local-host';
import { provideRestic } from '../lib/recovery/testing/restic';
import { measureTransfers } from './parts/volume-transfers';

/** `./slipway bench transfers`: the transfer figures of `bench recovery`, with this machine as the host. It needs no lab. */
const folder = await mkdtemp(path.join(tmpdir(), 'slipway-bench-'));
process.env.SLIPWAY_DATA = `${folder}/slipway-data`;
try {
  await provideRestic();
  console.log(
    JSON.stringify(await measureTransfers({ shell: localHost(folder), onHost: folder, here: folder }, folder)),
  );
} finally {
  await rm(folder, { recursive: true });
}
