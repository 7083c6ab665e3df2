import { writeFile } from 'node:fs/promises';
import { expect, test } from '@playwright/test';
import { startWriting } from './api-writer';
import { type LabFacts, lab, labName } from './lab';
import { makePrimary, startCommitting } from './mysql';
import { applicationVip } from './rainbond';

/** Moves both virtual IPs and the MySQL primary to a host, so that its failure is the worst case. */
export async function moveVipsAndPrimaryTo(facts: LabFacts, node: string): Promise<void> {
  const others = facts.hosts.map(labName).filter((name) => name !== node);
  const keepalived = (verb: string) => Promise.all(others.map((name) => lab.ssh(name, `systemctl ${verb} keepalived`)));
  await keepalived('stop');
  for (const address of [facts.vip, applicationVip(facts)])
    await expect.poll(() => lab.holderOf([node], address)).toBe(node);
  await keepalived('start');
  await makePrimary(facts, node);
}

/** Starts clients that write to MySQL and the Kubernetes API. `node` must survive the test. */
export async function startWriters(facts: LabFacts, node: string, pauseMs?: number) {
  const kubeconfig = test.info().outputPath('kubeconfig');
  await writeFile(kubeconfig, await lab.ssh(node, 'cat /etc/kubernetes/admin.conf'));
  return { database: await startCommitting(facts, node, pauseMs), api: await startWriting(kubeconfig, node, pauseMs) };
}
