'use client';
import CssBaseline from '@mui/material/CssBaseline';
import MuiGlobalStyles from '@mui/material/GlobalStyles';
import { ThemeProvider } from '@mui/material/styles';
import type { ReactNode } from 'react';
import { EmotionRegistry } from '@/components/ui/emotion-registry';
import { theme } from '@/components/ui/theme';
import { cssVariables, darkTokens, lightTokens, monoFamily, sansFamily } from '@/components/ui/tokens';
import { useReady } from '@/components/ui/use-ready';

/** Provides the theme, tokens and Emotion cache. Follows the system colour scheme until the user selects one. */
export function ThemeRegistry({ children }: { children: ReactNode }) {
  useReady();
  return (
    <EmotionRegistry>
      <ThemeProvider theme={theme} defaultMode="system">
        <CssBaseline />
        <MuiGlobalStyles styles={styles} />
        {children}
      </ThemeProvider>
    </EmotionRegistry>
  );
}

const styles = {
  ':root': { '--sans': sansFamily, '--mono': monoFamily, '--smallest': '11px', ...cssVariables(lightTokens) },
  // Chinese glyphs are denser: 11 px is too small for them.
  ':root:lang(zh)': { '--smallest': '12px' },
  '[data-theme="dark"]': cssVariables(darkTokens),
  'html, body': { height: '100%' },
  body: {
    fontFeatureSettings: '"tnum","calt","ss03"',
    fontSize: 13,
    lineHeight: '20px',
    overflow: 'hidden',
    WebkitFontSmoothing: 'antialiased',
  },
  // On a slow connection, controls appear long before hydration. Show that they are inactive until then.
  ':root:not([data-ready])': {
    cursor: 'progress',
    '& :is(button, [role="button"], [role="combobox"], [type="checkbox"], [type="radio"])': { pointerEvents: 'none' },
  },
  a: { color: 'var(--acc)', textDecoration: 'none' },
  ':focus-visible': { outline: '2px solid var(--acc)', outlineOffset: 2 },
  'code, kbd, samp, pre': { fontFamily: 'var(--mono)', fontFeatureSettings: '"zero","calt" 0' },
  '@keyframes slipway-arc': { to: { transform: 'rotate(360deg)' } },
  // Few frames: without a GPU, as on a remote desktop, each one is painted by the CPU.
  '.slipway-arc': { transformOrigin: '8px 8px', animation: 'slipway-arc 1s steps(12) infinite' },
  '.visually-hidden': {
    position: 'absolute',
    width: 1,
    height: 1,
    margin: -1,
    padding: 0,
    overflow: 'hidden',
    clipPath: 'inset(50%)',
    whiteSpace: 'nowrap',
  },
  '@media (prefers-reduced-motion: reduce)': {
    '*, *::before, *::after': { animation: 'none !important', transition: 'none !important' },
  },
  // Print in the light scheme, at full height.
  '@media print': {
    ':root[data-theme]': cssVariables(lightTokens),
    'html, body': { height: 'auto', overflow: 'visible' },
    body: { background: 'var(--surface)', color: 'var(--ink)' },
  },
} as const;
