import { type Browser, expect, type Page, test } from '@playwright/test';
import { freePort } from '../../lib/hosts/testing/free-port';
import { type RunningConsole, startConsole } from '../testing/console';
import { createOwner, owner, stubSourceSpeedTest } from '../testing/journey';
import { createAxeBuilder, screenshotVariants } from '../testing/looks';
import { client, startOidcServer } from '../testing/oidc-server';

/** Tests sign-in, admission and role mapping with a real OpenID provider. */
test.describe.configure({ mode: 'serial' });

const people = {
  olga: { email: owner.email, email_verified: true, name: 'Olga' },
  wei: { email: 'wei@example.test', email_verified: true, name: 'Wei', groups: ['staff', 'ops'] },
  eve: { email: 'eve@elsewhere.test', email_verified: true, name: 'Eve' },
  mallory: { email: owner.email, email_verified: false, name: 'Mallory' },
  ann: { name: 'Ann', groups: ['ops'] },
};

let issuer: string;
let closeProvider: (() => Promise<void>) | undefined;
let running: RunningConsole;
let browser: Browser;

test.beforeAll(async ({ browser: given }) => {
  browser = given;
  issuer = `http://127.0.0.1:${await freePort()}`;
  running = await startConsole({
    SLIPWAY_OIDC_ISSUER: issuer,
    SLIPWAY_OIDC_CLIENT_ID: client.id,
    SLIPWAY_OIDC_CLIENT_SECRET: client.secret,
    SLIPWAY_OIDC_NAME: 'Example ID',
    SLIPWAY_OIDC_ROLES: 'ops=operator',
  });
});
test.afterEach(() => Promise.all(browser.contexts().map((context) => context.close())));
test.afterAll(async () => {
  await running?.stop();
  await closeProvider?.();
});

/** Opens a page in a new browser context. */
async function visitor(path = '/sign-in'): Promise<Page> {
  const context = await browser.newContext({ reducedMotion: 'reduce' });
  // Block the external font that the provider's pages load.
  await context.route(
    (address) => address.hostname !== '127.0.0.1',
    (route) => route.abort(),
  );
  const page = await context.newPage();
  await page.goto(`${running.url}${path}`);
  return page;
}

/** Signs in through the provider as a test user. */
async function signInAs(login: keyof typeof people, path?: string): Promise<Page> {
  const page = await visitor(path);
  await page.getByRole('button', { name: 'Sign in with Example ID' }).click();
  await page.getByPlaceholder('Enter any login').fill(login);
  await page.getByPlaceholder('and password').fill('any');
  await page.getByRole('button', { name: 'Sign-in' }).click();
  await page.getByRole('button', { name: 'Continue' }).click();
  await page.waitForURL((url) => url.origin === running.url);
  return page;
}

test('reports an unreachable provider', async () => {
  const page = await visitor();
  await page.getByRole('button', { name: 'Sign in with Example ID' }).click();
  await expect(page.getByText('Slipway can’t reach Example ID;')).toBeVisible();
  closeProvider = await startOidcServer(issuer, running.url, people);
});

test('the first account must be created with the setup link', async () => {
  const page = await signInAs('wei');
  await expect(page.getByText('Create the first one with the link')).toBeVisible();
  const first = await visitor();
  await stubSourceSpeedTest(first);
  await createOwner(first, running.ownerLink);
});

test('an existing user signs in through the provider and returns to the requested page', async () => {
  const page = await signInAs('olga', '/settings/audit-log');
  await page.waitForURL(`${running.url}/settings/audit-log`);
  await expect(page.getByRole('row', { name: /Signed in/ }).first()).toContainText('Example ID');
});

test('creates an account with the group’s role and reuses it on the next sign-in', async () => {
  for (const _time of [1, 2]) {
    const page = await signInAs('wei');
    await page.waitForURL(/\/plans$/);
    await page.getByRole('button', { name: 'Account of Wei' }).click();
    await expect(page.getByText('wei@example.test · operator')).toBeVisible();
  }
  const page = await signInAs('olga', '/settings/people');
  await expect(page.getByRole('row', { name: /wei@example.test/ })).toHaveCount(1);
});

test('explains why a sign-in is rejected', async () => {
  await expect((await signInAs('eve')).getByText('You have no account here.')).toBeVisible();
  await expect((await signInAs('mallory')).getByText('hasn’t verified your email address')).toBeVisible();
  await expect((await signInAs('ann')).getByText('sent no email address')).toBeVisible();
  const page = await visitor();
  await page.getByRole('button', { name: 'Sign in with Example ID' }).click();
  await page.getByRole('link', { name: 'Cancel' }).click();
  await page.waitForURL((url) => url.origin === running.url);
  await expect(page.getByText('refused the sign-in, or it was cancelled there')).toBeVisible();
  await screenshotVariants(page, 'sign-in-provider', () => expect(page.getByText('Example ID').first()).toBeVisible());
  expect((await createAxeBuilder(page).analyze()).violations).toEqual([]);
});

test('password sign-in still works', async () => {
  const page = await visitor();
  await page.getByLabel('Email').fill(owner.email);
  await page.getByLabel('Password').fill(owner.password);
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
  await page.waitForURL(/\/plans$/);
});
