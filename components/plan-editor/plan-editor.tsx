'use client';
import Button from '@mui/material/Button';
import Tooltip from '@mui/material/Tooltip';
import dynamic from 'next/dynamic';
import { useRouter, useSearchParams } from 'next/navigation';
import { useTranslations } from 'next-intl';
import { useCallback, useDeferredValue, useEffect, useMemo, useState } from 'react';
import { AddButtons } from '@/components/topology/add-buttons';
import { Topology } from '@/components/topology/topology';
import { useHostFailureNotes } from '@/components/topology/use-losses';
import { Icon } from '@/components/ui/icons';
import { Notice } from '@/components/ui/notice';
import { useErrorText } from '@/components/ui/use-error-text';
import { useHasOpened } from '@/components/ui/use-has-opened';
import { emptySimulation } from '@/components/what-if/failing';
import { isEntry, type Slot, sections } from '@/lib/modules/choices';
import { openFindings } from '@/lib/plan/accepting';
import { hostId } from '@/lib/plan/availability/holders';
import { modelOf } from '@/lib/plan/availability/model';
import { lockedFields } from '@/lib/plan/changes/changes';
import { domainsOf } from '@/lib/plan/edits/domains';
import { selectedServiceOf } from '@/lib/plan/edits/services';
import type { HostFacts } from '@/lib/plan/facts';
import { blocking, findingsOf } from '@/lib/plan/findings';
import type { BundleReadResult } from '@/lib/plan/images/bundle-reading';
import type { Plan, PlanSection } from '@/lib/plan/schema';
import { preflightRelevantFields } from '@/lib/preflight/checked-part';
import { joinFindings, type PreflightFindingSet } from '@/lib/preflight/join-findings';
import { ConflictNotice } from './document/conflict-notice';
import { SaveStatus } from './document/save-status';
import { usePlanDocument } from './document/use-plan-document';
import type { CredentialView, EditorActions } from './editor-actions';
import { isFromSummary } from './editor-address';
import { EditorProvider, SelectedHostProvider } from './editor-context';
import { CanvasColumn, CanvasHead, EditorColumns, FormColumn } from './editor-layout';
import { HostFailureButtons } from './findings/host-failure-buttons';
import { FaultToleranceBar } from './findings/survival-bar';
import { useWhatIf } from './findings/use-what-if';
import { factsByName, useHostChecks } from './hosts/use-host-checks';
import { ModeSwitch } from './mode-switch';
import { SectionForm } from './section-form';
import { useBundle } from './sources/use-bundle';
import { StepList } from './step-list';
import { useEditorKeys } from './use-editor-keys';
import { useHostFromUrl, useSection } from './use-section';
import { useStableValue } from './use-stable-value';

// Loaded on demand, because most users never open these views.
const HistoryPanel = dynamic(async () => (await import('./document/history-panel')).HistoryPanel);
const WhatIfView = dynamic(async () => (await import('@/components/what-if/what-if-view')).WhatIfView);

export type PlanEditorProps = {
  planId: string;
  plan: Plan;
  /** The installed plan, or null if there is no cluster. */
  installed: Plan | null;
  installedFixes?: string[] | null | undefined;
  revision: number;
  /** Time of the last save, in milliseconds since the epoch. */
  savedAt: number;
  /** Facts from each host's last check, by `address:port`. */
  facts: Record<string, HostFacts>;
  bundle: BundleReadResult | null;
  /** The latest preflight results for `plan`. */
  preflight: PreflightFindingSet;
  credentials: CredentialView[];
  readOnly: boolean;
  /** The current user's name. */
  person: string;
  /** The client IP address of the request. */
  browserAddress?: string;
  checkHostUrl: string;
  scanHostsUrl: string;
  measureSourcesUrl: string;
  actions: EditorActions;
};

/** Edits a plan through a form and a diagram, and saves it automatically. */
export function PlanEditor(props: PlanEditorProps) {
  const { planId, readOnly, actions, installed, installedFixes } = props;
  const errorText = useErrorText();
  const t = useTranslations('editor');
  const diagram = useTranslations('topology');
  const router = useRouter();
  const document = usePlanDocument({ ...props }, actions.savePlan, router.refresh);
  const { plan, edit } = document;
  const checks = useHostChecks(props.checkHostUrl, props.facts, actions);
  const bundle = useBundle(
    !readOnly && plan.artifacts.kind === 'bundle' ? plan.artifacts.folder : '',
    props.bundle,
    actions.readBundle,
  );
  const [credentials, setCredentials] = useState(props.credentials);
  const [now] = useState(Date.now);
  const [selectedHost, selectHost] = useState(useHostFromUrl(props.plan));
  const [history, setHistory] = useState(false);
  const historyAsked = useHasOpened(history);
  const [leaving, setLeaving] = useState(false);
  const [next] = useState<'install' | 'review'>(isFromSummary(useSearchParams()) ? 'install' : 'review');
  const [section, chooseSection] = useSection(props.planId);
  useEditorKeys(document.undo, document.redo);

  const facts = useMemo(() => factsByName(plan, checks), [plan, checks]);
  // Defer validation: with 200 hosts, it is too slow to run between keystrokes.
  const settled = useDeferredValue(plan);
  const settledFacts = useMemo(() => factsByName(settled, checks), [settled, checks]);
  const checked = useMemo(() => JSON.stringify(preflightRelevantFields(props.plan)), [props.plan]);
  const findings = useStableValue(
    useMemo(() => {
      // Read-only users don't receive credentials. Pass null (unknown), because an empty list would mean none exist.
      const known = readOnly ? null : credentials;
      const own = findingsOf({
        plan: settled,
        facts: settledFacts,
        bundle: bundle.reading,
        credentials: known,
        now,
        installed,
        installedFixes,
      });
      // Preflight results apply only to the plan that was checked.
      return JSON.stringify(preflightRelevantFields(settled)) === checked
        ? joinFindings(settled, own, props.preflight)
        : own;
    }, [
      settled,
      settledFacts,
      bundle.reading,
      checked,
      props.preflight,
      readOnly,
      credentials,
      now,
      installed,
      installedFixes,
    ]),
  );
  const locked = useStableValue(
    useMemo(() => (installed ? lockedFields(installed, settled) : {}), [installed, settled]),
  );
  const openOnes = useMemo(() => openFindings(settled, findings), [settled, findings]);
  const losses = useHostFailureNotes(settled);
  const model = useMemo(() => modelOf(settled, settledFacts), [settled, settledFacts]);
  const whatIf = useWhatIf(planId, section, model);
  const counts = useMemo(
    () => ({
      hosts: plan.hosts.length,
      domains: domainsOf(plan).length,
      services: sections.filter((section) => selectedServiceOf(plan, section)).length,
    }),
    [plan],
  );

  // Memoize callbacks and elements, so that a keystroke re-renders only what it changes.
  const onSelect = useCallback(
    (index: number | null) => {
      selectHost(index);
      if (index !== null) chooseSection('hosts');
    },
    [chooseSection],
  );
  const onOpen = useCallback((slot: Slot) => chooseSection(sectionOf(slot)), [chooseSection]);
  const review = useCallback(() => setLeaving(true), []);
  const blocked = useMemo(() => blocking(findings).length, [findings]);
  const { show } = whatIf;
  const loseSegment = useMemo(
    () => (
      <HostFailureButtons
        hosts={settled.hosts}
        losses={losses}
        onLose={(place) => show({ ...emptySimulation, parts: [hostId(place)] })}
      />
    ),
    [settled.hosts, losses, show],
  );

  const { save } = document;
  useEffect(() => {
    if (!leaving) return;
    if (save.kind === 'saved' || readOnly) router.push(`/plans/${planId}/${next}`);
    else if (save.kind === 'conflict' || save.kind === 'failed') setLeaving(false);
  }, [leaving, save.kind, readOnly, router, planId, next]);

  const context = useMemo(
    () => ({
      planId,
      edit,
      findings,
      installed,
      locked,
      readOnly,
      mirrorsOnHosts: true,
      person: props.person,
      browserAddress: props.browserAddress ?? '',
      actions,
      credentials,
      addCredential: (credential: CredentialView) => setCredentials((before) => [...before, credential]),
      checks,
      scanHostsUrl: props.scanHostsUrl,
      measureSourcesUrl: props.measureSourcesUrl,
      bundle,
      selectHost,
    }),
    [
      planId,
      edit,
      findings,
      installed,
      locked,
      readOnly,
      props.person,
      props.browserAddress,
      actions,
      credentials,
      checks,
      props.scanHostsUrl,
      props.measureSourcesUrl,
      bundle,
    ],
  );
  const status = <SaveStatus save={save} revision={document.revision} retry={document.saveNow} />;
  const notices = (
    <>
      {save.kind === 'conflict' && (
        <ConflictNotice
          theirs={save.theirs}
          onLoadTheirs={() => document.loadTheirs(save.theirs)}
          onKeepMine={() => document.keepMine(save.theirs)}
        />
      )}
      {save.kind === 'failed' && (
        <Notice tone="bad" title={t('save.failed')}>
          {save.refused ? errorText(save) : t('save.failedText')}
        </Notice>
      )}
    </>
  );
  if (whatIf.failing) {
    return (
      <EditorProvider plan={plan} value={context}>
        <WhatIfView
          {...{ model, notices }}
          plan={settled}
          facts={settledFacts}
          failing={whatIf.failing}
          onFailing={whatIf.show}
          onLeave={whatIf.leave}
          share={whatIf.share}
          edit={readOnly ? undefined : edit}
          undo={document.undo}
          status={!readOnly && document.canUndo && status}
        />
      </EditorProvider>
    );
  }
  return (
    <EditorProvider plan={plan} value={context}>
      <EditorColumns>
        <StepList current={section} findings={openOnes} onChoose={chooseSection}>
          <div className="wide" style={{ padding: '0 8px 8px' }}>
            {readOnly ? t('readOnly') : status}
          </div>
          <div style={{ display: 'flex', flexWrap: 'wrap', gap: 6, padding: '0 8px', justifyContent: 'center' }}>
            <Tooltip title={t('undo')}>
              <span>
                <Button aria-label={t('undo')} sx={square} disabled={!document.canUndo} onClick={document.undo}>
                  <Icon name="undo" size={14} />
                </Button>
              </span>
            </Tooltip>
            <Tooltip title={t('redo')}>
              <span>
                <Button aria-label={t('redo')} sx={square} disabled={!document.canRedo} onClick={document.redo}>
                  <Icon name="redo" size={14} />
                </Button>
              </span>
            </Tooltip>
            <Tooltip title={t('history.title')}>
              <Button
                aria-label={t('history.title')}
                sx={{ ...square, width: 'auto', px: 2 }}
                onClick={() => setHistory(true)}
              >
                <Icon name="clock" size={14} />
                <span className="wide">{t('history.short')}</span>
              </Button>
            </Tooltip>
          </div>
        </StepList>
        <FormColumn aria-label={t(`sections.${section}`)}>
          {notices}
          <h1>{t(`sections.${section}`)}</h1>
          <SelectedHostProvider value={selectedHost}>
            <SectionForm section={section} />
          </SelectedHostProvider>
        </FormColumn>
        <CanvasColumn>
          <CanvasHead>
            <h2>{t('topology')}</h2>
            <span className="wide">{diagram('counts', counts)}</span>
            <span style={{ flex: 1 }} />
            {!readOnly && (
              <AddButtons
                plan={plan}
                edit={edit}
                selected={selectedHost}
                onHost={(index) => {
                  selectHost(index);
                  chooseSection('hosts');
                }}
                onService={onOpen}
              />
            )}
            <ModeSwitch onWhatIf={() => whatIf.show(emptySimulation)} returned={whatIf.returned} />
          </CanvasHead>
          <Topology
            plan={plan}
            mode={readOnly ? 'read' : 'edit'}
            facts={facts}
            losses={losses}
            selected={selectedHost}
            onSelect={onSelect}
            onOpen={onOpen}
            edit={edit}
            undo={document.undo}
          />
        </CanvasColumn>
      </EditorColumns>
      <FaultToleranceBar plan={settled} blocked={blocked} busy={leaving} next={next} onReview={review}>
        {loseSegment}
      </FaultToleranceBar>
      {historyAsked && (
        <HistoryPanel
          open={history}
          onClose={() => setHistory(false)}
          planId={planId}
          plan={plan}
          revision={document.revision}
          readOnly={readOnly}
          actions={actions}
          onRestore={(restored) => edit(() => restored)}
        />
      )}
    </EditorProvider>
  );
}

/** Returns the editor step that configures a service in the diagram. */
const sectionOf = (slot: Slot): PlanSection => (isEntry(slot) ? 'entry' : slot);

const square = { width: 28, height: 28, p: 0, fontSize: 12 };
