'use client';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { useSyncExternalStore } from 'react';
import { formatShortDuration } from '@/components/run/duration';
import { knownCause } from '@/components/run/known-causes';
import { useRunLabels } from '@/components/run/run-words';
import type { LogStore } from '@/lib/realtime/log-store';
import { extractErrorLine } from '@/lib/runs/steps/error-line';
import type { AttemptView, StepView } from '@/lib/runs/view';

const Facts = styled('dl')({
  display: 'flex',
  margin: '0 0 0 24px',
  border: '1px solid var(--line)',
  borderRadius: 8,
  '& > div': { flex: '1 1 0', minWidth: 0, padding: '7px 12px 8px', borderLeft: '1px solid var(--line)' },
  '& > div:first-of-type': { borderLeft: 0 },
  '& dt, & .under': { fontSize: 'var(--smallest)', lineHeight: '16px', color: 'var(--ink3)', whiteSpace: 'nowrap' },
  '& .under': { color: 'var(--ink2)', overflow: 'hidden', textOverflow: 'ellipsis' },
  '& dd': { margin: 0 },
  '& b': { font: '600 15px/22px var(--mono)', whiteSpace: 'nowrap' },
  '& a': { color: 'var(--acc)' },
  '& .bad': { color: 'var(--bad)' },
});

const Output = styled('div')({
  margin: '8px 0 0 24px',
  '& h3': { font: '500 12px/16px var(--sans)', color: 'var(--ink3)', margin: '0 0 4px' },
  '& pre': {
    margin: 0,
    padding: '6px 10px',
    maxHeight: 74,
    overflow: 'auto',
    background: 'var(--sunken)',
    border: '1px solid var(--line)',
    borderRadius: 6,
    font: '400 12px/20px var(--mono)',
    color: 'var(--ink)',
    '&.failing': { color: 'var(--bad)', maxHeight: 48, marginBottom: 6 },
  },
});

/** Commands that only exit a script after it has printed an error, and so have no diagnostic value. */
const onlyEnds = /^((exit|return)( \S+)?|false)$/;

type FailureEvidenceProps = {
  step: StepView;
  attempt: AttemptView;
  store: LogStore;
  onShowLine: (seq: number) => void;
};

/** Shows a failure's script part, exit code, duration, first error, command and last output lines. */
export function FailureEvidence({ step, attempt, store, onShowLine }: FailureEvidenceProps) {
  const t = useTranslations('run');
  const words = useRunLabels();
  const error = attempt.error;
  const from = error?.seq ?? 0;
  // Link to the first error line once it has loaded, and until then to the start of the failed part.
  const firstError = useSyncExternalStore(
    store.subscribe,
    () => (from > 0 && store.firstError(from, step.id)) || from,
    () => from,
  );
  const took =
    attempt.startedAt !== null && attempt.finishedAt !== null ? attempt.finishedAt - attempt.startedAt : null;
  if (!error) return null;
  // Slipway's own messages start with the error code. Omit them if a known cause already explains them above.
  const ownWords = error.message.startsWith(`${error.code} `) && knownCause(error.message) !== null;
  const lastLines = ownWords ? '' : error.message.trimEnd().split('\n').slice(-3).join('\n');
  // A single-line error is already shown above.
  const more = lastLines !== extractErrorLine(error.message);
  // Without any output, the line at which the script ended is the only clue.
  const showCommand = error.command !== '' && (lastLines === '' || !onlyEnds.test(error.command));
  return (
    <>
      <Facts>
        <div>
          <dt>{t('failure.part')}</dt>
          <dd>
            <b className="bad">{t(`failure.parts.${error.part}`)}</b>
            <div className="under">{t('failure.attempt', { number: attempt.number })}</div>
          </dd>
        </div>
        <div>
          <dt>{error.exitCode === null ? t('failure.code') : t('failure.exit')}</dt>
          <dd>
            <b className="bad">{error.exitCode ?? error.code}</b>
            <div className="under">{t.has(`errors.${error.code}`) ? t(`errors.${error.code}`) : error.code}</div>
          </dd>
        </div>
        {took !== null && (
          <div>
            <dt>{t('failure.took')}</dt>
            <dd>
              <b>{formatShortDuration(took)}</b>
              <div className="under">{`~${formatShortDuration(step.estimateSeconds * 1000)}`}</div>
            </dd>
          </div>
        )}
        {firstError > 0 && (
          <div>
            <dt>{t('failure.firstError')}</dt>
            <dd>
              <b>
                <a
                  href={`#L${firstError}`}
                  onClick={(event) => {
                    event.preventDefault();
                    onShowLine(firstError);
                  }}
                >
                  {t('failure.line', { seq: String(firstError) })}
                </a>
              </b>
              <div className="under">{t('failure.inLog', { step: words.step(step), host: words.host(step.host) })}</div>
            </dd>
          </div>
        )}
      </Facts>
      <Output>
        {showCommand && (
          <>
            <h3>
              {t(error.part === 'upload' ? 'failure.file' : 'failure.command')}
              {error.line > 0 && `, ${t('failure.scriptLine', { line: error.line })}`}
            </h3>
            <pre className="failing">{error.command}</pre>
          </>
        )}
        {lastLines !== '' && more && (
          <>
            <h3>{t('failure.lastLines')}</h3>
            <pre>{lastLines}</pre>
          </>
        )}
      </Output>
    </>
  );
}
