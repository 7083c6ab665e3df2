'use client';
import { useLayoutEffect } from 'react';

type TextField = HTMLInputElement | HTMLTextAreaElement;

const textFields = 'textarea, input:not([type=checkbox], [type=radio], [type=file], [type=hidden])';

/** As if it were typed now. React compares with what it saw last in the field, and sees what is assigned to the element's own `value`. */
function typeAgain(field: TextField, text: string): void {
  field.value = field.defaultValue;
  Reflect.set(Object.getPrototypeOf(field), 'value', text, field);
  field.dispatchEvent(new Event('input', { bubbles: true }));
}

/**
 * Marks the page with `data-ready` once its scripts are at work. The server draws fields long before a slow line has brought those, and
 * React would put back what was typed into them meanwhile.
 */
export function useReady(): void {
  useLayoutEffect(() => {
    const typed = [...document.querySelectorAll<TextField>(textFields)]
      .filter(({ value, defaultValue }) => value !== defaultValue)
      .map((field) => ({ field, text: field.value }));
    // Outside of React's own work, so that each field's change is drawn before the next one builds on it.
    queueMicrotask(() => {
      for (const { field, text } of typed) typeAgain(field, text);
      document.documentElement.setAttribute('data-ready', '');
    });
  }, []);
}
