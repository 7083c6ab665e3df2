'use client';
import { useInBrowser } from './use-in-browser';

const two = (value: number) => String(value).padStart(2, '0');

/** Formats a timestamp as `14:05:07` in local time. */
export function clockTime(at: number): string {
  const date = new Date(at);
  return [date.getHours(), date.getMinutes(), date.getSeconds()].map(two).join(':');
}

/**
 * Shows 14:05:07, or 2026-11-23 14:05 with `day`, in local time. The server's time zone may differ from the browser's.
 */
export function ClockTime({ at, day = false }: { at: number; day?: boolean }) {
  const date = new Date(at);
  const time = clockTime(at);
  const calendar = `${date.getFullYear()}-${two(date.getMonth() + 1)}-${two(date.getDate())}`;
  // React keeps the server's text after a suppressed mismatch, so replace the element once the page has hydrated.
  const zone = useInBrowser() ? 'browser' : 'server';
  return (
    <time key={zone} dateTime={date.toISOString()} suppressHydrationWarning>
      {day ? `${calendar} ${time.slice(0, 5)}` : time}
    </time>
  );
}
