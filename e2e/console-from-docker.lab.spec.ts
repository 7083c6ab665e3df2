import { expect, test } from '@playwright/test';
import { pushImage } from '../lab/reference-app/push';
import { reopenPlatform, savePlatformForReuse } from './recovery/kept';
import { entryOf, installPlatform, newSlipway, type Platform } from './recovery/platform';
import { requestThroughGateway, signIn } from './smoke/ready';
import { changePlan } from './testing/change-plan';
import { container, installDocker, startDockerConsole } from './testing/docker-console';
import {
  acceptKey,
  field,
  install,
  newCredential,
  openStep,
  planAddress,
  review,
  waitForSave,
} from './testing/journey';
import { lab } from './testing/lab';
import { planApi } from './testing/plan-api';
import { acceptAllRisks } from './testing/preflight';
import { bundleWithRainbond, choose, mysql, realRainbond, waitForRainbondInstall } from './testing/rainbond';

/** node1 is a Rainbond cluster without a console. node2 isn't a node: it runs MySQL, and the console in Docker. */
test.describe.configure({ mode: 'serial', timeout: 30 * 60_000 });
test.skip(!realRainbond, 'runs as a scenario: see e2e/scenarios.ts');

/** The plan URL of a cluster left running by SLIPWAY_E2E_KEEP. If set, the install is skipped. */
const kept = process.env.SLIPWAY_E2E_PLAN;
const installTest = kept ? test.skip : test;

const login = { user: 'wei', password: 'correct-horse-7' };
const image = 'goodrain.me/reference/web:1';
const docker = { name: 'node2', address: '' };
let platform: Platform;
let plan = kept ?? '';
let entry: string;
let state = { domain: '' };

test.beforeAll(async ({ browser }) => {
  test.setTimeout(15 * 60_000);
  if (kept) ({ platform, state } = await reopenPlatform<typeof state>(browser, kept));
  else {
    await bundleWithRainbond('mysql');
    await lab.fresh(2);
    await installDocker(docker.name);
    await lab.run('service', docker.name, 'mysql', 'good');
    platform = await newSlipway(browser, await lab.facts(1));
  }
  entry = entryOf(platform.facts);
  docker.address = (await lab.facts(2)).hosts[1]?.address ?? '';
});
test.afterEach(() => process.env.SLIPWAY_E2E_KEEP && platform && savePlatformForReuse(platform, state));
test.afterAll(() => kept || lab.end(platform?.running, platform?.page));

async function start(to: 'move' | 'back') {
  const api = planApi(platform.page, plan);
  await api.idle();
  return api.start('migrate-console', { host: 'docker', to });
}
const applicationsAt = async (address: string) => (await (await signIn(address, login)).applications()).sort();
const inRainbond = (args: string) => lab.kubectl('node1', `-n rbd-system ${args}`);
const containerState = async () =>
  (
    await lab.ssh(docker.name, `docker inspect -f '{{.State.Status}} {{.HostConfig.RestartPolicy.Name}}' ${container}`)
  ).trim();

installTest('installs Rainbond with an external MySQL and no console', async () => {
  const { page, running } = platform;
  await installPlatform(platform, async () => {
    plan = planAddress(page);
    console.log(`SLIPWAY_E2E_PLAN=${plan} SLIPWAY_DATA=${running.dataDir}`);
    await changePlan(page, ({ rainbond }) => Object.assign(rainbond, { console: false }));
    await openStep(page, 'Database');
    await choose(page, /^Database$/, /^External MySQL/);
    await field(page, 'database.host').fill(docker.address);
    await field(page, 'database.user').fill(mysql.user);
    await newCredential(page, { name: 'mysql', password: mysql.password }, 'Password');
    await waitForSave(page);
  });
});

test('the Docker host is added to the plan without a role', async () => {
  const { page } = platform;
  await lab.ssh('node1', 'cp "$(command -v kubectl)" /srv/shared/');
  await lab.ssh(docker.name, 'mv /srv/shared/kubectl /usr/local/bin/');
  await page.goto(`${plan}?section=hosts`);
  await changePlan(page, (document) => {
    document.hosts = document.hosts
      .slice(0, 1)
      .flatMap((node) => [node, { ...node, name: 'docker', address: docker.address, roles: [] }]);
  });
  await acceptKey(page, 'docker');
});

test('the console in Docker deploys an application', async () => {
  await startDockerConsole(docker, JSON.parse(await inRainbond('get configmap region-config -o json')), login);
  const auth = await inRainbond(
    "get rainbondcluster rainbondcluster -o 'jsonpath={.spec.imageHub.username}:{.spec.imageHub.password}'",
  );
  await pushImage(`https://${entry}`, auth, `${(await lab.run('reference-app')).trim()}/web`, image);
  const shop = await (await signIn(docker.address, login)).deploy('shop', { image, volume: false, gateway: entry });
  state.domain = shop.host;
  expect(await shop.read()).toContain('Reference application');
  await lab.ssh(docker.name, 'cd /root/rainbonddata && mkdir -p media/uploads && printf logo > media/uploads/logo.png');
});

test('an interrupted move leaves the old console usable, and its retry survives a restart of Slipway @move', async () => {
  // The shell blocks on opening a named pipe, so the move waits between the database and the files.
  const pipe = '/var/lib/slipway/console-migration/files.tar';
  await lab.ssh(docker.name, `mkdir -p "$(dirname ${pipe})" && rm -f ${pipe} && mkfifo ${pipe}`);
  const interrupted = await start('move');
  await interrupted.logs('Imported ');
  await interrupted.cancel();
  await interrupted.endsAs('cancelled');
  await lab.ssh(docker.name, `rm ${pipe}`);
  expect(await containerState()).toBe('running always');
  await (await signIn(docker.address, login)).createApplication('late');

  const run = await start('move');
  await run.logs('Copying the database');
  await platform.running.kill();
  await platform.running.restart();
  await run.endsAs('succeeded');
  expect(await run.log()).not.toContain('cannot reach region');
  expect(await containerState()).toBe('exited no');
});

test('the same login finds the same applications and files in the cluster, and can deploy @move', async () => {
  expect(await applicationsAt(entry)).toEqual(['late', 'shop']);
  expect(await (await fetch(`http://${entry}:7070/data/media/uploads/logo.png`)).text()).toBe('logo');
  expect(await requestThroughGateway(entry, state.domain, 'GET', '/')).toContain('Reference application');
  const application = await (await signIn(entry, login)).deploy('moved', { image, volume: false });
  expect(await application.read()).toContain('Reference application');
  await application.remove();
});

test('a rollback starts the old console with its data, and removes the new one @move', async () => {
  await (await start('back')).endsAs('succeeded');
  expect(await containerState()).toBe('running always');
  expect(await applicationsAt(docker.address)).toEqual(['late', 'shop']);
  await expect.poll(() => inRainbond('get pods -l name=rbd-app-ui -o name'), { timeout: 120_000 }).toBe('');
  expect(await requestThroughGateway(entry, state.domain, 'GET', '/')).toContain('Reference application');
});

test('an install takes over a moved console with its accounts, files and signing key @take-over', async () => {
  const { page } = platform;
  await (await start('move')).endsAs('succeeded');
  const problems = async () =>
    (await planApi(page, plan).send<{ problems: { kind: string }[] }>('GET', 'health')).problems.map(
      ({ kind }) => kind,
    );
  await expect.poll(problems, { timeout: 120_000 }).toContain('console-unmanaged');
  const identities = () =>
    inRainbond("get pvc/rbd-app-ui-data secret/rbd-app-ui-secret -o 'jsonpath={.items[*].metadata.uid}'");
  const before = await identities();

  await page.goto(plan);
  await changePlan(page, (document) => {
    document.hosts = document.hosts.slice(0, 1);
    Object.assign(document.rainbond, { console: true, consoleReplicas: 1 });
  });
  // The console raises the CPU requests, so the risk of too little CPU must be accepted again.
  await acceptAllRisks(page, 'The lab lowers the CPU requests');
  await page.goto(plan);
  await review(page);
  await install(page);
  await waitForRainbondInstall(page, 20);

  expect(await inRainbond('get rbdcomponents -l app.kubernetes.io/managed-by=Helm -o name')).toContain('rbd-app-ui');
  await inRainbond('rollout status deployment/rbd-app-ui --timeout=300s');
  expect(await identities()).toBe(before);
  expect(await applicationsAt(entry)).toEqual(expect.arrayContaining(['late', 'shop']));
  expect(await (await fetch(`http://${entry}:7070/data/media/uploads/logo.png`)).text()).toBe('logo');
  await expect.poll(problems, { timeout: 120_000 }).not.toContain('console-unmanaged');
});
