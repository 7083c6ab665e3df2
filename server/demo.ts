import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';
import { readBundle } from '@/lib/artifacts/read-bundle';
import { checkHost, type HostCheck } from '@/lib/hosts/check-host';
import type { HostTarget } from '@/lib/hosts/target';
import { targetOf } from '@/lib/hosts/target-of';
import { log } from '@/lib/log/log';
import { newPlan } from '@/lib/plan/new-plan';
import { sshEndpointOfHost } from '@/lib/plan/place';
import { bundleVersions } from '@/lib/plan/releases/bundle-versions';
import { type PlanHost, planSchema } from '@/lib/plan/schema';
import { createCredential, listCredentials, updateCredential } from '@/lib/store/credentials';
import { bundleCacheDir } from '@/lib/store/data-dir';
import { saveFacts } from '@/lib/store/facts';
import { acceptHostKey, forgetHostKey } from '@/lib/store/host-keys';
import { createPlan, listPlans, savePlan } from '@/lib/store/plans';

const name = 'demo';
const author = 'demo';

/** The fields of the `lab/lab plan` output that a plan needs. */
const labSchema = z.object({
  hosts: z.array(z.object({ name: z.string(), address: z.string(), port: z.number() })).min(1),
  vip: z.string(),
  ssh: z.object({ user: z.string(), privateKeyFile: z.string() }),
  bundle: z.string(),
  overrides: z.object({ kubeadm: z.string(), containerd: z.string() }),
  dir: z.string(),
});
type Lab = z.infer<typeof labSchema>;

/** Reads the facts of one host; replaced in tests. */
type Look = (target: HostTarget) => Promise<HostCheck>;

/** Creates or updates a credential, pinned host keys, facts and a ready-to-install plan for the lab hosts. */
export async function prepareDemo(factsFile: string, look: Look = checkHost): Promise<void> {
  const lab = labSchema.parse(JSON.parse(await readFile(factsFile, 'utf8')));
  const credential = await saveCredential(lab);
  for (const host of lab.hosts) await trustHost(lab, host);
  const { index } = await readBundle(lab.bundle, { cacheDir: bundleCacheDir() });
  const document = planOf(lab, credential, index && bundleVersions(index).kubernetes);
  await Promise.all(document.hosts.map((host) => learn(host, look)));
  const existing = (await listPlans()).find((plan) => plan.name === name);
  if (existing) {
    await savePlan({ planId: existing.id, baseRevision: existing.revision, document, userId: author });
  } else await createPlan({ document, userId: author });
}

async function saveCredential(lab: Lab): Promise<string> {
  const secret = { kind: 'private-key', privateKey: await readFile(lab.ssh.privateKeyFile, 'utf8') } as const;
  const known = (await listCredentials()).find((one) => one.name === name);
  const result = await (known ? updateCredential(known.id, { secret }) : createCredential({ name, secret }));
  if ('problem' in result)
    throw new Error(`The lab's key ${lab.ssh.privateKeyFile} could not be stored: ${result.problem}`);
  return result.credential.id;
}

/** Pins the key from the lab host's local root folder, so that no other machine can be mistaken for it. */
async function trustHost(lab: Lab, { name: host, address, port }: Lab['hosts'][number]): Promise<void> {
  const file = path.join(lab.dir, 'hosts', host, 'root/etc/ssh/ssh_host_ed25519_key.pub');
  const [type = '', key = ''] = (await readFile(file, 'utf8')).split(' ');
  await forgetHostKey({ way: '', address, port });
  await acceptHostKey({ way: '', address, port }, { type, key }, author);
}

/**
 * Gathers the host facts needed to compile the plan. Unreachable hosts are logged, and can be rechecked in the editor.
 */
async function learn(host: PlanHost, look: Look): Promise<void> {
  const check = await look(await targetOf(host));
  if (check.state === 'ready') return saveFacts(sshEndpointOfHost(host), check.facts);
  const found = check.state === 'failed' ? check.error.code : check.state;
  log('warn', 'demo', 'a host could not be checked; open the plan and select Check hosts', { host: host.name, found });
}

/** @param bundled the version of Kubernetes in the lab's bundle */
function planOf(lab: Lab, credential: string, bundled: string | null) {
  const draft = newPlan(name, 'three-hosts');
  const api = draft.entry.api;
  return planSchema.parse({
    ...draft,
    domains: [],
    hosts: lab.hosts.map((host) => ({
      name: host.name,
      address: host.address,
      ssh: { port: host.port, user: lab.ssh.user, credential },
      roles: draft.hosts[0]?.roles ?? [],
    })),
    entry: { ...draft.entry, api: api.kind === 'keepalived' ? { ...api, address: lab.vip } : api },
    kubernetes: {
      ...draft.kubernetes,
      ...(bundled ? { version: bundled } : {}),
      overrides: lab.overrides,
    },
    artifacts: { kind: 'bundle', folder: lab.bundle },
  });
}
