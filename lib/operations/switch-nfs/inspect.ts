import { HostError } from '@/lib/hosts/error';
import { roleFunctions } from '@/lib/modules/storage/nfs-server/pair';
import type { PlanHost } from '@/lib/plan/schema';
import { connectTo } from '../reached-host';

/** The state of one host of the NFS pair. `problem` is why it could not be read. */
export type Part =
  | { problem: string }
  | {
      problem?: never;
      /** `primary`, `secondary`, or '' for a reinstalled host. */
      role: string;
      /** The exported folder contains the pair's marker file. */
      hasVolumes: boolean;
      /** Start time of the last complete sync received, in seconds since the epoch; 0 if none. */
      copied: number;
    };

/** Reads the host's NFS state without changing it. */
export async function partOf(host: PlanHost, path: string): Promise<Part> {
  const script = `${roleFunctions(path)}
echo "$(role),$([ ! -s "$path/.slipway-pair" ] || echo yes),$(stat -c %Y "$path/.slipway-copied" 2> /dev/null || true)"`;
  try {
    const connection = await connectTo(host);
    try {
      const [role = '', volumes, copied] = (await connection.must(script, { deadlineMs: 20_000 })).trim().split(',');
      return { role, hasVolumes: volumes === 'yes', copied: Number(copied) || 0 };
    } finally {
      connection.close();
    }
  } catch (error) {
    if (error instanceof HostError) return { problem: error.code };
    throw error;
  }
}
