'use client';
import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import { useRunLabels } from '@/components/run/run-words';
import { Notice } from '@/components/ui/notice';
import { useErrorText } from '@/components/ui/use-error-text';
import { backupErrorOf } from '@/lib/recovery/failure';
import { extractErrorLine } from '@/lib/runs/steps/error-line';
import type { StepView } from '@/lib/runs/view';

/** Lists the failed steps that the run skipped, each with its reason. */
export function SkippedSteps({ steps, onShowStep }: { steps: StepView[]; onShowStep: (id: string) => void }) {
  const t = useTranslations('run');
  const words = useRunLabels();
  const errorText = useErrorText();
  const skipped = steps.filter((step) => step.skipped);
  if (skipped.length === 0) return null;
  const reasonOf = ({ attempts }: StepView) => {
    const { host, code = '', message = '', part = 'engine' } = attempts.at(-1)?.error ?? {};
    if (host && code !== 'no-space') return t('skipped.unreachable', { host });
    const ofTarget = backupErrorOf(code, message);
    return ofTarget ? errorText(ofTarget) : extractErrorLine(message) || t(`failure.what.${part}`);
  };
  return (
    <Notice tone="warn" title={t('skipped.title', { count: skipped.length })}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <ul tabIndex={0} style={{ margin: 0, paddingLeft: 18, maxHeight: 150, overflowY: 'auto' }}>
        {skipped.map((step) => (
          <li key={step.id}>
            {t('skipped.line', { step: words.step(step), reason: reasonOf(step) })}{' '}
            <Button variant="text" size="small" onClick={() => onShowStep(step.id)}>
              {t('skipped.log')}
            </Button>
          </li>
        ))}
      </ul>
    </Notice>
  );
}
