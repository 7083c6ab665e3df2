import type { HostConnection } from '@/lib/hosts/connection';
import { distributionOf } from '@/lib/modules/of-plan';
import type { Plan } from '@/lib/plan/schema';
import { scriptFile } from '@/lib/text/script-file';
import type { EtcdMember } from './readings';

/** bash for a control plane: who is a member, and whether each votes. Reads only. */
export function etcdScript(plan: Plan, addresses: string[]): string {
  const pki = `${distributionOf(plan).paths.pki}/etcd`;
  return scriptFile('lib/cluster/ask-etcd.sh', { certificates: pki, addresses: addresses.join(' ') });
}

/** What the script printed; members that the plan doesn't know are told, too. */
export function parseEtcd(stdout: string, addresses: string[]): EtcdMember[] {
  const lines = stdout.split('\n').map((line) => line.split(' '));
  const said = new Map(
    lines.flatMap(([what, address = '', ...words]) =>
      what === 'votes' || what === 'silent' ? [[address, { votes: what === 'votes', found: words.join(' ') }]] : [],
    ),
  );
  const listed = lines
    .filter(([what]) => what === 'member')
    .map(([, role, url = '']) => ({ learner: role === 'learner', address: hostOf(url) }));
  const members = listed.length > 0 ? listed : addresses.map((address) => ({ learner: false, address }));
  return members.map(({ address, learner }) => {
    const own = said.get(address);
    return { address, learner, votes: own?.votes === true && !learner, found: own ? own.found : 'not queried' };
  });
}

const hostOf = (url: string): string => /^https?:\/\/(.+):\d+$/.exec(url)?.[1]?.replace(/^\[|\]$/g, '') ?? url;

/** @throws when the script could not ask */
export async function askEtcd(
  connection: HostConnection,
  plan: Plan,
  addresses: string[],
  signal: AbortSignal,
): Promise<EtcdMember[]> {
  const stdout = await connection.must(etcdScript(plan, addresses), { deadlineMs: 20_000, signal });
  return parseEtcd(stdout, addresses);
}
