'use client';
import { useParams } from 'next/navigation';
import { useTranslations } from 'next-intl';
import { CheckField } from '@/components/ui/check-field';
import Link from '@/components/ui/link';
import { choices } from '@/lib/modules/choices';
import { reportsToMakers } from '@/lib/plan/rainbond/makers-reports';
import { newRainbond } from '@/lib/plan/rainbond/new-rainbond';
import { withChartVersion } from '@/lib/plan/releases/rainbond-releases';
import type { Plan } from '@/lib/plan/schema';
import { useEditor, usePlan } from '../editor-context';
import { TwoColumnFields } from '../editor-layout';
import { ModuleForm } from '../fields/module-form';
import { NetworksField } from '../fields/networks-field';
import { OverrideEditor } from '../fields/override-editor';
import { PlanField, PlanNumber } from '../fields/plan-field';
import { ReleaseSelect } from '../fields/release-select';
import { useChoice } from '../fields/use-choice';
import { FaultToleranceOptions } from '../findings/loss-choices';
import { ChartFields } from './chart-fields';
import { ConsoleTlsFields } from './console-tls-fields';
import { InternetAccessFields } from './internet-access-fields';

type Rainbond = Plan['rainbond'];
type Kind = Rainbond['kind'];

/** Step 8: Rainbond's version, replica counts and application domain. */
export function RainbondSection() {
  const t = useTranslations('editor.services.rainbond');
  const modules = useTranslations('modules.rainbond');
  const plan = usePlan();
  const { edit, readOnly, bundle } = useEditor();
  const { planId } = useParams<{ planId: string }>();
  const { rainbond } = plan;
  const bundled = plan.artifacts.kind === 'bundle' ? (bundle.reading?.index ?? null) : null;
  const { of, leave } = useChoice<Rainbond>(rainbond, (kind) => newRainbond(kind, bundled));
  const set = (next: Rainbond, field: string) =>
    edit((now) => ({ ...now, rainbond: next }), field && `rainbond.${field}`);
  return (
    <>
      <FaultToleranceOptions<Kind>
        path="rainbond"
        label={t('label')}
        value={rainbond.kind}
        capability="rainbond-console"
        onChange={(kind) => {
          leave();
          set(of(kind), '');
        }}
        choices={choices.rainbond.map((kind) => ({
          value: kind,
          name: modules(`${kind.replaceAll('.', '_')}.name`),
          text: modules(`${kind.replaceAll('.', '_')}.text`),
          plan: kind === 'none' ? null : { ...plan, rainbond: of(kind) },
        }))}
      />
      {rainbond.kind !== 'none' && (
        <>
          <ReleaseSelect rainbond={rainbond} onChange={(versions) => set({ ...rainbond, ...versions }, '')} />
          <TwoColumnFields>
            <PlanField
              mono
              path="rainbond.version"
              label={t('version')}
              value={rainbond.version}
              onChange={(version) => set({ ...rainbond, ...withChartVersion(rainbond, version.trim()) }, 'version')}
            />
            <PlanField
              mono
              path="rainbond.domainSuffix"
              label={t('domainSuffix')}
              placeholder="apps.corp.example"
              value={rainbond.domainSuffix}
              onChange={(domainSuffix) => set({ ...rainbond, domainSuffix: domainSuffix.trim() }, 'domainSuffix')}
            />
            <PlanField
              mono
              path="rainbond.imageRepository"
              label={t('imageRepository')}
              hint={t('imageRepositoryHint')}
              value={rainbond.imageRepository}
              onChange={(imageRepository) =>
                set({ ...rainbond, imageRepository: imageRepository.trim() }, 'imageRepository')
              }
            />
            <PlanField
              mono
              path="rainbond.installVersion"
              label={t('installVersion')}
              placeholder={`v${rainbond.version}-release`}
              value={rainbond.installVersion}
              onChange={(installVersion) =>
                set({ ...rainbond, installVersion: installVersion.trim() }, 'installVersion')
              }
            />
            <PlanNumber
              mono
              path="rainbond.replicas"
              label={t('replicas')}
              hint={t('replicasHint')}
              min={1}
              max={9}
              value={rainbond.replicas}
              onChange={(replicas) => set({ ...rainbond, replicas }, 'replicas')}
            />
            {rainbond.console && (
              <PlanNumber
                mono
                path="rainbond.consoleReplicas"
                label={t('consoleReplicas')}
                min={1}
                max={9}
                value={rainbond.consoleReplicas}
                onChange={(consoleReplicas) => set({ ...rainbond, consoleReplicas }, 'consoleReplicas')}
              />
            )}
          </TwoColumnFields>
          {'sharedVolumes' in rainbond && rainbond.console && (
            <>
              <ConsoleTlsFields rainbond={rainbond} onChange={set} />
              <NetworksField
                path="rainbond.webhookNetworks"
                label={t('webhooks')}
                aside={t('chart.optional')}
                hint={t('webhooksHint')}
                entries={rainbond.webhookNetworks ?? []}
                onChange={(webhookNetworks) => set({ ...rainbond, webhookNetworks }, 'webhookNetworks')}
              />
            </>
          )}
          {'sharedVolumes' in rainbond && (
            <InternetAccessFields onChange={(internetAccess, field) => set({ ...rainbond, internetAccess }, field)} />
          )}
          <ChartFields rainbond={rainbond} onChange={(chart, field) => set({ ...rainbond, chart }, field)} />
          <div>
            <CheckField
              disabled={readOnly}
              label={t('console')}
              hint={t('consoleText')}
              checked={rainbond.console}
              onChange={(console) => set({ ...rainbond, console }, '')}
            />
            {!readOnly && (
              <Link
                href={`/plans/${planId}/console`}
                prefetch={false}
                style={{ display: 'inline-block', margin: '2px 0 6px 38px', textDecoration: 'underline' }}
              >
                {t('moveConsole')}
              </Link>
            )}
            {'sharedVolumes' in rainbond && rainbond.console && (
              <CheckField
                disabled={readOnly}
                label={t('setUpConsole')}
                hint={t('setUpConsoleText')}
                checked={rainbond.setUpConsole ?? false}
                onChange={(setUpConsole) => set({ ...rainbond, setUpConsole }, '')}
              />
            )}
            <CheckField
              disabled={readOnly}
              label={t('reportsToMakers')}
              hint={t('reportsToMakersText')}
              checked={reportsToMakers(plan)}
              onChange={(allowed) => set({ ...rainbond, vendorReports: allowed, reportsToMakers: undefined }, '')}
            />
            <ModuleForm section="rainbond" />
          </div>
          <OverrideEditor
            path="rainbond.values"
            label={t('values')}
            language="YAML"
            placeholder={'Cluster:\n  imagePullPolicy: Always'}
            value={rainbond.values}
            onChange={(values) => set({ ...rainbond, values }, 'values')}
          />
        </>
      )}
    </>
  );
}
