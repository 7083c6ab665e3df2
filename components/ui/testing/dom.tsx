import { readFileSync } from 'node:fs';
import path from 'node:path';
import createCache from '@emotion/cache';
import { CacheProvider } from '@emotion/react';
import { ThemeProvider } from '@mui/material/styles';
import { act, cleanup, render, screen, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { AppRouterContext, type AppRouterInstance } from 'next/dist/shared/lib/app-router-context.shared-runtime';
import { PathParamsContext, SearchParamsContext } from 'next/dist/shared/lib/hooks-client-context.shared-runtime';
import { NextIntlClientProvider } from 'next-intl';
import { type ReactNode, useMemo, useSyncExternalStore } from 'react';
import { vi } from 'vitest';
import { theme } from '@/components/ui/theme';
import type { Language } from '@/lib/i18n/languages';
import { readMessages } from '@/lib/i18n/messages';

/** Helpers for component tests (`*.dom.test.tsx`). See docs/develop/testing.md. */

const messages = { en: await readMessages('en'), zh: await readMessages('zh') };
const styles = createCache({ key: 'mui', speedy: true });
// Matching all CSS rules takes over a third of the CPU time. Without layout, only those that hide elements matter.
const insertRule = styles.sheet.insert.bind(styles.sheet);
styles.sheet.insert = (rule) => {
  if (/display:none|visibility:/.test(rule)) insertRule(rule);
};

/** The dynamic segments of the current route. */
export const route = { planId: crypto.randomUUID() };

const router: AppRouterInstance = {
  push: (url) => history.pushState(null, '', url),
  replace: (url) => history.replaceState(null, '', url),
  back: () => history.back(),
  forward: () => history.forward(),
  refresh: () => {},
  prefetch: () => {},
  bfcacheId: '',
};

/** Like Next.js, reports direct calls of the History API, which fire no event. */
function subscribeToUrl(onChange: () => void): () => void {
  const spies = (['pushState', 'replaceState'] as const).map((method) =>
    vi.spyOn(history, method).mockImplementation((...parameters) => {
      History.prototype[method].apply(history, parameters);
      onChange();
    }),
  );
  return () => {
    for (const spy of spies) spy.mockRestore();
  };
}

function Router({ children }: { children: ReactNode }) {
  const search = useSyncExternalStore(subscribeToUrl, () => location.search);
  const parameters = useMemo(() => new URLSearchParams(search), [search]);
  return (
    <AppRouterContext value={router}>
      <PathParamsContext value={route}>
        <SearchParamsContext value={parameters}>{children}</SearchParamsContext>
      </PathParamsContext>
    </AppRouterContext>
  );
}

export type Appearance = { language?: Language; scheme?: 'light' | 'dark' };

/** Replaces the document's content with a component, using the real messages and theme. */
export function mount(element: ReactNode, { language = 'en', scheme = 'light' }: Appearance = {}): void {
  cleanup();
  render(
    <NextIntlClientProvider locale={language} messages={messages[language]} timeZone="UTC">
      <CacheProvider value={styles}>
        <ThemeProvider theme={theme} defaultMode={scheme}>
          <Router>{element}</Router>
        </ThemeProvider>
      </CacheProvider>
    </NextIntlClientProvider>,
  );
}

/** A server action that the test must not call. It logs the call, because components catch rejections. */
export async function unexpectedAction(input: unknown): Promise<never> {
  console.error('Unexpected server action', input);
  throw new Error('Component tests have no server');
}

export const user = userEvent.setup({ delay: null, skipHover: true });

export const button = (name: string | RegExp, container = document.body): HTMLElement =>
  within(container).getByRole('button', { name });

/** Replaces a field's text in one edit, which renders once instead of once per key. */
export async function fill(field: HTMLElement, text: string): Promise<void> {
  await user.click(field);
  await user.keyboard('{Control>}a{/Control}');
  await user.paste(text);
  // Otherwise the result depends on whether an earlier test has already loaded a lazy parser.
  await act(vi.dynamicImportSettled);
}

export function query(selector: string): HTMLElement {
  const element = document.querySelector<HTMLElement>(selector);
  if (!element) throw new Error(`No element matches ${selector}`);
  return element;
}

/** @param file a file, or its path in the repository */
export const chooseFile = (file: File | string): Promise<void> =>
  user.upload(
    query('input[type=file]'),
    typeof file === 'string' ? new File([readFileSync(file)], path.basename(file)) : file,
  );

/** Chooses an option of a MUI select. For a native one, use `user.selectOptions`. */
export async function chooseOption(select: HTMLElement, name: string | RegExp): Promise<void> {
  await user.click(select);
  await user.click(screen.getByRole('option', { name }));
}
