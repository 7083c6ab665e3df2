'use client';
import { useState } from 'react';
import { download } from '@/components/plans/download';
import { useErrorText } from '@/components/ui/use-error-text';
import type { Archive } from '@/lib/support/archive';

type Summary = Omit<Archive, 'bytes'>;

/** Collects and downloads a support bundle. Avoids a React transition, which would block navigation for minutes. */
export function useSupportBundle(planId: string) {
  const errorText = useErrorText();
  const [state, setState] = useState<{ busy?: true; summary?: Summary; failure?: string }>({});
  const collect = async () => {
    setState({ busy: true });
    const code = await download(`/api/plans/${planId}/support-bundle`, {
      method: 'POST',
      onSaved: (headers) => setState({ summary: JSON.parse(headers.get('slipway-summary') ?? '{}') }),
    });
    if (code) setState({ failure: errorText({ code }) });
  };
  return { ...state, collect };
}
