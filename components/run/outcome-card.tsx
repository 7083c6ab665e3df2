'use client';
import Button from '@mui/material/Button';
import { styled } from '@mui/material/styles';
import { useTranslations } from 'next-intl';
import { type ReactNode, useTransition } from 'react';
import { ConsoleLogin } from '@/components/run/console-login';
import { formatShortDuration } from '@/components/run/duration';
import { FirstImageSteps } from '@/components/run/first-image-steps';
import type { Refusal, RunActions } from '@/components/run/run-actions';
import { useRunLabels } from '@/components/run/run-words';
import { isDone } from '@/components/run/step-state';
import { CommandBox } from '@/components/ui/command-box';
import { Glyph } from '@/components/ui/glyph';
import { Icon } from '@/components/ui/icons';
import Link from '@/components/ui/link';
import type { Outcome } from '@/lib/operations/operation';
import { operationOf } from '@/lib/operations/registry';
import { unloadedVolumes } from '@/lib/operations/restore-platform/unloaded';
import type { FirstImage } from '@/lib/plan/rainbond/first-image';
import type { RunView } from '@/lib/runs/view';
import { KubeconfigButton } from './kubeconfig-button';
import { UnloadedVolumes } from './unloaded-volumes';

const Card = styled('section')({
  display: 'flex',
  flex: 'none',
  gap: 24,
  padding: '14px 18px 16px',
  background: 'var(--surface)',
  borderBottom: '1px solid var(--line)',
  borderLeft: '3px solid var(--ok)',
  '&[data-cancelled]': { borderLeftColor: 'var(--edge)' },
  '&[data-partial]': { borderLeftColor: 'var(--warn-fill)' },
  '& .what': { flex: 1, minWidth: 0 },
  '& .head': { display: 'flex', alignItems: 'center', gap: 8 },
  '& h2': { fontSize: 15, lineHeight: '22px', fontWeight: 600, letterSpacing: '-0.01em', margin: 0 },
  '& p': { margin: '3px 0 12px 24px', color: 'var(--ink2)' },
  '& dl': { display: 'inline-flex', margin: '0 0 0 24px', border: '1px solid var(--line)', borderRadius: 8 },
  '& dl > div': { minWidth: 110, padding: '7px 14px 8px', borderLeft: '1px solid var(--line)' },
  '& dl > div:first-of-type': { borderLeft: 0 },
  '& dt': { fontSize: 'var(--smallest)', lineHeight: '16px', color: 'var(--ink3)' },
  '& dd': { margin: 0, font: '600 15px/22px var(--mono)' },
  '& .next': { width: 372, flex: 'none', '@media (max-width: 1360px)': { width: 320 } },
  '& h3': { font: '500 12px/16px var(--sans)', color: 'var(--ink2)', margin: '2px 0 6px' },
  '& .acts': { display: 'flex', flexWrap: 'wrap', gap: 8 },
});

type OutcomeProps = {
  firstImage?: FirstImage | null;
  view: RunView;
  /** URL of the Rainbond console that the run installed, if any. */
  consoleUrl: string | null;
  /** Whether the user may read the login of Rainbond's administrator. */
  maySeeLogin?: boolean;
  /** Whether the plan's cluster can have a failure drill. */
  offersDrill?: boolean;
  actions: RunActions;
  onError: (refusal: Refusal) => void;
};

/** Shows the outcome of a successful or cancelled run, and the next action. */
export function OutcomeCard({
  view,
  consoleUrl,
  maySeeLogin,
  offersDrill,
  firstImage,
  actions,
  onError,
}: OutcomeProps) {
  if (view.state === 'succeeded') {
    const { outcome } = operationOf(view.kind) ?? { outcome: 'cluster' };
    if (outcome === 'cluster') return <Succeeded {...{ view, consoleUrl, maySeeLogin, offersDrill, firstImage }} />;
    return <Done view={view} outcome={outcome(view)} />;
  }
  if (view.state === 'cancelled') return <Cancelled view={view} actions={actions} onError={onError} />;
  return null;
}

function Succeeded({
  view,
  consoleUrl,
  maySeeLogin = false,
  offersDrill,
  firstImage,
}: Pick<OutcomeProps, 'view' | 'consoleUrl' | 'maySeeLogin' | 'offersDrill' | 'firstImage'>) {
  const t = useTranslations('run');
  const words = useRunLabels();
  const satisfied = view.steps.filter((step) => step.state === 'satisfied').length;
  const changed = view.steps.filter((step) => !step.skipped).length - satisfied;
  const ready = view.cluster?.nodes.filter((node) => node.ready === 'ready').length;
  const took = view.startedAt !== null && view.finishedAt !== null ? view.finishedAt - view.startedAt : null;
  const count = ready ?? view.hosts.length;
  const version = view.cluster?.rainbond?.version;
  const hasRainbond = view.steps.some(({ phase }) => phase === 'rainbond');
  const setUp = view.steps.some(({ action }) => action === 'rainbond-administrator');
  const isRehearsal = view.steps.some(({ action }) => action === 'isolate-rehearsal');
  const title = hasRainbond ? t('success.rainbond', { count, version: version ?? '' }) : t('success.title', { count });
  const file = `${view.planName}.kubeconfig`;
  const command = `kubectl --kubeconfig ${file} get nodes`;
  const unloaded = unloadedVolumes(view.steps);
  const incomplete = unloaded.length > 0;
  return (
    <Card data-partial={incomplete || undefined}>
      <div className="what">
        <div className="head">
          <Glyph of={incomplete ? 'warning' : changed === 0 ? 'satisfied' : 'passed'} />
          <h2>{changed === 0 ? t('success.unchanged') : title}</h2>
        </div>
        <p>
          {changed === 0
            ? t('success.unchangedSummary', { count: satisfied })
            : t('success.summary', { changed, satisfied })}
        </p>
        {view.kind === 'restore-platform' && (
          <p>
            {t(incomplete || view.steps.some((step) => step.skipped) ? 'success.partlyRestored' : 'success.restored', {
              next: t(isRehearsal ? 'success.afterRehearsal' : 'success.afterRestore'),
            })}
          </p>
        )}
        <UnloadedVolumes volumes={unloaded} />
        <dl>
          {took !== null && (
            <div title={words.duration(took)}>
              <dt>{t('success.time')}</dt>
              <dd>{formatShortDuration(took)}</dd>
            </div>
          )}
          {view.cluster && (
            <>
              <div>
                <dt>{t('success.nodes')}</dt>
                <dd>{`${ready} / ${view.cluster.nodes.length}`}</dd>
              </div>
              <div>
                <dt>{t('success.pods')}</dt>
                <dd>{`${view.cluster.podsReady} / ${view.cluster.pods}`}</dd>
              </div>
            </>
          )}
        </dl>
        {consoleUrl && <ConsoleLogin url={consoleUrl} planId={view.planId} setUp={setUp} maySeeLogin={maySeeLogin} />}
        {hasRainbond && !consoleUrl && <p style={{ margin: '12px 0 0 24px' }}>{t('success.ownConsole')}</p>}
        {hasRainbond && firstImage && <FirstImageSteps image={firstImage} />}
      </div>
      <div className="next">
        {view.hasKubeconfig ? (
          <>
            <h3>{t('success.next')}</h3>
            <CommandBox commands={[command]} />
          </>
        ) : (
          <h3>{t('success.noKubeconfig')}</h3>
        )}
        <div className="acts">
          {view.hasKubeconfig && (
            <KubeconfigButton
              planId={view.planId}
              runId={view.id}
              label={t('header.kubeconfig')}
              primary={!consoleUrl}
            />
          )}
          <Button component={Link} href={`/plans/${view.planId}/cluster`}>
            {t('success.cluster')}
          </Button>
          {offersDrill && (
            <Button component={Link} href={`/plans/${view.planId}/operations/drill`} prefetch={false}>
              {t('success.drill')}
            </Button>
          )}
          <Button component={Link} href={`/plans/${view.planId}`}>
            {t('success.plan')}
          </Button>
        </div>
      </div>
    </Card>
  );
}

/** Shows an operation's completion message and next steps. */
function Done({ view, outcome: { values = {}, next } }: { view: RunView; outcome: Outcome }) {
  const t = useTranslations('run');
  const done = useTranslations('operations');
  const satisfied = view.steps.filter((step) => step.state === 'satisfied').length;
  const partial = view.steps.some((step) => step.skipped);
  const text = (part: string) =>
    `${view.kind}.${partial && done.has(`${view.kind}.partial.${part}`) ? 'partial' : 'done'}.${part}`;
  const link = (chunks: ReactNode) => (
    <a href={values.url} target="_blank" rel="noreferrer" style={{ textDecoration: 'underline' }}>
      {chunks}
    </a>
  );
  return (
    <Card data-partial={partial || undefined}>
      <div className="what">
        <div className="head">
          <Glyph of={partial ? 'warning' : 'passed'} />
          <h2>{done(text('title'), values)}</h2>
        </div>
        <p style={{ marginBottom: 0 }}>
          {done.has(text('text'))
            ? done.rich(text('text'), { ...values, link })
            : t('success.summary', { changed: view.steps.length - satisfied, satisfied })}
        </p>
      </div>
      <div className="acts" style={{ alignSelf: 'center' }}>
        <Button component={Link} href={next} prefetch={false}>
          {done(text('next'), values)}
        </Button>
      </div>
    </Card>
  );
}

function Cancelled({ view, actions, onError }: Omit<OutcomeProps, 'consoleUrl'>) {
  const t = useTranslations('run');
  const [busy, startTransition] = useTransition();
  const resume = () =>
    startTransition(async () => {
      const answer = await actions.retryFailed({ runId: view.id });
      if (!answer.ok) onError(answer.error);
    });
  const done = view.steps.filter((step) => isDone(step.state)).length;
  return (
    <Card data-cancelled>
      <div className="what">
        <div className="head">
          <Glyph of="not-run" />
          <h2>{t('cancelled.title')}</h2>
        </div>
        <p style={{ marginBottom: 0 }}>
          {view.interruptedBy
            ? t('cancelled.interrupted', { run: view.interruptedBy })
            : t('cancelled.body', { done, total: view.steps.length })}
        </p>
      </div>
      {!view.interruptedBy && (
        <div className="acts" style={{ alignSelf: 'center' }}>
          <Button component={Link} href={`/plans/${view.planId}/review`}>
            {t('cancelled.review')}
          </Button>
          <Button variant="contained" loading={busy} onClick={resume}>
            <Icon name="retry" size={14} />
            {t('cancelled.resume')}
          </Button>
        </div>
      )}
    </Card>
  );
}
