'use client';
import Button from '@mui/material/Button';
import { useTranslations } from 'next-intl';
import { useState, useTransition } from 'react';
import { ClusterReadErrorNotice } from '@/components/plans/cluster-answer-notice';
import type { ClusterReadResult } from '@/components/plans/cluster-start';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Field } from '@/components/ui/field';
import { Icon } from '@/components/ui/icons';
import { Notice } from '@/components/ui/notice';
import { Segmented } from '@/components/ui/segmented';
import { useErrorText } from '@/components/ui/use-error-text';
import { type ActionError, offline } from '@/lib/auth/action-failure';
import { withCluster } from '@/lib/plan/kubernetes/with-cluster';
import type { Plan } from '@/lib/plan/schema';
import { CredentialSelect } from '../credentials/credential-select';
import { PlanDiff } from '../document/plan-diff';
import { useEditor, usePlan } from '../editor-context';
import { FieldFindings } from '../fields/plan-field';
import { HostSelect } from '../hosts/host-select';
import { findingsAt } from '../section-status';

type Kubernetes = Plan['kubernetes'];
type Known =
  | { state: 'nothing' }
  | { state: 'answer'; answer: ClusterReadResult }
  | { state: 'refused'; error: ActionError };

/**
 * Settings for an existing cluster: kubeconfig, connection and Helm host. Can also reload the nodes and preview the
 * resulting plan changes.
 */
export function ExistingClusterFields({ set }: { set: (change: Partial<Kubernetes>, field: string) => void }) {
  const t = useTranslations('editor.kubernetes');
  const plan = usePlan();
  const { findings, readOnly } = useEditor();
  const { kubernetes } = plan;
  const runner = plan.hosts.findIndex(({ name }) => name !== '' && name === kubernetes.runner);
  return (
    <>
      <CredentialSelect
        place="kubernetes"
        path="kubernetes.kubeconfig"
        label={t('credential')}
        value={kubernetes.kubeconfig}
        onChange={(kubeconfig) => set({ kubeconfig }, '')}
      />
      <Field label={t('reach')}>
        {() => (
          <Segmented<'direct' | 'ssh'>
            full
            label={t('reach')}
            value={kubernetes.apiThroughSsh ? 'ssh' : 'direct'}
            onChange={(reach) => set({ apiThroughSsh: reach === 'ssh' }, '')}
            options={(['direct', 'ssh'] as const).map((value) => ({
              value,
              label: t(`reaches.${value}`),
              disabled: readOnly,
            }))}
          />
        )}
      </Field>
      <div>
        <HostSelect
          clearable
          label={t('runner')}
          hint={t('runnerHint')}
          none={t('noRunner')}
          unknown={runner < 0 ? kubernetes.runner : ''}
          value={runner}
          onChange={(index) => set({ runner: plan.hosts[index]?.name ?? '' }, '')}
        />
        <FieldFindings id="kubernetes-runner-said" findings={findingsAt(findings, 'kubernetes.runner')} />
      </div>
      <ReadAgain />
    </>
  );
}

function ReadAgain() {
  const t = useTranslations('editor.kubernetes');
  const errorText = useErrorText();
  const plan = usePlan();
  const { actions, edit, readOnly } = useEditor();
  const [known, setKnown] = useState<Known>({ state: 'nothing' });
  const [reading, startReading] = useTransition();
  const read = () =>
    startReading(async () => {
      const result = await actions.readCluster({ plan }).catch(offline);
      setKnown(result.ok ? { state: 'answer', answer: result.data } : { state: 'refused', error: result.error });
    });
  const answer = known.state === 'answer' ? known.answer : null;
  const after = answer?.state === 'read' ? withCluster(plan, answer.cluster) : null;
  const same = after !== null && JSON.stringify(after) === JSON.stringify(plan);
  return (
    <div style={{ display: 'flex', flexDirection: 'column', gap: 8, alignItems: 'start' }}>
      <Button
        loading={reading}
        loadingPosition="start"
        startIcon={<Icon name="retry" size={14} />}
        disabled={plan.kubernetes.kubeconfig === ''}
        onClick={read}
      >
        {t('readNodes')}
      </Button>
      <div role="status" style={{ alignSelf: 'stretch' }}>
        {known.state === 'refused' && <ErrorNotice title={errorText(known.error)} />}
        {answer && answer.state !== 'read' && (
          <ClusterReadErrorNotice answer={answer} acceptHostKeys={actions.acceptHostKeys} onAccepted={read} />
        )}
        {same && <span style={{ color: 'var(--ink2)', fontSize: 12 }}>{t('nodesSame')}</span>}
        {after && !same && (
          <Notice
            tone="warn"
            title={t('nodesDiffer')}
            acts={
              <>
                <Button
                  variant="contained"
                  disabled={readOnly}
                  onClick={() => {
                    if (answer?.state === 'read') edit((now) => withCluster(now, answer.cluster));
                    setKnown({ state: 'nothing' });
                  }}
                >
                  {t('takeNodes')}
                </Button>
                <Button onClick={() => setKnown({ state: 'nothing' })}>{t('leaveNodes')}</Button>
              </>
            }
          >
            <PlanDiff before={plan} after={after} />
          </Notice>
        )}
      </div>
    </div>
  );
}
