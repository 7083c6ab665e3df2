import type { z } from 'zod';
import { loadInstalledState } from '@/lib/cluster/installed';
import { serversOf } from '@/lib/modules/of-plan';
import { nodeHostsOf } from '@/lib/plan/kubernetes/etcd-layout';
import { getPlan } from '@/lib/store/plans';
import { type PreparedOperation, type ReviewMessage, refusal, type Section } from '../prepared';
import { reach } from '../reached-host';
import { compileNfsSwitch } from './compile';
import { partOf } from './inspect';
import type { switchNfs } from './operation';

type Form = z.output<typeof switchNfs.form>;

/** Uses the installed plan and the current state of both NFS hosts. */
export async function prepareNfsSwitch(planId: string, form: Form): Promise<PreparedOperation> {
  const installed = await loadInstalledState(planId);
  const storage = installed?.plan.storage;
  const [primary, secondary] = installed ? serversOf(installed.plan, 'storage') : [];
  if (!installed || storage?.kind !== 'nfs-server' || storage.mode === 'single' || !primary || !secondary) {
    const { document: plan, revision } = await getPlan(planId);
    return { plan, revision, form, ...refusal(installed ? 'no-pair' : 'no-cluster') };
  }
  const { plan, revision } = installed;
  const all = nodeHostsOf(plan);
  const [old, next, problems] = await Promise.all([
    partOf(primary, storage.path),
    partOf(secondary, storage.path),
    Promise.all(all.map((host) => reach(host))),
  ]);
  const values = { host: secondary.name, other: primary.name };
  const refuse = (code: string, problem = '') => ({ plan, revision, form, ...refusal(code, { ...values, problem }) });
  const gone = form.gone === 'yes';
  if (next.problem !== undefined) return refuse('unreachable', next.problem);
  if (!next.hasVolumes || (next.role !== 'primary' && next.copied === 0)) return refuse('no-copy');
  if (old.problem !== undefined && !gone) return refuse('other-unreachable', old.problem);
  const serves = old.problem === undefined && old.hasVolumes;
  if (serves && gone && next.role !== 'primary') return refuse('still-there');
  if (!serves && !gone) return refuse('other-empty');
  if (!gone && old.problem === undefined && old.role === 'primary' && next.role === 'primary')
    return refuse('not-following');
  const nodes = all.filter((_, index) => problems[index] === '');
  const runner = nodes.find(({ roles }) => roles.includes('control-plane'));
  if (!runner) return refuse('no-runner');

  const line = (text: string, more: ReviewMessage['values'] = {}): ReviewMessage => ({
    text: `what.${text}`,
    values: { ...values, ...more },
  });
  const away = all.flatMap((host) => (nodes.includes(host) || host === primary ? [] : [host.name]));
  const at = `${new Date(next.copied * 1000).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
  const lost = next.role === 'primary' ? [line('own')] : [line('since', { at }), line('databases')];
  const happens = [...(gone ? [] : ['handOver']), 'lead', 'pods', 'proof', 'plan'];
  const sections: Section[] = [
    { title: { text: 'happens' }, lines: happens.map((text) => line(text)), inOrder: true },
    { title: { text: 'loses' }, lines: gone ? lost : [line('orderly')] },
    {
      title: { text: 'afterwards' },
      lines: [line(gone ? 'returns' : 'follows'), ...(away.length > 0 ? [line('away', { hosts: away })] : [])],
    },
  ];
  const runbook = compileNfsSwitch({ plan, storage, primary, secondary, gone, runner, nodes });
  return { plan, revision, form, runbook, sections: async () => sections };
}
