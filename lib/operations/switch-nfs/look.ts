import { HostError } from '@/lib/hosts/error';
import { roleFunctions } from '@/lib/modules/storage/nfs-server/pair';
import type { PlanHost } from '@/lib/plan/schema';
import { connectTo } from '../reached-host';

/** What a host of the pair says of itself; `problem`: why it could not be asked. */
export type Part =
  | { problem: string }
  | {
      problem?: never;
      /** `primary`, `secondary`, or '' for a host that was installed anew. */
      role: string;
      /** Its folder has the pair's mark. */
      hasVolumes: boolean;
      /** When the newest whole copy that it got began, seconds since the epoch; 0 without one. */
      copied: number;
    };

/** Changes nothing. */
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
