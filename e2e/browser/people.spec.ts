import { type Browser, expect, type Page } from '@playwright/test';
import { owner, reload, stubSourceSpeedTest } from '../testing/journey';
import { createAxeBuilder, screenshotVariants } from '../testing/looks';
import { type SharedConsole, test } from '../testing/shared-console';

/** Tests user management: invitations, role changes, password resets and account removal. */
test.describe.configure({ mode: 'serial' });

const wei = { name: 'Wei', email: 'wei@example.test', password: 'another long password' };
let running: SharedConsole;
let page: Page;
let guest: Page;
let errors: string[];

async function newPage(browser: Browser): Promise<Page> {
  const made = await (await browser.newContext({ reducedMotion: 'reduce' })).newPage();
  await stubSourceSpeedTest(made);
  return made;
}

test.beforeAll(async ({ browser, openConsole }) => {
  ({ running, page, errors } = await openConsole());
  guest = await newPage(browser);
});
test.afterEach(() => {
  expect(errors).toEqual([]);
});

/** Returns the link shown in the open dialog, and closes the dialog. */
async function shownLink(): Promise<string> {
  const dialog = page.getByRole('dialog', { name: /^(Invitation|New password) for Wei$/ });
  const link = (await dialog.locator('code').textContent()) ?? '';
  await dialog.getByRole('button', { name: 'Done' }).click();
  await expect(dialog).toBeHidden();
  return link;
}

const rowOf = (name: string) => page.getByRole('row').filter({ hasText: name });

test('an invitation works once and creates an account with the invited role', async () => {
  await page.goto(`${running.url}/settings`);
  await page.getByRole('link', { name: 'People' }).click();
  await expect(rowOf(owner.name)).toContainText('the only owner, can’t be changed');
  await expect(page.getByRole('button', { name: `Remove ${owner.name}` })).toHaveCount(0);

  await page.getByRole('button', { name: 'Invite a person' }).click();
  await page.getByLabel('Invitee').fill('Wei');
  await page.getByRole('radio', { name: 'viewer' }).click();
  await page.getByRole('button', { name: 'Create the link' }).click();
  const link = await shownLink();
  expect(link).toMatch(new RegExp(`^${running.url}/join#[\\w-]{43}$`));
  await expect(page.getByRole('row', { name: /^Wei viewer account/ })).toBeVisible();

  await guest.goto(link);
  await expect(guest.getByText('You were invited as a viewer')).toBeVisible();
  await guest.getByLabel('Name', { exact: true }).fill(wei.name);
  await guest.getByLabel('Email').fill(owner.email);
  await guest.getByLabel('Password').fill(wei.password);
  await guest.getByRole('button', { name: 'Create account' }).click();
  await expect(guest.getByText('An account with this email address already')).toBeVisible();
  await guest.getByLabel('Email').fill(wei.email);
  await guest.getByRole('button', { name: 'Create account' }).click();
  await guest.waitForURL(/\/plans$/);
  await guest.goto('about:blank');
  await guest.goto(link);
  await expect(guest.getByText('This invitation was already used')).toBeVisible();
});

test('a role change applies on the next page load, and only owners can manage users', async () => {
  await guest.goto(`${running.url}/settings`);
  await expect(guest.getByText('Your role can’t open this page')).toBeVisible();
  await reload(page);
  await page.getByRole('combobox', { name: 'Role of Wei: viewer' }).click();
  await page.getByRole('option', { name: 'operator' }).click();
  await expect(page.getByRole('combobox', { name: 'Role of Wei: operator' })).toBeVisible();
  await reload(guest);
  await expect(guest.getByRole('heading', { name: 'Credentials', exact: true })).toBeVisible();
  await expect(guest.getByRole('link', { name: 'People' })).toHaveCount(0);
  await guest.goto(`${running.url}/settings/people`);
  await expect(guest.getByText('Your role can’t open this page')).toBeVisible();
});

test('a reset link sets a new password', async () => {
  await page.getByRole('button', { name: 'Reset password Wei' }).click();
  await guest.goto(await shownLink());
  await expect(guest.getByText(`For ${wei.email}.`)).toBeVisible();
  await guest.getByLabel('New password').fill('short');
  await guest.getByRole('button', { name: 'Set password' }).click();
  await expect(guest.getByText('Use at least 12 characters.')).toBeVisible();
  await guest.getByLabel('New password').fill('a third long password');
  await guest.getByRole('button', { name: 'Set password' }).click();
  await guest.waitForURL(/\/plans$/);
});

test('user management has no axe violations in either language or colour scheme', async () => {
  await page.getByRole('button', { name: 'Reset password Wei' }).click();
  await shownLink();
  await screenshotVariants(page, 'people', () => expect(page.getByText(wei.email)).toBeVisible());
  await page.emulateMedia({ colorScheme: 'dark' });
  expect((await createAxeBuilder(page).analyze()).violations).toEqual([]);
});

test('revokes a link and signs out a removed user', async () => {
  await page.getByRole('button', { name: 'Withdraw the link for Wei: new password' }).click();
  await expect(page.getByText('No pending links.')).toBeVisible();
  await page.getByRole('button', { name: 'Remove Wei' }).click();
  const dialog = page.getByRole('dialog', { name: 'Remove the account of Wei' });
  await expect(dialog.getByRole('button', { name: 'Cancel' })).toBeFocused();
  await dialog.getByRole('button', { name: 'Remove Wei' }).click();
  await expect(rowOf(wei.email)).toHaveCount(0);
  await reload(guest);
  await guest.waitForURL(/\/sign-in/);
});
