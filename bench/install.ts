import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { chromium } from '@playwright/test';
import { type RunningConsole, startConsole } from '../e2e/testing/console';
import { createOwner, install, planForLab, review } from '../e2e/testing/journey';
import { type LabFacts, lab } from '../e2e/testing/lab';
import { browserOptions } from './parts/browser';
import { waitForClusterReady } from './parts/cluster-poller';
import { criticalPath } from './parts/critical-path';
import { cookieOf, fetchRunView } from './parts/viewers';

/**
 * `./slipway bench install`: wall time from clicking Install until all nodes and system pods are Ready, compared with a
 * plain script (`bench/by-hand/cluster-up`). The two alternate for SLIPWAY_E2E_ROUNDS rounds (default 2) on fresh lab
 * hosts, with the same bundle and readiness poller. The browser stays on the run page, as a user's would.
 * Slipway installs a new plan's defaults first, and the script gets the same configuration files and manifests.
 */
const rounds = Number(process.env.SLIPWAY_E2E_ROUNDS ?? 2);
const nodes = 3;
const deadlineMs = 15 * 60_000;

type Round = { byHand: number; slipway: number };

function first(facts: LabFacts): { address: string; keyFile: string } {
  const host = facts.hosts[0];
  if (!host) throw new Error('the lab has no host');
  return { address: host.address, keyFile: facts.ssh.privateKeyFile };
}

/** Saves each host's configuration files for the script. */
async function saveSettings({ hosts }: LabFacts, folder: string): Promise<void> {
  const script = await readFile('bench/by-hand/save-settings', 'base64');
  for (const { name, address } of hosts) {
    const archive = await lab.ssh(name, `set -o pipefail; bash -c "$(echo ${script} | base64 -d)" | base64`);
    await writeFile(path.join(folder, `${address}.tar`), archive, 'base64');
  }
}

/** Lists the kube-system resources, to detect a new Slipway default that the baseline script doesn't install. */
async function installedParts(): Promise<string> {
  const kinds = 'daemonsets,deployments,poddisruptionbudgets,mutatingadmissionpolicies,apiservices';
  return lab.kubectl('node1', `-n kube-system get ${kinds} -o name`);
}

async function byHand(settings: string): Promise<number> {
  const facts = await lab.fresh(nodes);
  const began = Date.now();
  const child = spawn(
    'bench/by-hand/cluster-up',
    facts.hosts.map((host) => host.address),
    {
      stdio: ['ignore', 'inherit', 'inherit'],
      env: { ...process.env, LAB_BUNDLE: facts.bundle, LAB_SETTINGS: settings },
    },
  );
  const ended = new Promise<void>((resolve, reject) => {
    child.once('exit', (code) => (code === 0 ? resolve() : reject(new Error(`cluster-up ended with ${code}`))));
  });
  const [ready] = await Promise.all([waitForClusterReady({ ...first(facts), nodes, deadlineMs }), ended]);
  console.log(`by hand: ${((ready - began) / 1000).toFixed(1)} s`);
  return (ready - began) / 1000;
}

async function bySlipway(settings: string): Promise<number> {
  const facts = await lab.fresh(nodes);
  const browser = await chromium.launch(browserOptions());
  let running: RunningConsole | undefined;
  try {
    running = await startConsole();
    // Without a GPU, animations take one of the cores that the hosts share. A user's browser runs on another machine.
    const viewport = { width: 1440, height: 900 };
    const page = await browser.newPage({ viewport, locale: 'en-US', reducedMotion: 'reduce' });
    await createOwner(page, running.ownerLink);
    await planForLab(page, facts);
    await review(page);
    const poller = waitForClusterReady({ ...first(facts), nodes, deadlineMs });
    const pressed = await install(page);
    const ready = await poller;
    await page.getByText('Kubernetes is running on 3 nodes').waitFor({ timeout: deadlineMs });
    const [{ id }] = await (await page.request.get(`${running.url}/api/v1/runs?kind=install`)).json();
    const { steps } = await fetchRunView({ origin: running.url, cookie: await cookieOf(page), runId: id });
    console.log('Critical path of the run, in seconds. Its last tests run after all pods are Ready.');
    console.table(criticalPath(steps, pressed));
    console.log(`Slipway: ${((ready - pressed) / 1000).toFixed(1)} s`);
    await saveSettings(facts, settings);
    return (ready - pressed) / 1000;
  } finally {
    await browser.close();
    await running?.stop();
  }
}

// Rebuild the bundle: storage scenarios leave packages in it that only the baseline script would install.
await lab.run('bundle');
const results: Round[] = [];
const folder = await mkdtemp(path.join(tmpdir(), 'slipway-bench-'));
try {
  for (let round = 1; round <= rounds; round++) {
    const slipway = await bySlipway(folder);
    const parts = await installedParts();
    const one: Round = { slipway, byHand: await byHand(folder) };
    // If this assertion fails, add the missing resource to bench/by-hand.
    assert.equal(await installedParts(), parts);
    results.push(one);
    console.log(`round ${round}: by hand ${one.byHand.toFixed(1)} s, Slipway ${one.slipway.toFixed(1)} s`);
  }
} finally {
  await rm(folder, { recursive: true });
}
await lab.run('down');
const sum = (pick: (round: Round) => number) => results.reduce((total, round) => total + pick(round), 0);
console.log(
  JSON.stringify({
    ratio: Number((sum((round) => round.slipway) / sum((round) => round.byHand)).toFixed(3)),
    slipway_s: results.map((round) => round.slipway),
    by_hand_s: results.map((round) => round.byHand),
    rounds,
    nodes,
  }),
);
