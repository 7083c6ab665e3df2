'use client';
import { useTranslations } from 'next-intl';
import { Field } from '@/components/ui/field';
import { Segmented } from '@/components/ui/segmented';
import { lineOf } from '@/lib/modules/of-plan';
import { type ChartOrigin, chartOriginSchema } from '@/lib/modules/rainbond/common';
import { artifactSource } from '@/lib/plan/artifact-source';
import type { Rainbond } from '@/lib/plan/schema';
import { CredentialSelect } from '../credentials/credential-select';
import { usePlan } from '../editor-context';
import { MutedText, TwoColumnFields } from '../editor-layout';
import { PlanField } from '../fields/plan-field';
import { useChoice } from '../fields/use-choice';

type ChartFieldsProps = {
  rainbond: Rainbond;
  /** Consecutive edits of the same `field` form one undo step. Pass '' for a selection. */
  onChange: (chart: ChartOrigin, field: string) => void;
};

/** Selects the source of Rainbond's Helm chart: the bundle, or a repository with its credentials. */
export function ChartFields({ rainbond, onChange }: ChartFieldsProps) {
  const t = useTranslations('editor.services.rainbond.chart');
  const source = artifactSource(usePlan());
  const online = source === 'cluster';
  const { of, leave } = useChoice<ChartOrigin>(rainbond.chart, (kind) => chartOriginSchema.parse({ kind }));
  // Online installs have no bundle, so always use the repository.
  const chart = online ? of('repository') : rainbond.chart;
  return (
    <>
      {online ? (
        <MutedText>{t('online')}</MutedText>
      ) : (
        <Field label={t('label')}>
          {() => (
            <Segmented<ChartOrigin['kind']>
              full
              label={t('label')}
              value={chart.kind}
              onChange={(kind) => {
                leave();
                onChange(of(kind), '');
              }}
              options={[
                { value: 'bundle', label: t(source === 'console' ? 'fetched' : 'bundle') },
                { value: 'repository', label: t('repository') },
              ]}
            />
          )}
        </Field>
      )}
      {chart.kind === 'repository' && (
        <>
          <PlanField
            mono
            path="rainbond.chart.url"
            label={t('url')}
            aside={t('optional')}
            hint={t('urlHint', { chart: lineOf(rainbond.kind).chart.name })}
            placeholder={lineOf(rainbond.kind).chart.repository}
            value={chart.url}
            onChange={(url) => onChange({ ...chart, url: url.trim() }, 'chart.url')}
          />
          <TwoColumnFields>
            <PlanField
              mono
              path="rainbond.chart.user"
              label={t('user')}
              aside={t('optional')}
              value={chart.user}
              onChange={(user) => onChange({ ...chart, user: user.trim() }, 'chart.user')}
            />
            <CredentialSelect
              place="charts"
              path="rainbond.chart.credential"
              label={t('credential')}
              value={chart.credential}
              onChange={(credential) => onChange({ ...chart, credential }, '')}
            />
          </TwoColumnFields>
          <PlanField
            mono
            rows={3}
            path="rainbond.chart.ca"
            label={t('ca')}
            aside={t('optional')}
            hint={t('caHint')}
            placeholder="-----BEGIN CERTIFICATE-----"
            value={chart.ca}
            onChange={(ca) => onChange({ ...chart, ca }, 'chart.ca')}
          />
        </>
      )}
    </>
  );
}
