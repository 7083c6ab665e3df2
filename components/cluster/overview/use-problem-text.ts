import { useTranslations } from 'next-intl';
import { useCallback } from 'react';
import { internalCheckErrors } from '@/lib/cluster/reading';

/** Translates Slipway's own error codes and returns other error messages unchanged. */
export function useProblemText(): (problem: string) => string {
  const t = useTranslations('cluster.problems');
  return useCallback(
    (problem) => {
      const own = internalCheckErrors.find((each) => each === problem);
      return own ? t(own) : problem;
    },
    [t],
  );
}
