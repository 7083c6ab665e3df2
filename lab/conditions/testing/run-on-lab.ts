import { randomUUID } from 'node:crypto';
import path from 'node:path';
import { followDetached, startDetached } from '@/lib/hosts/detached';
import { gatherFacts } from '@/lib/hosts/gather-facts';
import { upload } from '@/lib/hosts/upload';
import { uploadMany } from '@/lib/hosts/upload-many';
import type { FactsByHost } from '@/lib/plan/facts';
import { emptyBundle } from '@/lib/plan/images/bundle-index';
import type { Plan } from '@/lib/plan/schema';
import { onLab } from '@/lib/preflight/testing/lab';
import { compile } from '@/lib/runbook/compile';
import { inOrder } from '@/lib/runbook/export-shell';
import { render } from '@/lib/runbook/render';
import type { Step } from '@/lib/runbook/runbook';
import { withStrictMode } from '@/lib/runs/ports/hosts-port';
import { bundleOf } from './preflight-on-lab';

/** `failed`: ID of the step that stopped the run. `acted`: IDs of the steps that weren't up to date. */
export type LabRun = { failed: string | null; acted: string[]; log: string };

/** Runs the install's steps with these actions, compiled from the hosts' current facts. */
export async function installOnLab(plan: Plan, actions: string[]): Promise<LabRun> {
  const facts: FactsByHost = {};
  for (const { name } of plan.hosts) facts[name] = await gatherFacts(await onLab(name), { now: Date.now });
  const bundle = (await bundleOf(plan))?.index ?? emptyBundle;
  const steps = inOrder(compile(plan, facts, bundle).steps).filter(({ action }) => actions.includes(action));
  const unknown = actions.filter((action) => !steps.some((step) => step.action === action));
  if (unknown.length > 0) throw new Error(`the install has no step ${unknown.join(', ')}`);
  return runOnLab(steps, bundle.folder);
}

/** Runs steps one after the other as the engine does, without its database: observe, upload, act as a systemd unit, verify. */
export async function runOnLab(
  steps: Step[],
  bundleFolder = '',
  secrets: Record<string, string> = {},
): Promise<LabRun> {
  const run: LabRun = { failed: null, acted: [], log: '' };
  const runId = randomUUID();
  const onData = (chunk: Buffer) => {
    run.log += chunk.toString();
  };
  for (const step of steps) {
    const host = await onLab(step.host);
    const { files, observe, act, verify } = render(step, { secrets, outputs: {} });
    const exitOf = async (script: string, seconds: number) =>
      (await host.run(script, { deadlineMs: seconds * 1000, onStdout: onData, onStderr: onData })).exitCode;
    const observed = await exitOf(observe, step.deadlineSeconds.observe);
    if (observed === 0) continue;
    if (observed !== 1) return { ...run, failed: step.id };
    run.acted.push(step.id);
    await uploadFor(step, bundleFolder);
    const ref = { runId, stepId: step.id, attempt: 1 };
    const deadlineSeconds = step.deadlineSeconds.act;
    await startDetached(host, ref, { fence: 1, cluster: 'conditions', files, script: act, deadlineSeconds });
    const end = await followDetached(host, ref, { fromByte: 0, onData });
    const acted = end.kind === 'exited' && end.exitCode === 0;
    if (!acted || (await exitOf(withStrictMode(verify), step.deadlineSeconds.verify)) !== 0)
      return { ...run, failed: step.id };
  }
  return run;
}

async function uploadFor(step: Step, folder: string): Promise<void> {
  const host = await onLab(step.host);
  const files = step.uploads.map(({ artifact, sizeBytes: size, ...file }) => ({
    ...{ source: path.join(folder, artifact), size, mode: '0644' },
    ...file,
  }));
  const plain = files.filter(({ decompress }) => !decompress);
  if (plain.length > 0) await uploadMany(host, plain);
  for (const file of files.filter(({ decompress }) => decompress)) await upload(host, { ...file, decompress: 'zstd' });
}
