import '@testing-library/jest-dom/vitest';
import { format } from 'node:util';
import { cleanup, configure } from '@testing-library/react';
import { afterEach, beforeEach, expect, vi } from 'vitest';

// Allows for lazily loaded modules on a busy machine.
configure({ asyncUtilTimeout: 30_000 });

const errors: string[] = [];

beforeEach(() => {
  // React and next-intl log their errors, such as a missing message, instead of throwing.
  vi.spyOn(console, 'error').mockImplementation((...parts) => errors.push(format(...parts)));
  vi.stubGlobal('fetch', async (url: unknown) => {
    errors.push(`Unexpected request to ${url}`);
    throw new TypeError('Component tests have no server');
  });
});

afterEach(async () => {
  cleanup();
  // An import that is still pending would fail when the environment is torn down.
  await vi.dynamicImportSettled();
  vi.restoreAllMocks();
  localStorage.clear();
  history.replaceState(null, '', '/');
  expect(errors.splice(0)).toEqual([]);
});
